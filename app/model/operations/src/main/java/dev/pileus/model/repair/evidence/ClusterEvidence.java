package dev.pileus.model.repair.evidence;

import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.trust.Fingerprint;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// The readings of all members at one moment, and what follows from comparing them. Immutable.
public final class ClusterEvidence {
    /// Each member is compared with this many hosts, since all pairs of 1,000 would take minutes.
    private static final int MOST_WITNESSES = 24;

    private final Roster roster;
    private final List<MemberReading> members;
    private final Instant at;
    private final List<MemberReading> witnesses;
    private final List<MemberReading> voters;
    private final boolean reachesMembers;

    /// Whether the members show a certificate that this console refuses, so that they may well
    /// work.
    private final boolean isUnpinned;

    private final Optional<X509Certificate> certificate;

    /// Compares the readings.
    ///
    /// @param pin the certificate that this console expects
    public ClusterEvidence(
            Roster roster, List<MemberReading> members, Optional<Fingerprint> pin, Instant at) {
        this.roster = roster;
        this.members = List.copyOf(members);
        this.at = at;
        witnesses =
                members.stream()
                        .filter(member -> member.state().isPresent())
                        .sorted(Comparator.comparing(member -> !member.listens()))
                        .limit(MOST_WITNESSES)
                        .toList();
        voters = members.stream().filter(member -> member.member().isVoter()).toList();
        reachesMembers = members.stream().anyMatch(member -> member.port().responds());
        certificate = chooseCertificate(members, pin, at);
        isUnpinned =
                pin.isPresent()
                        && certificate.isPresent()
                        && !pin.equals(certificate.map(Fingerprint::of));
    }

    private static Optional<X509Certificate> chooseCertificate(
            List<MemberReading> members, Optional<Fingerprint> pin, Instant at) {
        var up = members.stream().filter(MemberReading::isUp).toList();
        var counts = new LinkedHashMap<X509Certificate, Integer>();
        (up.isEmpty() ? members : up)
                .forEach(member ->
                        member.certificate()
                                .ifPresent(shown -> counts.merge(shown, 1, Integer::sum)));
        return counts.keySet().stream()
                .max(
                        Comparator.comparing((X509Certificate shown) -> !hasExpired(shown, at))
                                .thenComparing(shown -> counts.getOrDefault(shown, 0))
                                .thenComparing(
                                        shown -> pin.equals(Optional.of(Fingerprint.of(shown)))));
    }

    private static boolean hasExpired(X509Certificate certificate, Instant at) {
        return certificate.getNotAfter().toInstant().isBefore(at);
    }

    public boolean hasExpired(X509Certificate shown) {
        return hasExpired(shown, at);
    }

    /// Returns the shutdown that keeps the cluster down, as far as this computer knows.
    public Optional<ShutdownRecord> shutdown() {
        return roster.shutdown().filter(_ -> roster.hasLeader() || !isUnpinned);
    }

    public Roster roster() {
        return roster;
    }

    public List<MemberReading> members() {
        return members;
    }

    public Optional<MemberReading> member(String name) {
        return members.stream().filter(member -> member.name().equals(name)).findFirst();
    }

    public Instant at() {
        return at;
    }

    /// Returns some members whose hosts were read, those with a listening daemon first.
    public List<MemberReading> witnesses() {
        return witnesses;
    }

    public List<MemberReading> voters() {
        return voters;
    }

    /// Returns whether this computer reaches any member's address. Otherwise a silent address
    /// proves nothing.
    public boolean reachesMembers() {
        return reachesMembers;
    }

    /// Returns the certificate that all members should have: that of the members that are up, or
    /// else a valid one, by preference the most common one. The pin only breaks a tie, since it may
    /// be outdated.
    public Optional<X509Certificate> certificate() {
        return certificate;
    }

    /// Returns how many voters the database needs.
    public int majority() {
        return voters.size() / 2 + 1;
    }
}
