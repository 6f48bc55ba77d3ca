package dev.pileus.desktop.health;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.health.Causes;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.FindingGroup;
import dev.pileus.model.health.GroupEvidence;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.Pos;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignB;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignI;

/// Lists the active and the muted health findings. Many findings of one kind are collapsed into one
/// row, which expands page by page.
final class FindingList {
    private static final int PAGE = 25;
    private static final int LINK_WIDTH = 220;

    private static final List<Map.Entry<String, Duration>> MUTES =
            List.of(
                    Map.entry("hour", Duration.ofHours(1)),
                    Map.entry("day", Duration.ofDays(1)),
                    Map.entry("week", Duration.ofDays(7)),
                    Map.entry("month", Duration.ofDays(30)));

    private final HealthView view;
    private final Messages messages;
    private final HealthRows active;
    private final HealthRows muted;

    /// The number of findings shown for each expanded group.
    private final Map<Kind, Integer> unfolded = new HashMap<>();

    private Optional<HealthReport> report = Optional.empty();
    private Optional<Causes> causes = Optional.empty();

    private record Kind(CheckCode code, Severity severity, boolean muted) {}

    /// The cache key of a finding's row: all data that the row shows or acts on, so that it is
    /// rebuilt only when that changes.
    ///
    /// @param findings the subject and magnitude of each finding
    private record Key(Kind kind, List<String> texts, Remedy.Step step, List<String> findings) {}

    FindingList(HealthView view, Messages messages, VBox active, VBox muted) {
        this.view = view;
        this.messages = messages;
        this.active = new HealthRows(active);
        this.muted = new HealthRows(muted);
    }

    void show(Optional<HealthReport> newest) {
        report = newest;
        causes = newest.map(HealthReport::causes);
        draw();
    }

    private void draw() {
        report.ifPresent(known -> {
            known.groups().forEach(group -> add(active, group, Map.of()));
            var ends = new HashMap<Finding, Instant>();
            known.muted().forEach(one -> ends.put(one.finding(), one.until()));
            if (!ends.isEmpty()) {
                muted.addHeading(messages.text("health.heading.muted"));
            }
            FindingGroup.of(known.muted().stream().map(HealthReport.Muted::finding).toList())
                    .forEach(group -> add(muted, group, ends));
        });
        active.commit();
        muted.commit();
    }

    /// Adds the row for a group of health findings and, if it is expanded, a row for each finding.
    ///
    /// @param ends when the mute of each finding ends; empty for findings that are not muted
    private void add(HealthRows rows, FindingGroup group, Map<Finding, Instant> ends) {
        var kind = new Kind(group.first().code(), group.first().severity(), !ends.isEmpty());
        var advice = group.first().remedy().advice();
        // Shows the advice once, on the group's row, if all its findings have the same.
        boolean common =
                group.findings().stream().allMatch(one -> one.remedy().advice().equals(advice));
        addRow(rows, kind, group, note(group, ends, common), false);
        int shown = group.isSingle() ? 0 : unfolded.getOrDefault(kind, 0);
        group.findings().stream()
                .limit(shown)
                .map(one -> new FindingGroup(List.of(one)))
                .forEach(one -> addRow(rows, kind, one, note(one, ends, !common), true));
        int left = group.findings().size() - shown;
        if (shown > 0 && left > 0) {
            var text = messages.text("health.more", Math.min(PAGE, left), left);
            rows.add(
                    List.of(kind, text),
                    () -> {
                        var more =
                                new HBox(
                                        HealthRows.link(
                                                text,
                                                "health-page-on",
                                                () ->
                                                        unfold(
                                                                kind,
                                                                unfolded.getOrDefault(kind, 0)
                                                                        + PAGE)));
                        more.getStyleClass().add("health-more");
                        return more;
                    });
        }
    }

    private void addRow(
            HealthRows rows, Kind kind, FindingGroup group, Phrase note, boolean nested) {
        var remedy = group.first().remedy();
        var evidence =
                report.map(known -> GroupEvidence.of(group, known, causes.orElseThrow()))
                        .orElseGet(group::evidence);
        var texts = Stream.of(group.headline(), evidence, note).map(messages::text).toList();
        var subjects =
                group.findings().stream()
                        .map(one -> one.subject() + " " + one.magnitude())
                        .toList();
        rows.add(
                new Key(kind, texts, remedy.step(), subjects),
                () -> {
                    var row = row(kind, group, texts);
                    if (nested) {
                        row.getStyleClass().add("nested");
                    }
                    return row;
                });
    }

    /// Returns the last line of a finding's row: when its mute ends or, if it is not muted and
    /// `advises` is true, the remedy.
    private static Phrase note(FindingGroup group, Map<Finding, Instant> ends, boolean advises) {
        if (ends.isEmpty()) {
            return advises ? group.first().remedy().advice() : Phrase.verbatim("");
        }
        return Phrase.of(
                "health.muted.until",
                Collections.min(group.findings().stream().map(ends::get).toList()));
    }

    private HBox row(Kind kind, FindingGroup group, List<String> texts) {
        var lines = new ArrayList<Label>();
        lines.add(Widgets.uncut(texts.get(0), "health-name"));
        lines.add(Widgets.uncut(texts.get(1), "health-detail"));
        if (!texts.get(2).isEmpty()) {
            lines.add(Widgets.uncut(texts.get(2), "health-advice"));
        }
        var links =
                new ArrayList<>(
                        group.isSingle()
                                ? view.links(group.first(), messages)
                                : List.of(foldLink(kind)));
        links.add(muteLink(kind, group, texts.get(0)));
        for (var link : links) {
            link.setMaxWidth(LINK_WIDTH);
            link.setAlignment(Pos.CENTER_RIGHT);
        }
        var row =
                HealthRows.row(
                        kind.muted() ? Tone.NEUTRAL : kind.severity().tone(),
                        kind.muted() ? MaterialDesignB.BELL_OFF_OUTLINE : icon(kind.severity()),
                        messages.text(kind.severity().title()),
                        lines,
                        links.toArray(Node[]::new));
        row.getStyleClass().add("finding-" + kind.code());
        return row;
    }

    private static Ikon icon(Severity severity) {
        return switch (severity) {
            case ERROR -> MaterialDesignC.CLOSE_CIRCLE;
            case WARNING -> MaterialDesignA.ALERT_CIRCLE;
            case NOTE -> MaterialDesignI.INFORMATION;
        };
    }

    private Button foldLink(Kind kind) {
        var link = HealthRows.link(foldText(kind), "health-fold", () -> {});
        link.setOnAction(_ -> {
            unfold(kind, unfolded.getOrDefault(kind, 0) == 0 ? PAGE : 0);
            link.setText(foldText(kind));
        });
        return link;
    }

    private String foldText(Kind kind) {
        return messages.text(
                unfolded.getOrDefault(kind, 0) == 0 ? "health.expand" : "health.collapse");
    }

    private void unfold(Kind kind, int count) {
        unfolded.put(kind, count);
        draw();
    }

    private Button muteLink(Kind kind, FindingGroup group, String headline) {
        Button link;
        if (kind.muted()) {
            link =
                    HealthRows.link(
                            messages.text("health.unmute"),
                            "health-unmute",
                            () -> view.commands().unmute(group.findings()));
        } else {
            link =
                    HealthRows.link(
                            messages.text(group.isSingle() ? "health.mute" : "health.mute.all"),
                            "health-mute",
                            () -> {});
            link.setAccessibleText(messages.text("health.mute.of", headline));
            link.setOnAction(_ -> durations(group).show(link, Side.BOTTOM, 0, 4));
        }
        link.getStyleClass().add("minor");
        return link;
    }

    /// Adds a group's effects, which would otherwise take the place of their muted causes.
    private List<Finding> withEffects(FindingGroup group) {
        return group.findings().stream()
                .flatMap(cause ->
                        Stream.concat(
                                Stream.of(cause), causes.orElseThrow().effectsOf(cause).stream()))
                .toList();
    }

    private ContextMenu durations(FindingGroup group) {
        var menu = new ContextMenu();
        for (var choice : MUTES) {
            var item = new MenuItem(messages.text("health.mute." + choice.getKey()));
            item.setId("mute-" + choice.getKey());
            item.setOnAction(_ -> view.commands().mute(withEffects(group), choice.getValue()));
            menu.getItems().add(item);
        }
        return menu;
    }
}
