package dev.pileus.desktop.repair.outage;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.cluster.ClusterStatus;
import dev.pileus.desktop.repair.outage.DiagnosisSession.State;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.ShellWindow;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.model.repair.causes.OutageFinding;
import dev.pileus.model.repair.diagnosis.MemberDiagnosis;
import dev.pileus.model.repair.evidence.DaemonLog;
import dev.pileus.model.repair.evidence.HostReading;
import dev.pileus.model.repair.wayout.WayOut;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Shows the causes of one member's outage, or an overview of all members, and then the ways out.
///
/// @param member empty for the overview
record DiagnosisDialog(Shell shell, DiagnosisSession session, String member, Commands commands)
        implements Content {
    private static final double WIDTH = 840;
    private static final double HEIGHT = 620;
    private static final int LOG_LINES = 20;
    private static final int MOST_MEMBERS = 20;

    /// What the dialog's buttons lead to.
    interface Commands {
        /// Shows the plan of a way out.
        void take(WayOut way);

        /// Turns to a member's causes.
        void explain(String member);

        /// Runs an action that has a dialog of its own, and returns here when that closes.
        void visit(String action);
    }

    @Override
    public Node open(Messages messages, Lifetime lifetime) {
        var form = new Form(messages, lifetime);
        if (member.isEmpty()) {
            add(form, "summary", State::summary, DiagnosisDialog::remark);
            add(form, "members", DiagnosisDialog::troubled, this::members);
        } else {
            add(
                    form,
                    "state",
                    this::withoutCause,
                    (part, remark) -> remark.ifPresent(said -> remark(part, said)));
            add(form, "causes", this::causesIn, DiagnosisDialog::causes);
            addLog(form, lifetime);
        }
        add(form, "ways", State::ways, this::ways);
        add(form, "first", this::firstResort, DiagnosisDialog::nextStep);
        add(form, "last-resort", State::offersRepair, this::lastResort);
        var title =
                Widgets.uncut(
                        messages.text(
                                member.isEmpty() ? "outage.title" : "outage.title.member", member),
                        "dialog-title");
        var asked = Widgets.uncut("", "quiet-text");
        Runnable tell = () -> asked.setText(messages.text(progress(session.state().getValue())));
        lifetime.follow(session.state(), _ -> tell.run());
        lifetime.follow(shell.waits(), tell);
        var close =
                Widgets.button(
                        "diagnosis-close", messages.text("wizard.close"), shell::closeDialog);
        close.setCancelButton(true);
        var card =
                Widgets.dialog(
                        new VBox(
                                16,
                                new VBox(4, title, asked),
                                ShellWindow.DialogScroll.around(new VBox(form.node()))),
                        WIDTH,
                        Widgets.button(
                                "diagnosis-hosts",
                                messages.text("services.hosts"),
                                () -> commands.visit("services.hosts")),
                        Widgets.button(
                                "diagnosis-report",
                                messages.text("report.action"),
                                () -> commands.visit("cluster.report")),
                        Widgets.button(
                                "diagnosis-again", messages.text("outage.again"), session::ask),
                        close);
        card.setId("diagnosis");
        card.setPrefHeight(HEIGHT);
        // The first button would else take the focus, and may be the repair of the database.
        FxThread.later(close::requestFocus);
        return card;
    }

    /// Adds a part that is drawn again only when its value changes, so that it keeps the focus.
    private <T> void add(Form form, String id, Function<State, T> part, BiConsumer<Form, T> draw) {
        ObservableValue<T> value = session.state().map(part);
        form.changing(
                "diagnosis-" + id,
                () -> {
                    var content = form.part();
                    draw.accept(content, value.getValue());
                    return content.node().getChildrenUnmodifiable().isEmpty()
                            ? Optional.empty()
                            : Optional.of(content.node());
                },
                value);
    }

    /// Repeats what the window waits for, since the dialog dims the top bar.
    private Phrase progress(State now) {
        if (!shell.waits().isEmpty()) {
            return shell.waits().getLast();
        }
        if (now.asking()) {
            return Phrase.of("diagnosis.summary.asking");
        }
        return now.diagnosis()
                .map(known ->
                        Phrase.of(
                                "outage.asked",
                                known.evidence().at(),
                                known.evidence().roster().origin()))
                .orElse(Phrase.verbatim(""));
    }

    private Optional<MemberDiagnosis> diagnosed(State now) {
        return now.diagnosis().flatMap(known -> known.member(member));
    }

    private Optional<Remark> withoutCause(State now) {
        var found = diagnosed(now);
        return found.isEmpty()
                ? Optional.of(now.summary())
                : found.filter(asked -> asked.findings().isEmpty()).map(MemberDiagnosis::remark);
    }

    private static void remark(Form form, Remark remark) {
        form.verdict(remark.tone(), remark.headline(), remark.detail());
    }

    /// Returns the members that are not fine, in the order in which to attend to them.
    private static List<Map.Entry<String, Remark>> troubled(State now) {
        return now.diagnosis().stream()
                .flatMap(known -> Stream.concat(known.faulty().stream(), known.members().stream()))
                .filter(asked -> !asked.isFine())
                .distinct()
                .map(asked -> Map.entry(asked.name(), asked.remark()))
                .toList();
    }

    private void members(Form form, List<Map.Entry<String, Remark>> members) {
        var messages = form.messages();
        for (var entry : members.stream().limit(MOST_MEMBERS).toList()) {
            var name = entry.getKey();
            form.add(
                    Widgets.row(
                            8,
                            Widgets.dot(entry.getValue().tone()),
                            Widgets.label(name, "verdict-title"),
                            Widgets.uncut(messages.text(entry.getValue().headline())),
                            Widgets.gap(),
                            Widgets.link(
                                    "diagnosis-of-" + name,
                                    messages.text("outage.details"),
                                    () -> commands.explain(name))));
        }
        if (members.size() > MOST_MEMBERS) {
            form.explanation(Phrase.more(members.size() - MOST_MEMBERS));
        }
    }

    /// A member's findings.
    ///
    /// @param hasButton whether a way out does the work, so that their commands are folded
    private record Causes(List<OutageFinding> findings, boolean hasButton) {}

    private Causes causesIn(State now) {
        return new Causes(
                diagnosed(now).map(MemberDiagnosis::findings).orElse(List.of()),
                now.ways().stream()
                        .anyMatch(way -> way.recommended() && way.members().contains(member)));
    }

    private static void causes(Form form, Causes causes) {
        for (var finding : causes.findings()) {
            form.verdict(
                            finding.tone(),
                            finding.headline(),
                            new Phrase.Joined("\n", finding.evidence()))
                    .section(Phrase.of("outage.next"))
                    .add(Widgets.paragraph(form.messages().text(finding.next())));
            if (!finding.command().isEmpty()) {
                var command = form.part().command(finding.command()).node();
                command.setId("diagnosis-command");
                form.block(
                        causes.hasButton()
                                ? folded(command, "outage.commands.", form.messages())
                                : command);
            }
        }
    }

    /// Hides a node behind a link, whose texts are `show` and `hide` below a prefix of keys.
    private static Node folded(Node node, String prefix, Messages messages) {
        Widgets.show(node, false);
        var toggle =
                Widgets.link(
                        node.getId() + "-toggle", "", () -> Widgets.show(node, !node.isVisible()));
        toggle.textProperty()
                .bind(
                        node.visibleProperty()
                                .map(open -> messages.text(prefix + (open ? "hide" : "show"))));
        return new VBox(6, toggle, node);
    }

    private void addLog(Form form, Lifetime lifetime) {
        var messages = form.messages();
        var lines = Widgets.styled(new VBox(4), "command-box");
        lines.setId("diagnosis-log");
        var part = folded(lines, "outage.log.", messages);
        form.block(part);
        var found = session.state().map(this::diagnosed);
        lifetime.follow(
                found.map(now -> now.filter(MemberDiagnosis::needsLog).isPresent()),
                unknown -> Widgets.show(lines, unknown));
        lifetime.follow(
                found.map(now -> now.map(asked -> asked.log(LOG_LINES)).orElse(List.of())),
                entries -> {
                    Widgets.show(part, !entries.isEmpty());
                    lines.getChildren().setAll(log(entries, messages));
                });
    }

    private static List<Node> log(List<DaemonLog.Entry> entries, Messages messages) {
        var lines = new ArrayList<Node>();
        var heading = "";
        for (var entry : entries) {
            var start = entry.current() ? "outage.log.current" : "outage.log.earlier";
            if (!start.equals(heading)) {
                heading = start;
                lines.add(Widgets.uncut(messages.text(heading), "field-title"));
            }
            var time = entry.at().map(at -> messages.moments().at(at) + "  ").orElse("");
            var line = Widgets.paragraph(time + entry.text(), "mono");
            lines.add(entry.current() ? line : Widgets.styled(line, "quiet-text"));
        }
        return lines;
    }

    private void ways(Form form, List<WayOut> ways) {
        var messages = form.messages();
        if (!ways.isEmpty()) {
            form.section(Phrase.of("outage.ways"));
        }
        for (var way : ways) {
            var button =
                    Widgets.button(
                            "diagnosis-way-" + ways.indexOf(way),
                            messages.text(way.title()),
                            () -> commands.take(way));
            if (way.recommended() && way.equals(ways.getFirst())) {
                button.getStyleClass().add("accent");
            }
            form.add(row(messages.text(way.hint()), button));
        }
    }

    /// Returns what to try before the repair, if no faulty host could be asked.
    private List<Phrase> firstResort(State now) {
        var faulty =
                now.diagnosis().stream()
                        .flatMap(known -> known.faulty().stream())
                        .map(MemberDiagnosis::reading)
                        .toList();
        if (!member.isEmpty()
                || !now.offersRepair()
                || !now.ways().isEmpty()
                || faulty.stream().anyMatch(asked -> asked.state().isPresent())) {
            return List.of();
        }
        return faulty.stream().allMatch(asked -> asked.host().equals(HostReading.NO_ACCESS))
                ? List.of(Phrase.of("outage.first"), Phrase.of("outage.first.access"))
                : List.of(Phrase.of("outage.first"));
    }

    private static void nextStep(Form form, List<Phrase> sentences) {
        if (!sentences.isEmpty()) {
            form.section(Phrase.of("outage.next"))
                    .add(
                            Widgets.paragraph(
                                    form.messages().text(new Phrase.Joined(" ", sentences))));
        }
    }

    private void lastResort(Form form, boolean offered) {
        if (!offered) {
            return;
        }
        var messages = form.messages();
        form.add(
                row(
                        messages.text("outage.repair.hint"),
                        Widgets.button(
                                "diagnosis-repair",
                                messages.text("repair.do"),
                                () -> shell.actions().run(ClusterStatus.REPAIR))));
    }

    private static Node row(String hint, Button button) {
        var text = Widgets.uncut(hint);
        Widgets.stretch(text);
        button.setMinWidth(Region.USE_PREF_SIZE);
        return Widgets.row(16, text, button);
    }
}
