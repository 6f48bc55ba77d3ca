/// What a restricted certificate or a fine-grained LXD identity may do.
@NullMarked
package dev.pileus.model.internal.rights;

import org.jspecify.annotations.NullMarked;
