/// The differences between servers that are not offered as API.
@NullMarked
package dev.pileus.model.internal.server;

import org.jspecify.annotations.NullMarked;
