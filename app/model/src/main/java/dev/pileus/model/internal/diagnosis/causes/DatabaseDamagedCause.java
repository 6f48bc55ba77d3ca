package dev.pileus.model.internal.diagnosis.causes;

import dev.pileus.api.ClusterMember;
import dev.pileus.model.internal.diagnosis.evidence.ClusterEvidence;
import dev.pileus.model.internal.diagnosis.evidence.DaemonLog;
import dev.pileus.model.internal.diagnosis.evidence.HostState;
import dev.pileus.model.internal.diagnosis.evidence.MemberReading;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Optional;
import java.util.regex.Pattern;

/// The daemon has exited since it cannot read its copy of the cluster's database, or its own
/// database.
final class DatabaseDamagedCause implements OutageCause {
    private static final Pattern LOGGED =
            Pattern.compile(
                    "raft_(start|init).*(corrupt|checksum|load (closed|open) segment|past last snapshot|unexpected|metadata\\d)|disk image is malformed|file is not a database|is (damaged|corrupted)|Log entry corrupted|files of the log are lost");
    private static final Pattern OTHER_REASON =
            Pattern.compile(
                    DiskFullCause.LOGGED.pattern() + "|permission denied|read-only|too many open");
    private static final Pattern NO_LEADER = Pattern.compile("Failed to get leader");
    private static final Pattern LOCAL =
            Pattern.compile(
                    "local\\.db|(?i:local|node) (database|schema)|Error creating database|/identity ");

    @Override
    public String code() {
        return "DATABASE_DAMAGED";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        return member.fatal(LOGGED)
                .filter(line -> !OTHER_REASON.matcher(line.text()).find())
                .map(line -> advise(member, cluster, line))
                .or(() -> member.state().flatMap(state -> discarded(member, cluster, state)));
    }

    /// Incus sets a damaged segment aside and serves requests, but may then stay without a copy and
    /// a vote.
    private Optional<OutageFinding> discarded(
            MemberReading member, ClusterEvidence cluster, HostState state) {
        var file =
                state.discardedSegment()
                        .filter(_ -> member.isUp())
                        .map(name -> Phrase.of("diagnosis.evidence.discarded", name));
        return file.flatMap(_ -> state.log().newest(NO_LEADER))
                .map(line -> advise(member, cluster, line).and(file).withTone(Tone.CAUTION));
    }

    private OutageFinding advise(
            MemberReading member, ClusterEvidence cluster, DaemonLog.Entry line) {
        var folder = member.state().orElseThrow().directory() + "/database";
        var finding = found(member, EvidenceTexts.logged(member, line), folder);
        if (LOCAL.matcher(line.text()).find()) {
            return finding.withNext(Phrase.of("diagnosis.damaged.local", member.name(), folder));
        }
        var advice =
                member.state().orElseThrow().hasReplicaIdentity()
                        ? "diagnosis.damaged.log"
                        : "diagnosis.damaged.copy";
        var leader =
                cluster.roster().listed().values().stream()
                        .filter(ClusterMember::isLeader)
                        .findFirst();
        return leader.map(donor ->
                        finding.withNext(
                                Phrase.of(advice, member.name(), folder, donor.serverName())))
                .orElse(finding);
    }
}
