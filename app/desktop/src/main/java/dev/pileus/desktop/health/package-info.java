/// The Health view, its badge and its label in the top bar.
@NullMarked
package dev.pileus.desktop.health;

import org.jspecify.annotations.NullMarked;
