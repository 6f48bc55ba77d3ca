package dev.pileus.model.change.power;

import dev.pileus.api.Instance;
import dev.pileus.model.change.power.PauseMark.Work;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Describes the instances that a [MarkedStop] keeps stopped, or has left stopped.
public final class StopMarks {
    private StopMarks() {}

    /// Returns a sentence for each instance that interrupted work has left stopped, and for each
    /// move that it has not ended.
    public static List<Phrase> leftStopped(List<Instance> instances, Instant now) {
        var moves =
                MoveMark.all(instances).stream()
                        .filter(mark -> mark.isAbandoned(now))
                        .map(mark ->
                                Phrase.of(
                                        "move.left",
                                        mark.instance().title(),
                                        mark.from(),
                                        mark.to(),
                                        mark.arguments()));
        return Stream.concat(
                        instances.stream().flatMap(instance -> leftStopped(instance, now).stream()),
                        moves)
                .toList();
    }

    private static Optional<Phrase> leftStopped(Instance instance, Instant now) {
        return PauseMark.of(instance)
                .filter(mark -> mark.holds(instance) && mark.isAbandoned(now))
                .map(PauseMark::work)
                .map(work ->
                        Phrase.of(
                                "pause.work.report", headline(instance, work, true), advice(work)));
    }

    /// Returns the statement that an instance is stopped.
    ///
    /// @param left whether the run has ended
    public static Phrase headline(Instance instance, Work work, boolean left) {
        var noun =
                switch (work) {
                    case MOVE -> "pause.work.move";
                    case DISK -> "pause.work.disk";
                    case TRANSFER -> "pause.work.transfer";
                };
        return Phrase.of(
                left ? "pause.work.left" : "pause.work.busy",
                InstanceKey.of(instance).title(),
                Phrase.of(noun));
    }

    /// Returns what to do about an instance that was left stopped.
    public static Phrase advice(Work work) {
        return Phrase.of(
                work == Work.TRANSFER ? "pause.work.transfer.advice" : "pause.work.left.advice");
    }
}
