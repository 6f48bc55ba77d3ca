/// Texts that several features share. Not API.
@NullMarked
package dev.pileus.model.text.internal;

import org.jspecify.annotations.NullMarked;
