/// The nodes that features share.
@NullMarked
package dev.pileus.desktop.theme.internal;

import org.jspecify.annotations.NullMarked;
