package dev.pileus.desktop.instances.schedules;

import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.instances.schedules.ScheduleRequest;
import dev.pileus.model.instances.schedules.SnapshotSettings;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;

/// The form for the snapshot schedule of an instance or a volume; explains each entered value in
/// words.
final class ScheduleWorkflow extends FormWorkflow {
    private final Entity subject;
    private final SnapshotSettings present;
    private final Consumer<ScheduleRequest> finished;
    private final Map<String, StringProperty> typed = new HashMap<>();

    ScheduleWorkflow(
            Entity subject,
            SnapshotSettings present,
            Tasks tasks,
            Consumer<ScheduleRequest> finished) {
        super(
                tasks,
                Phrase.of("schedule.plan.title", subject.name()),
                Phrase.of("schedule.plan.run"));
        this.subject = subject;
        this.present = present;
        this.finished = finished;
        watch(present.keys().stream().map(this::field).toList());
    }

    private StringProperty field(String key) {
        return typed.computeIfAbsent(
                key, _ -> new SimpleStringProperty(present.own().getOrDefault(key, "")));
    }

    @Override
    protected void fill(Form form) {
        form.section(Phrase.of("schedule.field.schedule"))
                .suggesting(
                        "schedule-when",
                        field(SnapshotSettings.SCHEDULE),
                        FXCollections.observableArrayList(present.aliases()));
        explain(form, SnapshotSettings.SCHEDULE);
        form.note(
                        () ->
                                Note.neutral(
                                        wanted().isScheduled()
                                                ? "schedule.zone"
                                                : "schedule.format"),
                        field(SnapshotSettings.SCHEDULE))
                .section(Phrase.of("schedule.field.expiry"))
                .code(
                        "schedule-expiry",
                        field(SnapshotSettings.EXPIRY),
                        Phrase.of("schedule.expiry.prompt"));
        explain(form, SnapshotSettings.EXPIRY);
        form.section(Phrase.of("schedule.field.pattern"))
                .code("schedule-pattern", field(SnapshotSettings.PATTERN), Phrase.verbatim(""));
        explain(form, SnapshotSettings.PATTERN);
        if (!present.ofVolume()) {
            form.section(Phrase.of("schedule.field.stopped"))
                    .select(
                            "schedule-stopped",
                            field(SnapshotSettings.STOPPED),
                            List.of("", "true", "false"),
                            Phrase.of("schedule.stopped.unset"));
            explain(form, SnapshotSettings.STOPPED);
        }
    }

    private void explain(Form form, String key) {
        form.note(
                () -> {
                    var meaning = wanted().explain(key);
                    var sentences =
                            Stream.concat(
                                    Stream.of(meaning.headline()), wanted().origin(key).stream());
                    return new Note(meaning.tone(), new Phrase.Joined(" ", sentences.toList()));
                },
                field(key),
                field(SnapshotSettings.SCHEDULE));
    }

    private Map<String, String> changes() {
        var changes = new HashMap<String, String>();
        typed.forEach((key, field) ->
                changes.put(key, Objects.requireNonNullElse(field.get(), "").strip()));
        changes.entrySet()
                .removeIf(
                        one -> one.getValue().equals(present.own().getOrDefault(one.getKey(), "")));
        return changes;
    }

    private SnapshotSettings wanted() {
        return present.with(changes());
    }

    @Override
    protected boolean isComplete() {
        return !changes().isEmpty() && wanted().faults().isEmpty();
    }

    @Override
    protected void finish() {
        finished.accept(new ScheduleRequest(subject, changes()));
    }
}
