/// The activity pane, which lists running operations and recent events.
@NullMarked
package dev.pileus.desktop.activity;

import org.jspecify.annotations.NullMarked;
