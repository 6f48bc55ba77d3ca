package dev.pileus.model.internal.diagnosis.causes;

import dev.pileus.api.MemberStatus;
import dev.pileus.api.UpgradeWait;
import dev.pileus.model.internal.diagnosis.evidence.ClusterEvidence;
import dev.pileus.model.internal.diagnosis.evidence.MemberReading;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import java.util.regex.Pattern;

/// Other members, or the database, have a newer version than this member.
final class VersionBehindCause implements OutageCause {
    private static final Pattern LOGGED =
            Pattern.compile("version is behind|more recent than expected|newer Pileus");

    @Override
    public String code() {
        return "VERSION_BEHIND";
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        return member.fatal(LOGGED)
                .map(line -> EvidenceTexts.logged(member, line))
                .or(() ->
                        Optional.of(member.port().words())
                                .filter(LOGGED.asPredicate())
                                .map(EvidenceTexts::said))
                .or(() ->
                        member.listed()
                                .filter(entry ->
                                        entry.condition() == MemberStatus.BLOCKED
                                                && !UpgradeWait.isWaiting(entry)
                                                && member.isUp())
                                .map(entry ->
                                        Phrase.of(
                                                "diagnosis.evidence.listed",
                                                entry.status(),
                                                entry.message())))
                .or(() ->
                        member.version()
                                .filter(_ ->
                                        cluster.witnesses().stream()
                                                .anyMatch(AwaitsUpdateCause::waits))
                                .map(version -> Phrase.of("diagnosis.evidence.serves", version)))
                .map(evidence -> found(member, evidence));
    }
}
