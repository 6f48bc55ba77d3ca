/// The open cluster on the FX thread: its newest state, and the status colours and texts that all
/// views share.
@NullMarked
package dev.pileus.desktop.cluster;

import org.jspecify.annotations.NullMarked;
