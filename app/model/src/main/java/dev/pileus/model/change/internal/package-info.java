/// What other features need to run plans. Not API.
@NullMarked
package dev.pileus.model.change.internal;

import org.jspecify.annotations.NullMarked;
