/// The states that the views share. Not API.
@NullMarked
package dev.pileus.model.status.internal;

import org.jspecify.annotations.NullMarked;
