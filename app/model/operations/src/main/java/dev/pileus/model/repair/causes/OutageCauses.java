package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.repair.evidence.PortReading;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The registry of all [OutageCause]s. Those that other code refers to have a constant.
public final class OutageCauses {
    public static final OutageCause LEFT_OUT = new LeftOutCause();
    public static final OutageCause SHUT_DOWN = new ShutDownCause();
    public static final OutageCause NOT_THE_MEMBER = new NotTheMemberCause();
    public static final OutageCause DISK_MISSING = new DiskMissingCause();
    public static final OutageCause START_FAILS = new StartFailsCause();
    public static final OutageCause DAEMON_HUNG = new DaemonHungCause();
    public static final OutageCause NOT_LISTENING = new NotListeningCause();
    public static final OutageCause HOST_UNREACHABLE = new HostUnreachableCause();
    public static final OutageCause ADDRESS_GONE = new AddressGoneCause();
    public static final OutageCause DATABASE_DAMAGED = new DatabaseDamagedCause();
    public static final OutageCause VERSION_BEHIND = new VersionBehindCause();
    public static final OutageCause CERTIFICATE_EXPIRED = new CertificateExpiredCause();
    public static final OutageCause CERTIFICATE_DIFFERS = new CertificateDiffersCause();
    public static final OutageCause DAEMON_STOPPED = new DaemonStoppedCause();
    public static final OutageCause AWAITS_UPDATE = new AwaitsUpdateCause();

    public static final OutageCause HEARTBEATS_STALLED = new HeartbeatsStalledCause();
    public static final OutageCause UNKNOWN = new UnknownCause();

    /// Why the server at a member's address is not the member. Nothing else about it then counts.
    private static final List<OutageCause> ABSENCES = List.of(DISK_MISSING, NOT_THE_MEMBER);

    /// The faults of a member itself, in the order in which they should be mended.
    private static final List<OutageCause> FAULTS =
            List.of(
                    HOST_UNREACHABLE,
                    new DiskReadOnlyCause(),
                    new DiskFullCause(),
                    ADDRESS_GONE,
                    new NameWrongCause(),
                    new AddressTakenCause(),
                    new ClockWrongCause(),
                    DATABASE_DAMAGED,
                    VERSION_BEHIND,
                    CERTIFICATE_EXPIRED,
                    CERTIFICATE_DIFFERS,
                    new NotTrustedCause(),
                    DAEMON_HUNG,
                    NOT_LISTENING,
                    new CutOffCause(),
                    START_FAILS,
                    DAEMON_STOPPED,
                    HEARTBEATS_STALLED,
                    new LogDamagedCause(),
                    new UnavailableCause());

    /// What is said of a member without a fault. The first that applies counts.
    private static final List<OutageCause> OTHERWISE =
            List.of(AWAITS_UPDATE, new AwaitsQuorumCause(), new NotAskedCause(), UNKNOWN);

    private OutageCauses() {}

    /// Returns all that the evidence shows about a member, the cause of its outage first; empty if
    /// it is fine.
    public static List<OutageFinding> of(MemberReading member, ClusterEvidence cluster) {
        var leftOut = LEFT_OUT.find(member, cluster);
        if (leftOut.isPresent()) {
            return List.of(leftOut.get());
        }
        var findings = faults(member, cluster);
        var shutDown = SHUT_DOWN.find(member, cluster);
        if (shutDown.isPresent()) {
            // A fault that would keep the member from starting again still counts.
            findings.removeIf(finding ->
                    finding.is(HOST_UNREACHABLE)
                            || (finding.is(DAEMON_STOPPED) && ShutDownCause.isRecent(cluster)));
            findings.add(shutDown.get());
        } else if (!explains(findings)) {
            OTHERWISE.stream()
                    .flatMap(cause -> cause.find(member, cluster).stream())
                    .findFirst()
                    .ifPresent(findings::addFirst);
        }
        return findings;
    }

    /// Returns the voters that are known to be down, if they keep the database from its quorum. One
    /// that this computer merely fails to reach may well vote.
    public static List<MemberReading> missingVoters(ClusterEvidence cluster) {
        if (cluster.roster().hasLeader()) {
            return List.of();
        }
        var missing =
                cluster.voters().stream()
                        .filter(voter -> isDeaf(voter) || explains(faults(voter, cluster)))
                        .toList();
        return cluster.voters().size() - missing.size() < cluster.majority() ? missing : List.of();
    }

    /// Returns whether the host responds, but no daemon: it hangs, or its port is closed.
    private static boolean isDeaf(MemberReading member) {
        var port = member.port().state();
        return port == PortReading.State.ACCEPTS
                || (port == PortReading.State.CLOSED && !member.listens());
    }

    private static List<OutageFinding> faults(MemberReading member, ClusterEvidence cluster) {
        var findings = new ArrayList<OutageFinding>();
        for (var cause : ABSENCES) {
            cause.find(member, cluster).ifPresent(findings::add);
            if (!findings.isEmpty()) {
                return findings;
            }
        }
        for (var cause : FAULTS) {
            if (!cause.isSymptom() || !explains(findings)) {
                cause.find(member, cluster).ifPresent(findings::add);
            }
        }
        findings.sort(Comparator.comparing(finding -> finding.tone() != Tone.DANGER));
        return findings;
    }

    private static boolean explains(List<OutageFinding> findings) {
        return findings.stream().anyMatch(finding -> finding.tone() == Tone.DANGER);
    }
}
