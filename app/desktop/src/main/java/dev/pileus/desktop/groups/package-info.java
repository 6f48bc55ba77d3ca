/// Creates, edits and deletes cluster groups.
@NullMarked
package dev.pileus.desktop.groups;

import org.jspecify.annotations.NullMarked;
