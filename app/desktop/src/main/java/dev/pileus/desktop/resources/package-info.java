/// Declares how the window shows each kind of resource in its table, the inspector and the search.
/// Start with [ResourceView] and its registry [ResourceViews]. The subpackage `edits` holds the
/// YAML editor.
@NullMarked
package dev.pileus.desktop.resources;

import org.jspecify.annotations.NullMarked;
