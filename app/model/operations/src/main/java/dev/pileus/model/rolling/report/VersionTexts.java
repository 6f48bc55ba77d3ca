package dev.pileus.model.rolling.report;

import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.VersionBoard;
import dev.pileus.model.rolling.state.VersionBoard.Row;
import dev.pileus.model.rolling.state.VersionBoard.Standing;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Describes the members' server versions and update states for display.
public final class VersionTexts {
    private VersionTexts() {}

    /// Returns a summary: either that all members serve one version, or which members are behind,
    /// waiting or unreachable.
    public static Remark summary(VersionBoard board) {
        var one = board.oneVersion();
        if (one.isPresent()) {
            return new Remark(Tone.OK, Phrase.of("rolling.versions.one", one.get()));
        }
        var parts =
                Stream.of(Standing.BEHIND, Standing.WAITING, Standing.SILENT, Standing.UNKNOWN)
                        .filter(standing -> !board.members(standing).isEmpty())
                        .map(standing ->
                                Phrase.of(
                                        "rolling.versions." + RunWords.word(standing),
                                        RunWords.names(board.members(standing))))
                        .toList();
        boolean differ =
                !board.members(Standing.BEHIND).isEmpty()
                        || board.rows().stream()
                                        .map(Row::version)
                                        .filter(version -> !version.isEmpty())
                                        .distinct()
                                        .count()
                                > 1;
        return new Remark(
                Tone.CAUTION,
                Phrase.of(differ ? "rolling.versions.differ" : "rolling.versions.incomplete"),
                new Phrase.Joined(" ", parts));
    }

    /// Returns the members' version rows, with those that are not `CURRENT` first.
    public static List<Row> sorted(VersionBoard board) {
        return board.rows().stream()
                .sorted(Comparator.comparing(row -> row.standing() == Standing.CURRENT))
                .toList();
    }

    public static Phrase standing(Standing standing) {
        return Phrase.of("rolling.standing." + RunWords.word(standing));
    }

    public static Tone tone(Standing standing) {
        return switch (standing) {
            case CURRENT -> Tone.OK;
            case BEHIND, UNKNOWN -> Tone.CAUTION;
            case WAITING -> Tone.ACCENT;
            case SILENT -> Tone.DANGER;
        };
    }

    /// Returns a member's version in a run, such as `6.0.4 → 7.0.2` or `6.0.4 · waits`.
    ///
    /// @param now the member's row from the latest poll
    public static Phrase change(MemberRun member, Optional<Row> now) {
        var before = member.versionBefore();
        var version = now.map(Row::version).filter(one -> !one.isEmpty()).orElse(before);
        var versions =
                before.isEmpty() || before.equals(version) ? version : before + " → " + version;
        return now.map(Row::standing)
                .filter(standing -> standing == Standing.BEHIND || standing == Standing.WAITING)
                .map(standing ->
                        Phrase.of(
                                "rolling.version." + RunWords.word(standing),
                                versions.isEmpty() ? "?" : versions))
                .orElseGet(() -> Phrase.verbatim(versions));
    }
}
