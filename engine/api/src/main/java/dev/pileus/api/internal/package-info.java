/// Small mechanisms that the engine and the console share. Not API.
@NullMarked
package dev.pileus.api.internal;

import org.jspecify.annotations.NullMarked;
