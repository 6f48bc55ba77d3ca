package dev.pileus.desktop.rolling;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostAccess.Way;
import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.rolling.plan.HostScript;
import dev.pileus.model.rolling.report.RunWords;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// Draws the form that sets how the members' hosts are reached (SSH, local or manual) and which
/// commands run on them.
record HostsPage(HostInputs inputs, Messages messages, Lifetime lifetime) {

    Node form(Job job, ClusterImage image) {
        return RollingNodes.styled(
                ways(Phrase.of("rolling.here.note"), Phrase.of("rolling.byHand.note"))
                        .add(commands(job, image))
                        .node());
    }

    /// Returns the choice of how hosts are reached, with these explanations.
    Form ways(Phrase here, Phrase byHand) {
        var ssh =
                form().section(Phrase.of("rolling.destination"))
                        .code(
                                "rolling-destination",
                                inputs.destination,
                                Phrase.verbatim(HostAccess.USUAL_DESTINATION))
                        .note(Phrase.of("repair.host.note"));
        return form().choice(
                        inputs.way,
                        List.of(
                                way(Way.SSH, ssh),
                                way(Way.THIS_COMPUTER, form().explanation(here)),
                                way(Way.BY_HAND, form().explanation(byHand))));
    }

    private Node commands(Job job, ClusterImage image) {
        var head =
                Widgets.row(
                        0,
                        Widgets.label(messages.text("rolling.commands"), "field-title"),
                        Widgets.gap());
        for (var preset : HostCommands.presets(image.server().product())) {
            head.getChildren()
                    .add(
                            Widgets.link(
                                    "rolling-preset-" + preset.name(),
                                    messages.text("rolling.preset", preset.name()),
                                    () -> inputs.fill(preset.commands())));
        }
        var grid = new GridPane(12, 6);
        for (var step : HostScript.steps(job)) {
            if (step == Step.REBOOT && job.updates()) {
                add(grid, "upgrade", Phrase.of("rolling.upgrade"), inputs.otherPackages)
                        .setPromptText(messages.text("rolling.command.optional"));
            }
            var field = add(grid, RunWords.word(step), RunWords.step(step), inputs.template(step));
            boolean optional = step == Step.BACKUP || step == Step.DOWNLOAD;
            field.setPromptText(
                    messages.text(
                            optional ? "rolling.command.optional" : "rolling.command.needed"));
        }
        if (job.reboots()) {
            add(grid, "boot-id", Phrase.of("rolling.bootId"), inputs.bootId);
        }
        add(grid, "directory", Phrase.of("rolling.directory"), inputs.stateDirectory);
        var note = messages.text("rolling.commands.note", "{member}", "{address}");
        return new VBox(6, head, grid, Widgets.paragraph(note, "field-note"));
    }

    private TextField add(GridPane grid, String id, Phrase title, StringProperty value) {
        var field = new TextField();
        field.setId("rolling-command-" + id);
        field.getStyleClass().add("mono");
        lifetime.bind(field.textProperty(), value);
        GridPane.setHgrow(field, Priority.ALWAYS);
        var label = new Label(messages.text(title));
        label.setMinWidth(Label.USE_PREF_SIZE);
        label.setLabelFor(field);
        grid.addRow(grid.getRowCount(), label, field);
        return field;
    }

    private static Form.Choice<Way> way(Way way, Form content) {
        var word = RunWords.word(way);
        return new Form.Choice<>(
                way, "rolling-way-" + word, Phrase.of("rolling.way." + word), content);
    }

    private Form form() {
        return new Form(messages, lifetime);
    }
}
