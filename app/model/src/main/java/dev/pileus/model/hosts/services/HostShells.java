package dev.pileus.model.hosts.services;

import dev.pileus.cloud.CephServices;
import dev.pileus.model.text.Phrase;

/// The way to the members' hosts, on which a [HostService] is asked. Calls block for a limited
/// time.
public interface HostShells {
    /// Runs a script as root on a member's host, and returns its output.
    ///
    /// @throws UnreachableException also if the host is not provably that of the member
    String run(String member, String script);

    /// Fills the member's name and address into an administrator's command.
    String fill(String member, String template);

    /// Returns the way to a Ceph that Pileus has set up.
    CephServices cephServices();

    /// Thrown if a script has not run on the member's host.
    final class UnreachableException extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final transient Phrase why;

        public UnreachableException(Phrase why) {
            this.why = why;
        }

        Phrase why() {
            return why;
        }
    }
}
