package dev.pileus.model.repair.evidence;

import dev.pileus.client.HostAddress;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.trust.Fingerprint;
import java.util.List;
import java.util.Optional;

/// The requests and commands of a diagnosis. Each blocks for a limited time, and returns a failure
/// as a reading. Thread-safe.
public interface EvidenceSource {
    /// Returns the members as far as they are known without asking anything.
    Roster remembered();

    /// Asks the cluster for its members, and falls back on those that are known.
    ///
    /// @throws StepPlan.FailedException if the server is not in a cluster, or does not let this
    ///   console in
    Roster roster(Roster known);

    /// Sends a request to a member through the one that has listed the members.
    PortReading relay(DatabaseMember member);

    PortReading port(DatabaseMember member);

    /// Reads a member's host, which also tries to connect to `peers`.
    HostReading host(DatabaseMember member, List<HostAddress> peers);

    /// Returns the certificate that this console expects.
    Optional<Fingerprint> pin();
}
