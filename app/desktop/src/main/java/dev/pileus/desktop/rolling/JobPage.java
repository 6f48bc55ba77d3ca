package dev.pileus.desktop.rolling;

import dev.pileus.api.MemberRole;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.LineCell;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.status.DatabaseClients;
import dev.pileus.model.forecast.status.InstanceTexts;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.rolling.report.RunWords;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/// Draws the wizard's first page: the job and its pace, and beside it the members.
record JobPage(JobInputs inputs, Messages messages, Lifetime lifetime) {
    private static final double ROW = 30;
    private static final int MOST_ROWS = 6;
    private static final int MOST_SILENT = 2;

    /// The minimum page height in pixels. The side panel with the member list and the pace options
    /// needs it, and is never taller than the page.
    private static final double HEIGHT = 400;

    Node job(ClusterImage image) {
        var options =
                Stream.of(Job.REBOOT, Job.UPDATE, Job.UPDATE_AND_REBOOT, Job.COMMAND)
                        .map(job ->
                                new Form.Option<>(
                                        job,
                                        "rolling-job-" + RunWords.word(job),
                                        Phrase.of("rolling.job." + RunWords.word(job)),
                                        Phrase.of("rolling.hint." + RunWords.word(job))))
                        .toList();
        var evacuate =
                form().tick("rolling-evacuate", Phrase.of("rolling.evacuate"), inputs.evacuate);
        var mode =
                form().section(Phrase.of("rolling.mode"))
                        .add(
                                RollingNodes.select(
                                        "rolling-mode",
                                        inputs.mode,
                                        EvacuationForecast.modesOf(image),
                                        one ->
                                                messages.text(
                                                        "plan.mode." + InstanceTexts.word(one)),
                                        lifetime));
        var settle =
                form().section(Phrase.of("rolling.settle"))
                        .text("rolling-settle", inputs.settleSeconds, RunWords.NOTHING);
        var reboot =
                form().section(Phrase.of("rolling.rebootLimit"))
                        .text("rolling-reboot-limit", inputs.rebootMinutes, RunWords.NOTHING);
        var page =
                form().options(inputs.kind, options)
                        .add(when(_ -> inputs.kind.get() == Job.COMMAND, evacuate.node()))
                        .add(
                                when(
                                        job -> !job.turnSteps().isEmpty(),
                                        new HBox(
                                                16,
                                                when(Job::evacuates, mode.node()),
                                                settle.node(),
                                                when(Job::reboots, reboot.node()))))
                        .note(
                                () ->
                                        new Note(
                                                Tone.DANGER,
                                                inputs.limits().isPresent()
                                                        ? RunWords.NOTHING
                                                        : Phrase.of("rolling.limits.wrong")),
                                inputs.kind,
                                inputs.settleSeconds,
                                inputs.rebootMinutes);
        var content = new VBox(page.node());
        content.setMinHeight(HEIGHT);
        return RollingNodes.styled(content);
    }

    Node members() {
        var list = new ListView<MemberImage>();
        list.setId("rolling-choice");
        list.setAccessibleText(messages.text("rolling.stage.members"));
        list.getStyleClass().addAll("run-list", "boxed");
        list.getItems().setAll(inputs.members);
        list.setFixedCellSize(ROW);
        list.setPrefHeight(Math.min(MOST_ROWS, inputs.members.size()) * ROW + 12);
        list.setCellFactory(_ -> new Line());
        list.setOnKeyPressed(key -> {
            if (key.getCode() == KeyCode.SPACE && !inputs.job().updates()) {
                Optional.ofNullable(list.getFocusModel().getFocusedItem()).ifPresent(this::toggle);
            }
        });
        var count = Widgets.label("", "field-title");
        var all =
                Widgets.link(
                        "rolling-all",
                        messages.text("rolling.all"),
                        () -> inputs.ticked.set(Set.copyOf(inputs.names())));
        var none =
                Widgets.link(
                        "rolling-none",
                        messages.text("rolling.none"),
                        () -> inputs.ticked.set(Set.of()));
        Runnable update =
                () -> {
                    count.setText(
                            messages.text(
                                    "rolling.chosen",
                                    inputs.chosen().size(),
                                    inputs.members.size()));
                    Stream.of(all, none).forEach(node -> node.setDisable(inputs.job().updates()));
                };
        lifetime.follow(inputs.ticked, _ -> update.run());
        lifetime.follow(inputs.kind, _ -> update.run());
        var everyone = Widgets.paragraph(messages.text("rolling.needsAll"), "field-note");
        var pace =
                form().tick("rolling-by-domain", Phrase.of("rolling.byDomain"), inputs.byDomain)
                        .note(Phrase.of("rolling.byDomain.note"))
                        .tick("rolling-ask-each", Phrase.of("rolling.ask"), inputs.ask);
        return RollingNodes.styled(
                new VBox(
                        10,
                        Widgets.row(0, count, Widgets.gap(), all, none),
                        list,
                        silence(),
                        when(Job::updates, everyone),
                        when(job -> !job.turnSteps().isEmpty(), pace.node())));
    }

    /// Says which members do not answer, and since when.
    private Node silence() {
        var silent =
                inputs.members.stream().flatMap(member -> States.silence(member).stream()).toList();
        var shown = new ArrayList<>(silent.stream().limit(MOST_SILENT).toList());
        if (silent.size() > MOST_SILENT) {
            shown.add(Phrase.more(silent.size() - MOST_SILENT));
        }
        var note = form().note(() -> new Note(Tone.DANGER, new Phrase.Joined(" ", shown))).node();
        Widgets.show(note, !silent.isEmpty());
        return note;
    }

    private void toggle(MemberImage member) {
        var names = new HashSet<>(inputs.ticked.get());
        if (!names.remove(member.name())) {
            names.add(member.name());
        }
        inputs.ticked.set(names);
    }

    /// Makes a node visible only while the selected job matches `wanted`.
    private Node when(Predicate<Job> wanted, Node node) {
        Runnable update = () -> Widgets.show(node, wanted.test(inputs.job()));
        lifetime.follow(inputs.kind, _ -> update.run());
        lifetime.follow(inputs.evacuate, _ -> update.run());
        return node;
    }

    private Form form() {
        return new Form(messages, lifetime);
    }

    private final class Line extends LineCell<MemberImage> {
        private final CheckBox box = new CheckBox();
        private final Label facts = Widgets.label("", "faint");
        private final HBox line = Widgets.row(8, box, Widgets.gap(), facts);

        Line() {
            box.setMnemonicParsing(false);
            box.setMinWidth(USE_PREF_SIZE);
            box.setFocusTraversable(false);
            box.setOnAction(_ -> toggle(getItem()));
            lifetime.follow(inputs.ticked, _ -> showTick());
            lifetime.follow(inputs.kind, _ -> showTick());
        }

        @Override
        protected Node draw(MemberImage member) {
            box.setId("rolling-member-" + member.name());
            box.setText(member.name());
            showFacts(member);
            showTick();
            return line;
        }

        /// Shows the member's role and failure domain, or its status if it is not in service.
        private void showFacts(MemberImage member) {
            var tone = States.tone(member);
            var role =
                    DatabaseClients.includes(member.member())
                            ? MemberRole.DATABASE_CLIENT
                            : messages.text(RunWords.role(MemberRun.Role.of(member.member())));
            facts.setText(
                    role
                            + " · "
                            + (tone == Tone.OK
                                    ? member.member().failureDomain()
                                    : messages.text(States.name(member))));
        }

        private void showTick() {
            var member = getItem();
            box.setDisable(inputs.job().updates());
            if (member != null) {
                box.setSelected(
                        inputs.job().updates() || inputs.ticked.get().contains(member.name()));
                setAccessibleText(
                        messages.text(
                                box.isSelected()
                                        ? "rolling.member.chosen"
                                        : "rolling.member.omitted",
                                member.name()));
            }
        }
    }
}
