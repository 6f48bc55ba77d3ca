package dev.pileus.desktop.networks;

import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javafx.geometry.HPos;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Draws a [NetworkSheet]. Cells wrap instead of being cut; a long table gets a filter, and is
/// drawn a hundred rows at a time.
final class NetworkSheetView {
    private static final int PAGE = 100;
    private static final int FILTER_FROM = 15;

    private final ClusterContext context;
    private final Messages messages;
    private final TextField filter = new TextField();
    private final HBox stages = Widgets.row(0);
    private final VBox body = new VBox(12, new Label("…"));
    private NetworkSheet sheet = new NetworkSheet(List.of(), List.of(), List.of(), List.of());
    private int limit = PAGE;

    NetworkSheetView(ClusterContext context, Messages messages) {
        this.context = context;
        this.messages = messages;
        filter.setId("network-filter");
        filter.setPromptText(messages.text("networks.filter"));
        filter.setAccessibleText(filter.getPromptText());
        filter.textProperty().subscribe((_, _) -> draw());
        Widgets.show(filter, false);
        Widgets.show(stages, false);
    }

    /// Returns the root node, with the link that adds a row if there is one.
    Node open(String id, Optional<NetworkSheet.RowAction> adding) {
        var page = Widgets.styled(new VBox(stages, filter, body), "network-sheet");
        page.setId("network-" + id);
        page.getStylesheets().add(Widgets.styleSheet("/css/network.css"));
        adding.ifPresent(action ->
                page.getChildren()
                        .addFirst(
                                Widgets.row(0, Widgets.gap(), link("network-add-" + id, action))));
        return Widgets.scrolled(page);
    }

    void show(NetworkSheet newest) {
        if (!newest.equals(sheet)) {
            sheet = newest;
            draw();
        }
    }

    private void draw() {
        stages.getChildren()
                .setAll(
                        sheet.stages().stream()
                                .flatMap(stage ->
                                        Stream.of(
                                                Widgets.styled(new Region(), "network-wire"),
                                                stage(stage)))
                                .skip(1)
                                .toList());
        Widgets.show(stages, !sheet.stages().isEmpty());
        var wanted = filter.getText().strip().toLowerCase(Locale.ROOT);
        Widgets.show(filter, sheet.rows().size() >= FILTER_FROM || !wanted.isEmpty());
        var rows =
                sheet.rows().stream()
                        .filter(row ->
                                wanted.isEmpty()
                                        || messages.text(new Phrase.Joined(" ", row.cells()))
                                                .toLowerCase(Locale.ROOT)
                                                .contains(wanted))
                        .toList();
        body.getChildren()
                .setAll(
                        sheet.notes().stream()
                                .map(note -> Widgets.uncut(messages.text(note), "quiet-text"))
                                .toList());
        if (!sheet.rows().isEmpty()) {
            body.getChildren().add(table(rows.stream().limit(limit).toList()));
        }
        if (rows.size() > limit) {
            body.getChildren()
                    .add(
                            Widgets.link(
                                    "network-more",
                                    messages.text(Phrase.more(rows.size() - limit)),
                                    () -> {
                                        limit += PAGE;
                                        draw();
                                    }));
        }
    }

    private Region stage(Remark stage) {
        var box =
                Widgets.styled(
                        new VBox(
                                Widgets.uncut(
                                        messages.text(stage.headline()), "network-stage-title"),
                                Widgets.uncut(messages.text(stage.detail()), "quiet-text")),
                        "network-stage");
        Widgets.stretch(box);
        return box;
    }

    private Node table(List<NetworkSheet.Row> rows) {
        var grid = new GridPane(20, 9);
        int width = sheet.columns().size();
        for (var column : sheet.columns()) {
            grid.addRow(
                    0,
                    Widgets.uncut(
                            messages.text("networks.column." + column).toUpperCase(Locale.ROOT),
                            "network-head"));
            grid.getColumnConstraints()
                    .add(
                            new ColumnConstraints(
                                    0,
                                    Set.of("state", "ingress").contains(column) ? 320 : 200,
                                    Double.MAX_VALUE,
                                    Priority.ALWAYS,
                                    HPos.LEFT,
                                    true));
        }
        int line = 1;
        for (var row : rows) {
            grid.add(Widgets.styled(new Region(), "network-rule"), 0, line++, width + 1, 1);
            for (int column = 0; column < row.cells().size(); column++) {
                var cell = Widgets.uncut(messages.text(row.cells().get(column)));
                grid.add(column == 0 ? Widgets.styled(cell, "mono") : cell, column, line);
            }
            if (row.mark().isPresent()) {
                grid.add(mark(row.mark().get()), width - 1, line);
            }
            grid.add(
                    Widgets.row(
                            0,
                            row.actions().stream()
                                    .map(action ->
                                            link(
                                                    (action.id() + "-" + action.subject().name())
                                                            .replaceAll("\\W", "-"),
                                                    action))
                                    .toArray(Node[]::new)),
                    width,
                    line++);
        }
        return grid;
    }

    private Node mark(Remark mark) {
        var sign =
                switch (mark.tone()) {
                    case OK -> "✓";
                    case CAUTION, DANGER -> "!";
                    case NEUTRAL, ACCENT -> "?";
                };
        var texts = new VBox(Widgets.uncut(messages.text(mark.headline())));
        texts.setAlignment(Pos.CENTER_LEFT);
        var detail = messages.text(mark.detail());
        if (!detail.isEmpty()) {
            texts.getChildren().add(Widgets.uncut(detail, "quiet-text"));
        }
        return Widgets.row(
                10, Widgets.label(sign, "network-mark", mark.tone().styleClass()), texts);
    }

    private Node link(String id, NetworkSheet.RowAction action) {
        return context.guarded(
                Widgets.link(
                        id,
                        messages.text(action.titleKey()),
                        () -> context.shell().actions().run(action.id(), action.subject())),
                action.id(),
                action.subject());
    }
}
