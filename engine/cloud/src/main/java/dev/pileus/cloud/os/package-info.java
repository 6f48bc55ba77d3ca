/// Runs programs and systemd units on this computer.
@NullMarked
package dev.pileus.cloud.os;

import org.jspecify.annotations.NullMarked;
