/// Starts a sandbox, which is a cluster of Pileus engines on this computer, through a subprocess.
@NullMarked
package dev.pileus.model.sandbox;

import org.jspecify.annotations.NullMarked;
