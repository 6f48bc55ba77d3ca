/// Texts that several features share. Not API.
@NullMarked
package dev.pileus.model.internal.text;

import org.jspecify.annotations.NullMarked;
