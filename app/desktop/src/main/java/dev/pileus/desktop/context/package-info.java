/// The services that all features of a connected cluster share.
@NullMarked
package dev.pileus.desktop.context;

import org.jspecify.annotations.NullMarked;
