/// Creates, edits and deletes cluster groups.
@NullMarked
package dev.pileus.desktop.members.groups;

import org.jspecify.annotations.NullMarked;
