/// What the commands share: the terminal, the option that selects a member, and errors.
@NullMarked
package dev.pileus.cli.base;

import org.jspecify.annotations.NullMarked;
