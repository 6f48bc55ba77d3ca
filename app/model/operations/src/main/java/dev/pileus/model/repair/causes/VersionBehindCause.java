package dev.pileus.model.repair.causes;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.DaemonLog;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import java.util.regex.Pattern;

/// Other members, or the database, have a newer version than this member.
final class VersionBehindCause implements OutageCause {
    private static final Pattern LISTED = Pattern.compile("Needs updating|is older than");
    private static final Pattern LOGGED =
            Pattern.compile("version is behind|more recent than expected|newer Pileus");

    @Override
    public String code() {
        return "VERSION_BEHIND";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        return member.fatal(LOGGED)
                .or(() -> refusal(member))
                .map(line -> EvidenceTexts.logged(member, line))
                .or(() -> said(member))
                .or(() -> listed(member))
                .or(() -> outrun(member, cluster))
                .or(() -> older(member, cluster))
                .map(evidence -> found(member, evidence));
    }

    /// Our engine keeps running, and logs that it cannot follow the database.
    private static Optional<DaemonLog.Entry> refusal(MemberReading member) {
        return member.state()
                .filter(state -> !member.isUp() && state.pid().isPresent())
                .flatMap(state -> state.log().newest(LOGGED));
    }

    private static Optional<Phrase> said(MemberReading member) {
        return Optional.of(member.port().words())
                .filter(LOGGED.asPredicate())
                .map(EvidenceTexts::said);
    }

    private static Optional<Phrase> listed(MemberReading member) {
        return member.listed()
                .filter(entry ->
                        entry.condition() == MemberStatus.BLOCKED
                                && LISTED.matcher(entry.message()).find())
                .map(entry ->
                        Phrase.of("diagnosis.evidence.listed", entry.status(), entry.message()));
    }

    /// LXD 5.21.4 and 6.4 and later wait, instead of exiting, if they are older than the others.
    private static Optional<Phrase> older(MemberReading member, ClusterEvidence cluster) {
        var own = member.state().flatMap(HostState::version).orElse(null);
        if (own == null || OutageCauses.AWAITS_UPDATE.find(member, cluster).isEmpty()) {
            return Optional.empty();
        }
        for (var other : cluster.witnesses()) {
            var newer =
                    other.state()
                            .flatMap(HostState::version)
                            .filter(version ->
                                    !own.isAtLeast(
                                            version.major(), version.minor(), version.patch()));
            if (newer.isPresent()) {
                return Optional.of(
                        Phrase.of(
                                "diagnosis.evidence.older",
                                own.toString(),
                                other.name(),
                                newer.get().toString()));
            }
        }
        return Optional.empty();
    }

    private static Optional<Phrase> outrun(MemberReading member, ClusterEvidence cluster) {
        return member.version()
                .filter(_ -> cluster.witnesses().stream().anyMatch(AwaitsUpdateCause::isAhead))
                .map(version -> Phrase.of("diagnosis.evidence.serves", version));
    }
}
