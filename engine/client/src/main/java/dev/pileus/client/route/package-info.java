/// Carries connections through the system's `ssh`. Start with [SshTunnel], which makes each
/// connection as an [SshChannel].
@NullMarked
package dev.pileus.client.route;

import org.jspecify.annotations.NullMarked;
