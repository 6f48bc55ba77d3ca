package dev.pileus.desktop.join;

import dev.pileus.desktop.change.BriefingPane;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.join.MembershipPlan;
import dev.pileus.model.join.MembershipRequest;
import dev.pileus.model.join.check.JoinCheck;
import dev.pileus.model.join.data.DataReturn;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Draws the checks of a join or replacement, and where the data comes back from.
///
/// @param editHostAccess opens "Hosts and services", for an advice that names that dialog
record MembershipTables(Messages messages, Runnable editHostAccess) {
    /// The most items that get a row, the worst first. The plan lists all.
    private static final int MOST_ITEMS = 100;

    Node checks(MembershipPlan plan, Runnable checkAgain) {
        var flawed = new VBox();
        var fine = new VBox();
        var topics = new HashSet<Phrase>();
        // The worst checks come first, so a topic with a finding is not also listed as passed.
        for (var check : plan.checks()) {
            boolean first = topics.add(check.topic().title());
            if (check.level() != JoinCheck.Level.FINE) {
                flawed.getChildren().add(row(check));
            } else if (first) {
                fine.getChildren().add(row(check));
            }
        }
        var head = head("", plan.request().target().name(), messages.text("join.check.cluster"));
        boolean anyFlawed = !flawed.getChildren().isEmpty();
        Widgets.show(fine, false);
        fine.visibleProperty().subscribe(open -> Widgets.show(head, open || anyFlawed));
        var page = page("join-checks", verdict(plan), head, flawed);
        plan.passed().ifPresent(passed -> page.getChildren().addAll(folding(passed, fine), fine));
        if (plan.obstacles().isEmpty()) {
            var again =
                    Widgets.link("join-check-again", messages.text("join.next.again"), checkAgain);
            page.getChildren().add(Widgets.styled(new HBox(again), "join-links", "join-foot"));
        }
        return page;
    }

    private static Remark verdict(MembershipPlan plan) {
        var name = plan.request().target().name();
        if (!plan.obstacles().isEmpty()) {
            return Remark.danger(
                    plan.request() instanceof MembershipRequest.Replace
                            ? "join.check.notReplaced"
                            : "join.check.refused",
                    name);
        }
        if (plan.review().isEmpty()) {
            return Remark.caution("join.check.joined", name);
        }
        return plan.checks().stream().allMatch(check -> check.level() == JoinCheck.Level.FINE)
                ? new Remark(Tone.OK, Phrase.of("join.check.fine"))
                : Remark.caution("join.check.warned");
    }

    private Node folding(Remark passed, VBox rows) {
        var text = Widgets.uncut(messages.text(passed.headline()));
        Widgets.stretch(text);
        var unfold =
                Widgets.link(
                        "join-passed",
                        messages.text("join.check.count", rows.getChildren().size()),
                        () -> Widgets.show(rows, !rows.isVisible()));
        unfold.setMinWidth(Region.USE_PREF_SIZE);
        return Widgets.styled(new HBox(10, BriefingPane.mark(Tone.OK), text, unfold), "join-row");
    }

    Node data(MembershipPlan plan) {
        var data = plan.data();
        var head =
                head(
                        messages.text("join.name"),
                        messages.text("join.data.source"),
                        messages.text("join.data.loss"));
        Widgets.show(head, !data.isEmpty());
        var page = page("join-data", DataReturn.summary(data), head);
        data.stream().limit(MOST_ITEMS).map(this::row).forEach(page.getChildren()::add);
        if (data.size() > MOST_ITEMS) {
            page.getChildren()
                    .add(foot(Remark.neutral("join.data.more", data.size() - MOST_ITEMS)));
        }
        var disks =
                plan.erased().isEmpty()
                        ? Remark.neutral("join.data.noDisk")
                        : Remark.danger("join.data.erased", String.join(", ", plan.erased()));
        page.getChildren().addAll(foot(Remark.neutral("join.data.inherits")), foot(disks));
        return page;
    }

    private Node row(JoinCheck check) {
        var topic = check.topic();
        var tone = check.level().tone();
        var row = row(tone, messages.text(topic.title()));
        int line = 0;
        if (!topic.server().isEmpty() || !topic.cluster().isEmpty()) {
            row.addRow(line++, Widgets.uncut(topic.server()), Widgets.uncut(topic.cluster()));
        }
        for (var sentence :
                List.of(toned(check.finding(), tone), toned(check.advice(), Tone.NEUTRAL))) {
            if (!sentence.getText().isEmpty()) {
                row.add(sentence, 1, line++, 2, 1);
            }
        }
        if (messages.text(check.advice()).contains(messages.text("services.form.title"))) {
            row.add(
                    Widgets.link("join-hosts", messages.text("services.hosts"), editHostAccess),
                    1,
                    line,
                    2,
                    1);
        }
        return row;
    }

    private Node row(DataReturn data) {
        var row = row(data.tone(), data.item().title());
        row.addRow(0, Widgets.uncut(messages.text(data.source())), toned(data.loss(), data.tone()));
        return row;
    }

    private static GridPane row(Tone tone, String title) {
        return columns(new HBox(10, BriefingPane.mark(tone), Widgets.uncut(title, "headline")));
    }

    private static Node head(String... titles) {
        return columns(
                Stream.of(titles)
                        .map(title -> Widgets.uncut(title, "field-title"))
                        .toArray(Node[]::new));
    }

    private static GridPane columns(Node... cells) {
        var row = Widgets.divided(new GridPane(12, 2), List.of(26, 44, 30));
        row.addRow(0, cells);
        return Widgets.styled(row, "join-row");
    }

    private VBox page(String id, Remark verdict, Node... parts) {
        var page =
                new VBox(
                        Widgets.uncut(
                                messages.text(verdict.headline()),
                                "join-verdict",
                                verdict.tone().styleClass()));
        page.setId(id);
        page.getChildren().addAll(parts);
        return page;
    }

    private Node foot(Remark remark) {
        return Widgets.styled(toned(remark.headline(), remark.tone()), "join-foot");
    }

    private Label toned(Phrase text, Tone tone) {
        return Widgets.uncut(messages.text(text), "join-text", tone.styleClass());
    }
}
