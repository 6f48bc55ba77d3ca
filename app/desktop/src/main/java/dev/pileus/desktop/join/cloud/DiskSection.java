package dev.pileus.desktop.join.cloud;

import static dev.pileus.desktop.join.cloud.CloudNodes.column;
import static dev.pileus.desktop.join.cloud.CloudNodes.id;
import static dev.pileus.desktop.theme.Widgets.label;
import static dev.pileus.desktop.theme.Widgets.row;

import dev.pileus.cloud.DiskChoice;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.join.cloud.CloudChoices;
import dev.pileus.model.join.cloud.DiskUses;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.Locale;
import javafx.beans.property.ObjectProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.VBox;

/// The collapsible form section for one server's disks, loop files and failure domain.
final class DiskSection {
    private static final double PATH = 150;
    private static final double KIND = 280;
    private static final double USE = 390;

    private final String server;
    private final ObjectProperty<CloudChoices> choices;
    private final Messages messages;
    private final Lifetime shown;

    DiskSection(
            String server,
            ObjectProperty<CloudChoices> choices,
            Messages messages,
            Lifetime shown) {
        this.server = server;
        this.choices = choices;
        this.messages = messages;
        this.shown = shown;
    }

    Node draw(boolean unfolded) {
        var section = new Section(id("cloud-disks", server), server, unfolded, this::content);
        shown.follow(
                choices,
                _ ->
                        section.summarize(
                                messages.text(uses().summary()),
                                uses().lacksConsent() ? Tone.DANGER : Tone.NEUTRAL));
        return section;
    }

    private DiskUses uses() {
        return new DiskUses(choices.get(), server);
    }

    private Node content() {
        var disks = new RowBox<>(4, this::disk);
        var files = new RowBox<>(4, this::loopFile);
        var add =
                Widgets.link(
                        id("cloud-loop", server),
                        messages.text("cloud.disks.loop.add"),
                        () -> choices.set(uses().addLoopFile()));
        shown.follow(
                choices,
                now -> {
                    disks.show(uses().rows());
                    files.show(uses().loopFiles());
                    Widgets.show(add, now.spec().ceph().isPresent());
                });
        var title = label(messages.text("cloud.disks.domain"), "field-note");
        var domain =
                CloudNodes.field(
                        id("cloud-domain", server),
                        server + ": " + title.getText(),
                        choices.get().member(server).failureDomain(),
                        text -> choices.set(choices.get().withFailureDomain(server, text)));
        domain.setPromptText("default");
        var content = new VBox(4, disks, files, row(8, title, domain, Widgets.gap(), add));
        content.getStyleClass().add("section-content");
        return content;
    }

    private Node disk(DiskUses.Row disk) {
        var path = disk.disk().path();
        var use = column(USE, disk.offered().isEmpty() ? unusable(disk) : buttons(disk));
        use.setAlignment(Pos.CENTER_RIGHT);
        var lines =
                new VBox(
                        2,
                        row(
                                0,
                                column(PATH, label(path, "mono")),
                                column(KIND, label(messages.text(disk.description()), "cell-text")),
                                use));
        disk.reason()
                .filter(_ -> !disk.offered().isEmpty())
                .ifPresent(reason -> lines.getChildren().add(CloudNodes.note(messages, reason)));
        if (disk.needsConsent()) {
            var erase =
                    CloudNodes.tick(
                            id("cloud-erase", server, path),
                            messages.text("cloud.disks.erase", server, path),
                            disk.wipe(),
                            wipe -> choices.set(uses().wipe(path, wipe)));
            erase.getStyleClass().add("erase");
            lines.getChildren().add(erase);
        }
        return lines;
    }

    private Node unusable(DiskUses.Row disk) {
        var reason = disk.reason().map(Remark::headline).orElse(Phrase.verbatim(""));
        return Widgets.paragraph(
                messages.text(Phrase.of("cloud.disks.unusable", reason)), "field-note");
    }

    private Node buttons(DiskUses.Row disk) {
        var path = disk.disk().path();
        var buttons = row(0);
        buttons.getStyleClass().add("segments");
        for (var use : DiskUses.Use.values()) {
            var button = new ToggleButton(messages.text(use.title()));
            button.setId(id("cloud-use", server, path, use.name().toLowerCase(Locale.ROOT)));
            button.setAccessibleText(String.join(", ", server, path, button.getText()));
            button.getStyleClass()
                    .add(
                            switch (use) {
                                case NONE -> "left-pill";
                                case LOCAL -> "center-pill";
                                case CEPH -> "right-pill";
                            });
            button.setSelected(use == disk.use());
            button.setDisable(!disk.offered().contains(use));
            button.setOnAction(_ -> {
                // Keeps the toggle button selected: a second click must not leave the disk without
                // a chosen use.
                button.setSelected(true);
                choices.set(uses().use(path, use));
            });
            buttons.getChildren().add(button);
        }
        return buttons;
    }

    private Node loopFile(DiskChoice file) {
        var size =
                CloudNodes.select(
                        id("cloud-size", server, file.identity()),
                        file.size(),
                        DiskUses.LOOP_SIZES,
                        messages.quantities()::bytes,
                        bytes ->
                                FxThread.later(
                                        () -> choices.set(uses().resize(file.identity(), bytes))));
        var title = label(messages.text("cloud.disks.loop"), "cell-text");
        title.setLabelFor(size);
        var remove =
                column(
                        USE,
                        Widgets.link(
                                id("cloud-remove", server, file.identity()),
                                messages.text("cloud.disks.loop.remove"),
                                () -> choices.set(uses().remove(file.identity()))));
        remove.setAlignment(Pos.CENTER_RIGHT);
        return row(0, column(PATH, title), column(KIND, size), remove);
    }
}
