/// Tests.
@NullMarked
package dev.pileus.server.storage;

import org.jspecify.annotations.NullMarked;
