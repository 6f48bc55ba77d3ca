/// Shows the tabs of a network's page, and the forms for its forwards, load balancers and peers.
/// Start with [NetworkPageTabs] and [NetworkActions]. The subpackage `acl` shows and edits network
/// ACLs.
@NullMarked
package dev.pileus.desktop.networks;

import org.jspecify.annotations.NullMarked;
