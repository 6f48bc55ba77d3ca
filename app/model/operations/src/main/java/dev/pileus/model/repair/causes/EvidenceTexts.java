package dev.pileus.model.repair.causes;

import dev.pileus.client.HostAddress;
import dev.pileus.model.repair.evidence.DaemonLog;
import dev.pileus.model.repair.evidence.DaemonUnit;
import dev.pileus.model.repair.evidence.HostReading;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.text.LogFilter;
import dev.pileus.model.text.Phrase;
import java.util.stream.Stream;

/// Words the readings that several causes cite.
public final class EvidenceTexts {
    private EvidenceTexts() {}

    public static Phrase port(MemberReading member) {
        var address = member.address().map(HostAddress::toString).orElse(member.member().url());
        return Phrase.of("diagnosis.port." + member.port().state(), address);
    }

    /// Says whether the daemon runs, or why the host could not tell.
    static Phrase host(MemberReading member) {
        return switch (member.host()) {
            case HostReading.Unread unread -> unread.reason();
            case HostState state when state.isStopped() -> Phrase.of("diagnosis.evidence.stopped");
            case HostState state when state.unit().filter(DaemonUnit::followsFailure).isPresent() ->
                    Phrase.of("diagnosis.evidence.retrying");
            case HostState _ -> Phrase.of("diagnosis.evidence.running");
        };
    }

    static Phrase logged(MemberReading member, DaemonLog.Entry line) {
        return Phrase.of(
                "diagnosis.evidence.logged",
                member.name(),
                line.at().orElseThrow(),
                LogFilter.text(line.text()));
    }

    static Phrase said(String words) {
        return Phrase.of("diagnosis.evidence.said", words);
    }

    public static Phrase names(Stream<MemberReading> members) {
        return Phrase.firstOf(members.map(MemberReading::name).toList(), 4, ", ");
    }
}
