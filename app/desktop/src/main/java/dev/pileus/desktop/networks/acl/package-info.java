/// Shows the table and the page of network ACLs, and the forms that edit, attach and detach them.
/// Start with [AclResourceView] and [AclActions].
@NullMarked
package dev.pileus.desktop.networks.acl;

import org.jspecify.annotations.NullMarked;
