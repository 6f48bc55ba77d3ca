/// Provides the postconditions that an object exists, is gone, or has the values that were sent.
/// Start with [Stored], which stands for one such object on a server.
@NullMarked
package dev.pileus.model.resources.stored;

import org.jspecify.annotations.NullMarked;
