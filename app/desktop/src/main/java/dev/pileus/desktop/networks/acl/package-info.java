/// The table, page and forms of network ACLs.
@NullMarked
package dev.pileus.desktop.networks.acl;

import org.jspecify.annotations.NullMarked;
