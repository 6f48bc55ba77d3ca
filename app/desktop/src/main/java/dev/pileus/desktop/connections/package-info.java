/// Lets the user open and keep connections to clusters. The subpackage `wizard` connects, `marks`
/// marks a cluster as production or read-only, and `sandbox` starts a cluster on this computer.
/// This package holds only [MarkTexts], the texts of those marks.
@NullMarked
package dev.pileus.desktop.connections;

import org.jspecify.annotations.NullMarked;
