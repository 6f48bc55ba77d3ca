/// Starts a cluster of the Pileus engine on this computer, and opens it. [SandboxStart] offers that
/// on the welcome page and in the command palette.
@NullMarked
package dev.pileus.desktop.connections.sandbox;

import org.jspecify.annotations.NullMarked;
