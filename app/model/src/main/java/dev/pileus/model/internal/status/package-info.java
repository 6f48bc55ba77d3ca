/// The states that the views share. Not API.
@NullMarked
package dev.pileus.model.internal.status;

import org.jspecify.annotations.NullMarked;
