/// The words of the commands that reach and update a host.
@NullMarked
package dev.pileus.model.internal.repair.commands;

import org.jspecify.annotations.NullMarked;
