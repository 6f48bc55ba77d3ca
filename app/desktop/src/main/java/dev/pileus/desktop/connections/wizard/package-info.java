/// Connects to a cluster by address, trust token, Unix socket or remote of the `incus` and `lxc`
/// clients, and lists the saved connections in the cluster picker. Start with [Connections] for the
/// list, and with [ConnectWorkflow] for the wizard.
@NullMarked
package dev.pileus.desktop.connections.wizard;

import org.jspecify.annotations.NullMarked;
