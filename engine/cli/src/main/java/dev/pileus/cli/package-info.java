/// The admin tool: the commands that an administrator runs on a member's host.
@NullMarked
package dev.pileus.cli;

import org.jspecify.annotations.NullMarked;
