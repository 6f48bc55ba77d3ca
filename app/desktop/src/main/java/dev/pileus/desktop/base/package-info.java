/// Provides the threads and lifetimes that every feature of the window uses. [FxThread] is the only
/// way to the JavaFX thread, [Tasks] starts background work, and a [Lifetime] ends the listeners
/// and tasks of a part of the window.
@NullMarked
package dev.pileus.desktop.base;

import org.jspecify.annotations.NullMarked;
