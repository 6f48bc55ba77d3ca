/// Support for the commands that run on hosts.
@NullMarked
package dev.pileus.model.hosts;

import org.jspecify.annotations.NullMarked;
