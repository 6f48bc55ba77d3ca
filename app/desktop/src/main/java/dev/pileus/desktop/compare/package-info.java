/// The tab Compare of the view Members. [CompareWiring] registers it, [CompareSession] reads the
/// members, and [ComparePage] draws the result.
@NullMarked
package dev.pileus.desktop.compare;

import org.jspecify.annotations.NullMarked;
