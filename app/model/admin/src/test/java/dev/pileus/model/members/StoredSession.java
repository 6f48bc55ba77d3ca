package dev.pileus.model.members;

import dev.pileus.api.Product;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.Editable;
import dev.pileus.model.resources.KindReview;
import dev.pileus.model.resources.edits.ConfigChange;
import dev.pileus.model.resources.edits.ConfigSave;
import dev.pileus.model.resources.edits.ConfigWrite;
import dev.pileus.model.resources.edits.ResourceCreation;
import dev.pileus.model.resources.edits.ResourceDeletion;
import dev.pileus.model.resources.edits.SharedEdit;
import dev.pileus.model.resources.edits.SharedWrite;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.SoftAssertions;

/// Runs the plans of [StoredResultsIT], and expects every result to hold.
record StoredSession(LiveRequests console, SoftAssertions softly) {
    static final StockCommands COMMANDS = new StockCommands(Product.INCUS, "");

    void run(PlannedChange plan) {
        var outcome = console.attempt(plan);
        softly.assertThat(
                        outcome.report().stream()
                                .flatMap(report -> report.findings().stream())
                                .map(ResultFinding::kind)
                                .distinct())
                .as(
                        "%s: %s",
                        plan.sheet(PlanCase.ENGLISH).title(), LiveRequests.said(outcome.remarks()))
                .containsExactly(ResultFinding.Kind.HOLDS);
    }

    void save(ConfigChange change) {
        run(new ConfigSave("yaml", new ConfigWrite(change), List.of()));
    }

    <S extends Subject, T, U extends Record> void edit(
            Editable<S, T, U> kind, S subject, U update) {
        var changes =
                kind.fields(kind.get(console.client, subject).value())
                        .changesTo(kind.toFields(update));
        run(
                new SharedEdit(
                        new SharedWrite<>(kind, subject, changes, Optional.empty()),
                        List.of(),
                        List.of(),
                        KindReview.NONE,
                        ""));
    }

    void create(Subject subject, Record content) {
        run(
                new ResourceCreation(
                        List.of(new ResourceCreation.Item(subject, content)),
                        COMMANDS,
                        KindReview.NONE));
    }

    void delete(Subject subject) {
        run(new ResourceDeletion(Map.of(subject, 0), COMMANDS, KindReview.NONE, List.of()));
    }
}
