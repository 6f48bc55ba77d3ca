package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.DaemonLog;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.text.Phrase;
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
                .map(line -> advise(member, cluster, line));
    }

    private OutageFinding advise(
            MemberReading member, ClusterEvidence cluster, DaemonLog.Entry line) {
        var folder = member.state().orElseThrow().directory() + "/database";
        var finding = found(member, EvidenceTexts.logged(member, line), folder);

        var advice =
                member.state().orElseThrow().hasReplicaIdentity()
                        ? "diagnosis.damaged.log"
                        : "diagnosis.damaged.copy";
        var leader =
                cluster.roster().listed().values().stream()
                        .filter(entry ->
                                entry.isLeader() && !entry.serverName().equals(member.name()))
                        .findFirst();
        if (LOCAL.matcher(line.text()).find()) {
            var restore = Phrase.of("diagnosis.damaged.local", member.name(), folder);
            return finding.withNext(leader.isPresent() ? orReplace(restore) : restore);
        }
        return leader.map(donor -> Phrase.of(advice, member.name(), folder, donor.serverName()))
                .map(copy -> finding.withNext(orReplace(copy)))
                .orElse(finding);
    }

    /// Adds the way out that needs a quorum of the other members.
    private static Phrase orReplace(Phrase advice) {
        return Phrase.of("diagnosis.damaged.replace", advice);
    }
}
