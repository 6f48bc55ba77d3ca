package dev.pileus.desktop.backup.internal;

import dev.pileus.desktop.theme.internal.Widgets;
import dev.pileus.model.internal.backup.job.BackupSetup;
import dev.pileus.model.internal.backup.job.BackupStatus;
import dev.pileus.model.internal.backup.job.RecordedRun;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The cards and warnings above the list of backups. It is drawn again only if it differs.
record BackupOverview(List<Card> cards, List<Remark> warnings) {

    /// A fact under a small heading.
    record Card(String titleKey, Tone tone, Phrase fact, Phrase detail) {}

    static BackupOverview of(BackupStatus status, Map<String, Boolean> enabled, Instant now) {
        var failure =
                status.failure()
                        .map(run ->
                                new Remark(
                                        Tone.CAUTION,
                                        Phrase.of(
                                                "backups.failure",
                                                new Phrase.FullMoment(run.startedAt()),
                                                run.reason())));
        var fault = status.fault().map(reason -> new Remark(Tone.DANGER, reason));
        var replaced =
                Optional.of(Remark.caution("backupjob.health.replaced"))
                        .filter(_ -> status.replaced());
        return new BackupOverview(
                status.setup()
                        .map(setup ->
                                List.of(
                                        last(status, now),
                                        schedule(status, setup, enabled),
                                        retention(setup)))
                        .orElse(List.of()),
                Stream.concat(
                                Stream.of(fault, replaced, failure).flatMap(Optional::stream),
                                status.further().stream().map(one -> further(one, enabled, now)))
                        .toList());
    }

    /// Describes a schedule other than the one on the cards.
    private static Remark further(BackupStatus status, Map<String, Boolean> enabled, Instant now) {
        var setup = status.setup().orElseThrow();
        boolean current = setup.isTest() || last(status, now).tone() == Tone.OK;
        return new Remark(
                current && status.failure().isEmpty() ? Tone.NEUTRAL : Tone.CAUTION,
                Phrase.of("backupjob.further", setup.words()),
                new Phrase.Joined(
                        " ",
                        Stream.concat(
                                        Stream.of(schedule(status, setup, enabled).detail()),
                                        status.failure().map(RecordedRun::reason).stream())
                                .toList()));
    }

    private static Card last(BackupStatus status, Instant now) {
        return status.lastBackup()
                .map(run ->
                        new Card(
                                "backups.last",
                                status.isOld(run.startedAt(), now) ? Tone.CAUTION : Tone.OK,
                                new Phrase.FullMoment(run.startedAt()),
                                ageAndGrowth(run, now)))
                .orElseGet(() ->
                        new Card(
                                "backups.last",
                                Tone.CAUTION,
                                Phrase.of("backups.last.none"),
                                Phrase.verbatim("")));
    }

    private static Phrase ageAndGrowth(RecordedRun run, Instant now) {
        var age = BackupStatus.age(run.startedAt(), now);
        return run.added() == 0
                ? age
                : Phrase.of("backups.added", age, new Phrase.Bytes(run.added()));
    }

    private static Card schedule(
            BackupStatus status, BackupSetup setup, Map<String, Boolean> enabled) {
        var state = Optional.ofNullable(enabled.get(setup.name()));
        Phrase last =
                status.lastScheduled()
                        .map(run ->
                                Phrase.of(
                                        "backups.schedule.ran",
                                        new Phrase.FullMoment(run.startedAt()),
                                        run.result().words()))
                        .orElseGet(() -> Phrase.of("backups.schedule.never"));
        return new Card(
                "backups.schedule",
                state.map(on -> on ? Tone.OK : Tone.CAUTION).orElse(Tone.NEUTRAL),
                Phrase.of("backups.schedule.due", setup.schedule().words()),
                state.<Phrase>map(on ->
                                Phrase.of(
                                        on
                                                ? "backups.schedule.enabled"
                                                : "backups.schedule.disabled",
                                        last))
                        .orElse(last));
    }

    private static Card retention(BackupSetup setup) {
        return new Card(
                "backup.list.scope",
                Tone.NEUTRAL,
                Phrase.of("backups.takes", setup.scope().words()),
                Phrase.of("backups.keeps", setup.retention().words()));
    }

    List<Node> nodes(Messages messages) {
        var nodes = new ArrayList<Node>();
        if (!cards.isEmpty()) {
            nodes.add(
                    new HBox(
                            12,
                            cards.stream().map(card -> draw(card, messages)).toArray(Node[]::new)));
        }
        if (!warnings.isEmpty()) {
            nodes.add(BackupPage.remarks(warnings, messages));
        }
        return nodes;
    }

    private static Node draw(Card card, Messages messages) {
        var fact = Widgets.uncut(messages.text(card.fact()), "backup-fact");
        if (card.tone() != Tone.NEUTRAL) {
            fact.setGraphic(Widgets.dot(card.tone()));
        }
        var title = messages.text(card.titleKey()).toUpperCase(messages.language().locale());
        var caption = Widgets.label(title, "backup-caption");
        caption.setMinWidth(Region.USE_PREF_SIZE);
        var box =
                new VBox(
                        3,
                        caption,
                        fact,
                        Widgets.uncut(messages.text(card.detail()), "quiet-text"));
        Widgets.stretch(box);
        return Widgets.styled(box, "backup-card");
    }
}
