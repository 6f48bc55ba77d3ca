/// The time slider below the map: shows any recorded moment, read-only, and compares it with now.
@NullMarked
package dev.pileus.desktop.history.timeline;

import org.jspecify.annotations.NullMarked;
