package dev.pileus.desktop.backup;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.backup.job.BackupSetup;
import dev.pileus.model.backup.job.BackupStatus;
import dev.pileus.model.backup.job.RecordedRun;
import dev.pileus.model.backup.job.ScheduleStates;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// The cards and warnings above the list of backups. It is drawn again only if it differs.
///
/// @param furtherOff the names of the schedules that are off and have no card
record BackupOverview(List<Card> cards, List<Remark> warnings, List<String> furtherOff) {

    /// A fact under a small heading.
    ///
    /// @param toEnable the name of the schedule that the card's button enables
    record Card(String titleKey, Tone tone, Phrase fact, Phrase detail, Optional<String> toEnable) {
        Card(String titleKey, Tone tone, Phrase fact, Phrase detail) {
            this(titleKey, tone, fact, detail, Optional.empty());
        }
    }

    static BackupOverview of(BackupStatus status, ScheduleStates states, Instant now) {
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
                                        schedule(status, setup, states),
                                        retention(setup)))
                        .orElse(List.of()),
                Stream.concat(
                                Stream.of(fault, replaced, failure).flatMap(Optional::stream),
                                status.further().stream().map(one -> further(one, states, now)))
                        .toList(),
                status.further().stream()
                        .flatMap(other -> other.setup().stream())
                        .filter(states::isOff)
                        .map(BackupSetup::name)
                        .toList());
    }

    /// Describes a schedule other than the one on the cards.
    private static Remark further(BackupStatus status, ScheduleStates states, Instant now) {
        var setup = status.setup().orElseThrow();
        boolean current = setup.isTest() || last(status, now).tone() == Tone.OK;
        return new Remark(
                current && status.failure().isEmpty() && !states.isOff(setup)
                        ? Tone.NEUTRAL
                        : Tone.CAUTION,
                Phrase.of("backupjob.further", setup.words()),
                new Phrase.Joined(
                        " ",
                        Stream.concat(
                                        Stream.of(schedule(status, setup, states).detail()),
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

    private static Card schedule(BackupStatus status, BackupSetup setup, ScheduleStates states) {
        Phrase last =
                status.lastScheduled()
                        .map(run ->
                                Phrase.of(
                                        "backups.schedule.ran",
                                        new Phrase.FullMoment(run.startedAt()),
                                        run.result().words()))
                        .orElseGet(() -> Phrase.of("backups.schedule.never"));
        var times = setup.schedule().words();
        if (states.isOff(setup)) {
            return new Card(
                    "backups.schedule",
                    Tone.CAUTION,
                    Phrase.of("backups.schedule.off"),
                    Phrase.of("backups.schedule.disabled", last, times),
                    Optional.of(setup.name()));
        }
        return new Card(
                "backups.schedule",
                states.isOn(setup) ? Tone.OK : Tone.NEUTRAL,
                Phrase.of("backups.schedule.due", times),
                states.isOn(setup) ? Phrase.of("backups.schedule.enabled", last) : last);
    }

    private static Card retention(BackupSetup setup) {
        return new Card(
                "backup.list.scope",
                Tone.NEUTRAL,
                Phrase.of("backups.takes", setup.scope().words()),
                Phrase.of("backups.keeps", setup.retention().words()));
    }

    List<Node> nodes(Messages messages, Consumer<String> enable) {
        var nodes = new ArrayList<Node>();
        if (!cards.isEmpty()) {
            nodes.add(
                    new HBox(
                            12,
                            cards.stream()
                                    .map(card -> draw(card, messages, enable))
                                    .toArray(Node[]::new)));
        }
        if (!warnings.isEmpty()) {
            nodes.add(BackupPage.remarks(warnings, messages));
        }
        for (var name : furtherOff) {
            nodes.add(
                    Widgets.button(
                            "backups-enable-" + name,
                            messages.text("backups.schedule.enableNamed", name),
                            () -> enable.accept(name)));
        }
        return nodes;
    }

    private static Node draw(Card card, Messages messages, Consumer<String> enable) {
        var fact = Widgets.uncut(messages.text(card.fact()), "backup-fact");
        if (card.tone() != Tone.NEUTRAL) {
            fact.setGraphic(Widgets.dot(card.tone()));
        }
        var title = messages.text(card.titleKey()).toUpperCase(messages.language().locale());
        var caption = Widgets.label(title, "backup-caption");
        caption.setMinWidth(Region.USE_PREF_SIZE);
        var headline = Widgets.row(12, fact);
        card.toEnable()
                .map(name ->
                        Widgets.button(
                                "backups-enable",
                                messages.text("backups.schedule.enable"),
                                () -> enable.accept(name)))
                .ifPresent(headline.getChildren()::add);
        var box =
                new VBox(
                        3,
                        caption,
                        headline,
                        Widgets.uncut(messages.text(card.detail()), "quiet-text"));
        Widgets.stretch(box);
        return Widgets.styled(box, "backup-card");
    }
}
