/// Support for the commands that run on hosts.
@NullMarked
package dev.pileus.model.internal.repair;

import org.jspecify.annotations.NullMarked;
