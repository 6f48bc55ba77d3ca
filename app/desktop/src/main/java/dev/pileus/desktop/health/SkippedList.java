package dev.pileus.desktop.health;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;
import org.kordamp.ikonli.materialdesign2.MaterialDesignM;

/// Lists the health checks without findings: those that could not run, with one row per reason,
/// and, in a collapsed section, those that passed or do not apply.
final class SkippedList {
    /// The maximum number of checks named in a row's title; more are listed below it.
    private static final int NAMED = 2;

    private final Messages messages;
    private final HealthRows unchecked;
    private final HealthRows others;
    private Optional<HealthReport> report = Optional.empty();
    private boolean unfolded;

    SkippedList(Messages messages, VBox unchecked, VBox others) {
        this.messages = messages;
        this.unchecked = new HealthRows(unchecked);
        this.others = new HealthRows(others);
    }

    void show(Optional<HealthReport> newest) {
        report = newest;
        draw();
    }

    private void draw() {
        report.ifPresent(known -> {
            if (!known.unchecked().isEmpty()) {
                unchecked.addHeading(messages.text("health.heading.unchecked"));
                addByReason(unchecked, known.unchecked(), MaterialDesignH.HELP_CIRCLE);
            }
            if (!known.passed().isEmpty() || !known.notApplicable().isEmpty()) {
                addOthers(known);
            }
        });
        unchecked.commit();
        others.commit();
    }

    private void addOthers(HealthReport known) {
        var title =
                messages.text("health.heading.passed", known.passed().size())
                        + (known.notApplicable().isEmpty()
                                ? ""
                                : "  ·  "
                                        + messages.text(
                                                "health.heading.notApplicable",
                                                known.notApplicable().size()));
        others.add(title, () -> heading(title));
        if (unfolded) {
            for (var code : known.passed()) {
                others.add(
                        code,
                        () ->
                                HealthRows.row(
                                        Tone.OK,
                                        MaterialDesignC.CHECK_CIRCLE,
                                        "",
                                        List.of(
                                                Widgets.uncut(
                                                        messages.text(
                                                                "health.none",
                                                                messages.text(code.title())),
                                                        "health-advice"))));
            }
            addByReason(others, known.notApplicable(), MaterialDesignM.MINUS_CIRCLE_OUTLINE);
        }
    }

    private Node heading(String title) {
        var label = Widgets.uncut(title, "health-heading");
        Widgets.stretch(label);
        var link = HealthRows.link(foldText(), "health-fold", () -> {});
        link.setOnAction(_ -> {
            unfolded = !unfolded;
            link.setText(foldText());
            draw();
        });
        var line = new HBox(label, link);
        line.setAlignment(Pos.CENTER_LEFT);
        return line;
    }

    private String foldText() {
        return messages.text(unfolded ? "health.collapse" : "health.expand");
    }

    private void addByReason(HealthRows rows, List<HealthReport.Skipped> checks, Ikon icon) {
        var byReason = new LinkedHashMap<String, List<CheckCode>>();
        checks.forEach(one ->
                byReason.computeIfAbsent(messages.text(one.reason()), _ -> new ArrayList<>())
                        .add(one.code()));
        byReason.forEach((reason, codes) ->
                rows.add(List.of(reason, codes), () -> row(reason, codes, icon)));
    }

    private Node row(String reason, List<CheckCode> codes, Ikon icon) {
        var titles =
                codes.stream()
                        .map(code -> messages.text(code.title()))
                        .collect(Collectors.joining(" · "));
        var why = Widgets.uncut(reason, "health-detail");
        return HealthRows.row(
                Tone.NEUTRAL,
                icon,
                "",
                codes.size() > NAMED
                        ? List.of(
                                Widgets.uncut(
                                        messages.text("health.checks", codes.size()),
                                        "health-name"),
                                why,
                                Widgets.uncut(titles, "health-minor"))
                        : List.of(Widgets.uncut(titles, "health-name"), why));
    }
}
