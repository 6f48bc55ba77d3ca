/// The nodes that features share. Not API.
@NullMarked
package dev.pileus.desktop.theme.internal;

import org.jspecify.annotations.NullMarked;
