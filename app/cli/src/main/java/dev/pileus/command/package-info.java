/// The console without a window. The commands only present what `app/model` computes.
@NullMarked
package dev.pileus.command;

import org.jspecify.annotations.NullMarked;
