/// Threads and lifetimes, which every feature of the window uses.
@NullMarked
package dev.pileus.desktop.base;

import org.jspecify.annotations.NullMarked;
