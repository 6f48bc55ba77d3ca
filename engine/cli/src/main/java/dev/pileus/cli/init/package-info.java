/// Sets up a new member: from a preseed, interactively, or with a minimal configuration.
@NullMarked
package dev.pileus.cli.init;

import org.jspecify.annotations.NullMarked;
