package dev.pileus.model.forecast;

import dev.pileus.model.forecast.maintenance.Ground;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.status.VerdictRow;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;

/// Reads a verdict about a member as a whole.
public final class Verdicts {

    private Verdicts() {}

    /// Returns the grounds of the database, then the other ones of the instances.
    public static List<Ground> grounds(MemberVerdict verdict) {
        return Stream.of(verdict.database(), verdict.instances())
                .flatMap(aspect -> aspect.grounds().stream())
                .distinct()
                .toList();
    }

    /// Returns the English reasons of all rows, the worst first.
    public static List<String> reasons(MemberVerdict verdict) {
        var english = new Messages(Language.ENGLISH, Clock.systemUTC());
        return VerdictRow.of(verdict).stream().map(row -> english.text(row.ground())).toList();
    }
}
