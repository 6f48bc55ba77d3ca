/// Decides which peers may call a server: by a passphrase during a set-up, and afterwards by the
/// trust store of the daemon.
@NullMarked
package dev.pileus.cloud.session;

import org.jspecify.annotations.NullMarked;
