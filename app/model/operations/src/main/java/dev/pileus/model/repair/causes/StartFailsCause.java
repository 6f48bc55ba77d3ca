package dev.pileus.model.repair.causes;

import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.text.LogFilter;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import java.util.regex.Pattern;

/// The daemon has given up during its latest start, so another start alone would not help.
final class StartFailsCause implements OutageCause {
    static final Pattern ERROR =
            Pattern.compile(
                    "^(Error|pileus|panic|fatal error): |^runtime(/cgo)?: .*failed|error while loading shared libraries");

    /// A crash that names nothing to mend. A full disk ends LXD 5.0 in this way.
    private static final String CRASH = "fatal error: unexpected signal";

    @Override
    public String code() {
        return "START_FAILS";
    }

    @Override
    public boolean isSymptom() {
        return true;
    }

    @Override
    public Optional<OutageFinding> find(MemberReading member, ClusterEvidence cluster) {
        var unit =
                member.state()
                        .flatMap(HostState::unit)
                        .filter(_ -> !member.isUp() && !member.port().answers())
                        .orElse(null);
        if (unit == null) {
            return Optional.empty();
        }
        if (unit.isMasked()) {
            return Optional.of(
                    found(member, Phrase.of("diagnosis.evidence.masked", unit.name()))
                            .withNext(Phrase.of("diagnosis.start.masked", member.name()))
                            .withCommand("systemctl unmask " + unit.name()));
        }
        var state = member.state().orElseThrow();
        var error = member.fatal(ERROR);
        if (!unit.failedAtStart() && !(unit.followsFailure() && error.isPresent())) {
            return Optional.empty();
        }
        // A disk that is still full has its own cause, so this one has been mended since.
        if (error.filter(line -> DiskFullCause.LOGGED.matcher(line.text()).find()).isPresent()
                && state.space().isPresent()) {
            return Optional.empty();
        }
        if (error.isEmpty() && state.managerError().isPresent()) {
            return Optional.of(
                    found(
                                    member,
                                    Phrase.of(
                                            "diagnosis.evidence.manager",
                                            LogFilter.text(state.managerError().get())))
                            .withNext(Phrase.of("diagnosis.start.unit", member.name()))
                            .withCommand("systemctl cat " + unit.name()));
        }
        var finding =
                found(
                        member,
                        error.map(line -> EvidenceTexts.logged(member, line))
                                .orElse(Phrase.of("diagnosis.evidence.exited", unit.exitStatus())));
        if (state.brokenPair().isEmpty()
                && error.filter(line -> line.text().startsWith(CRASH)).isPresent()) {
            return Optional.of(finding.withNext(Phrase.of("diagnosis.start.crash", member.name())));
        }
        return Optional.of(
                state.brokenPair()
                        .map(pair ->
                                finding.withNext(
                                        Phrase.of(
                                                "diagnosis.start.pair." + pair,
                                                member.name(),
                                                state.directory())))
                        .orElse(finding));
    }
}
