package dev.pileus.desktop.instances.schedules;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.instances.schedules.SnapshotSettings;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.Node;

/// Describes an instance's snapshot schedule in words, with a button that edits it.
public record ScheduleSummary(ClusterContext context, Entity.Instance instance) implements Content {
    @Override
    public Node open(Messages messages, Lifetime shown) {
        var settings =
                context.cluster().image().map(image -> ScheduleActions.settings(instance, image));
        var form = new Form(messages, shown);
        var edit =
                context.guarded(
                        Widgets.button(
                                "schedule-edit",
                                messages.text("schedule.edit"),
                                () ->
                                        context.shell()
                                                .actions()
                                                .run(ScheduleActions.OF_INSTANCE, instance)),
                        ScheduleActions.OF_INSTANCE,
                        instance);
        form.node().getStylesheets().add(Widgets.styleSheet("/css/wizard.css"));
        return form.section(Phrase.of("schedule.heading"))
                .note(
                        () ->
                                settings.getValue()
                                        .map(ScheduleSummary::when)
                                        .orElse(Note.neutral("schedule.silent")),
                        settings)
                .note(
                        () ->
                                settings.getValue()
                                        .filter(SnapshotSettings::isScheduled)
                                        .map(known -> known.explain(SnapshotSettings.EXPIRY))
                                        .map(expiry -> new Note(expiry.tone(), expiry.headline()))
                                        .orElse(Note.NONE),
                        settings)
                .add(edit)
                .node();
    }

    private static Note when(SnapshotSettings settings) {
        var meaning = settings.explain(SnapshotSettings.SCHEDULE);
        var sentences = new ArrayList<>(List.of(meaning.headline()));
        if (settings.isScheduled()) {
            sentences.add(Phrase.of("schedule.zone"));
            sentences.add(settings.explain(SnapshotSettings.STOPPED).headline());
        }
        settings.origin(SnapshotSettings.SCHEDULE).ifPresent(sentences::add);
        return new Note(meaning.tone(), new Phrase.Joined("\n", sentences));
    }
}
