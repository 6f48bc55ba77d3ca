/// The states that the views share.
@NullMarked
package dev.pileus.model.internal.status;

import org.jspecify.annotations.NullMarked;
