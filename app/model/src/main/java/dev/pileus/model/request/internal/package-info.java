/// The guards that requests share. Not API.
@NullMarked
package dev.pileus.model.request.internal;

import org.jspecify.annotations.NullMarked;
