/// Texts that several features share.
@NullMarked
package dev.pileus.model.internal.text;

import org.jspecify.annotations.NullMarked;
