package dev.pileus.model.instances.mover;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.Origins;
import dev.pileus.model.cluster.ties.AttachedVolume;
import dev.pileus.model.forecast.move.MoveMethod;
import dev.pileus.model.forecast.move.MoveMethod.LinksAndAcls;
import dev.pileus.model.forecast.move.PlannedMove;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Describes a planned move, and the downtime that it has caused.
public final class MoveTexts {
    private static final int NAMED = 20;

    private MoveTexts() {}

    /// Returns how an instance gets to its target, such as "copied first, with volume repos".
    public static Phrase how(PlannedMove move, InstanceKey instance) {
        var method = method(move, instance);
        return why(move, instance)
                .map(why -> Phrase.of("move.how.because", method, why))
                .orElse(method);
    }

    private static Phrase method(PlannedMove move, InstanceKey instance) {
        var part = move.part(instance).orElseThrow();
        boolean stopped = !part.up() && part.method() == MoveMethod.STOP_FIRST;
        var method =
                Phrase.of(
                        "move.method." + (stopped ? "stopped" : InstanceTexts.word(part.method())));
        var volumes = move.attached().stream().map(AttachedVolume::name).toList();
        return volumes.isEmpty()
                ? method
                : Phrase.of(
                        "move.method.withVolumes",
                        method,
                        Phrase.firstOf(volumes, 3, ", "),
                        volumes.size());
    }

    /// Returns why a running instance is not copied first, and what becomes of its hard links and
    /// ACLs; empty if there is nothing to say.
    private static Optional<Phrase> why(PlannedMove move, InstanceKey instance) {
        var part = move.part(instance).orElseThrow();
        var reasons = new ArrayList<Phrase>();
        if (part.up()
                && part.method() == MoveMethod.STOP_FIRST
                && part.why() != MoveMethod.Why.NONE) {
            reasons.add(Phrase.of("move.why." + InstanceTexts.word(part.why())));
        }
        Stream.of(LinksAndAcls.REFUSED, LinksAndAcls.ARCHIVED)
                .filter(treatment -> move.treats(instance, treatment))
                .findFirst()
                .ifPresent(treatment ->
                        reasons.add(Phrase.of("move.links." + InstanceTexts.word(treatment))));
        return Optional.<Phrase>of(new Phrase.Joined("; ", reasons))
                .filter(_ -> !reasons.isEmpty());
    }

    /// Returns a measured downtime, to a tenth of a second.
    public static Phrase measured(Duration downtime) {
        return downtime.toMinutes() > 0
                ? Phrase.of("move.down.long", downtime)
                : Phrase.of("move.down.seconds", downtime.toMillis() / 1000.0);
    }

    /// Returns the sentence that lists the measured downtimes, the longest first.
    public static Phrase downtimes(Map<InstanceKey, Duration> downtimes) {
        var longest =
                downtimes.entrySet().stream()
                        .sorted(Map.Entry.<InstanceKey, Duration>comparingByValue().reversed())
                        .limit(NAMED)
                        .map(entry ->
                                Phrase.of(
                                        "move.down.of",
                                        entry.getKey().title(),
                                        measured(entry.getValue())));
        var more = Stream.of(downtimes.size() - NAMED).filter(count -> count > 0).map(Phrase::more);
        return Phrase.of(
                "move.down.all", new Phrase.Joined(", ", Stream.concat(longest, more).toList()));
    }

    /// Returns what a user should know of the moves of an evacuation or a restore: which replicas
    /// wait for each other, and which instances the stock client would not bring back.
    public static List<Remark> notes(List<PlannedMove> moves) {
        var notes = new ArrayList<Remark>();
        moves.stream()
                .filter(PlannedMove::awaited)
                .flatMap(move -> move.services().stream())
                .distinct()
                .forEach(service ->
                        notes.add(
                                new Remark(
                                        Tone.NEUTRAL,
                                        Phrase.of("move.replicas", service),
                                        Phrase.of("move.replicas.detail"))));
        var parts = moves.stream().flatMap(move -> move.parts().stream()).toList();
        var left =
                parts.stream()
                        .filter(part -> hasKey(part, Origins.OWN_KEY))
                        .map(PlannedMove.Part::instance)
                        .toList();
        if (!left.isEmpty()) {
            notes.add(
                    new Remark(
                            Tone.NEUTRAL,
                            Phrase.of("move.stockRestore", InstanceTexts.names(left), left.size()),
                            Phrase.of("move.stockRestore.detail")));
        }
        if (parts.stream()
                .anyMatch(part ->
                        hasKey(part, Instance.EVACUATE_ORIGIN)
                                && part.links() == LinksAndAcls.ARCHIVED)) {
            notes.add(Remark.neutral("move.stockRestore.archived"));
        }
        return notes;
    }

    private static boolean hasKey(PlannedMove.Part part, String key) {
        return !part.keys().getOrDefault(key, "").isEmpty();
    }

    /// Returns whether a remark is one of the [#notes].
    public static boolean isNote(Remark remark) {
        return remark.tone() == Tone.NEUTRAL
                && remark.headline() instanceof Phrase.Keyed(var key, _)
                && key.startsWith("move.");
    }
}
