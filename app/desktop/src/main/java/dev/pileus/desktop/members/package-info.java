/// Offers the actions and forms that evacuate, restore, edit and remove members, and that move
/// instances between them. Start with [MemberActions], and with [ClusterMapActions], which turns a
/// drop on the map into such an action. The subpackage `groups` edits cluster groups.
@NullMarked
package dev.pileus.desktop.members;

import org.jspecify.annotations.NullMarked;
