package dev.pileus.desktop.activity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.activity.Activity.OngoingWork;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.operations.OperationWork;
import dev.pileus.model.cluster.operations.OperationWork.Verb;
import dev.pileus.model.cluster.operations.RunningOperation;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class WorkRowsTest {
    private final Messages messages = new Messages(Language.ENGLISH, Clock.systemUTC());
    private final List<OngoingWork> rows =
            WorkRows.of(
                    List.of(
                            operation(
                                    "target", Verb.CREATING, "default", "web: 12.5MB (34.66MB/s)"),
                            operation("source", Verb.MIGRATING, "default", ""),
                            operation("request", Verb.MIGRATING, "default", ""),
                            operation("namesake", Verb.CREATING, "shop", ""),
                            operation("backup", Verb.BACKING_UP, "default", "")));

    @Test
    void aMoveHasOneBarAndOneSpeed() {
        assertThat(rows)
                .extracting(OngoingWork::id)
                .containsExactly("source", "namesake", "backup");
        assertThat(messages.text(rows.getFirst().detail()))
                .startsWith("web: 12.5MB · ")
                .containsOnlyOnce("/s");
    }

    @Test
    void anEvacuationComesBeforeItsMoves() {
        var move = operation("move", Verb.MIGRATING, "default", "");
        var evacuation =
                new RunningOperation(
                        "evacuation",
                        new OperationWork.Evacuating("m1"),
                        "m1",
                        Instant.EPOCH,
                        move.progress(),
                        false,
                        move.stage());

        assertThat(WorkRows.of(List.of(move, evacuation)))
                .extracting(OngoingWork::id)
                .containsExactly("evacuation", "move");
    }

    @Test
    void aPlanShowsTheProgressOfItsMove() {
        var plan =
                new OngoingWork(
                                "plan",
                                Phrase.verbatim("Moving web"),
                                Phrase.verbatim(""),
                                OptionalDouble.empty(),
                                Optional.empty(),
                                true)
                        .about(new Entity.Instance("default", "web"));

        var merged = WorkRows.merge(List.of(plan), rows);

        assertThat(merged)
                .extracting(OngoingWork::id)
                .containsExactly("plan", "namesake", "backup");
        assertThat(merged.getFirst().detail()).isEqualTo(rows.getFirst().detail());
    }

    private static RunningOperation operation(String id, Verb verb, String project, String step) {
        return new RunningOperation(
                id,
                new OperationWork.OnInstance(verb, new InstanceKey(project, "web")),
                "m1",
                Instant.EPOCH,
                new OperationWork.OperationProgress(
                        OptionalDouble.empty(),
                        Optional.empty(),
                        step,
                        OptionalLong.of(34_655_812),
                        Optional.empty()),
                id.equals("source"),
                new OperationWork.OperationStage.Running());
    }
}
