/// The console's command-line interface. The commands only present what `app/model` computes.
@NullMarked
package dev.pileus.command;

import org.jspecify.annotations.NullMarked;
