package dev.pileus.desktop.views;

import dev.pileus.api.MemberState.Usage;
import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.NaturalOrder;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.collections.transformation.SortedList;
import javafx.scene.Node;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// Members × storage pools: how large and how full each pool is on each member.
final class PoolUsageGrid {
    private static final double ROW_HEIGHT = 34;
    private static final double MEMBER_WIDTH = 140;
    private static final double POOL_WIDTH = 240;
    private static final double BAR_WIDTH = 60;

    /// The used fraction at or above which a pool is shown as nearly full.
    private static final double NEARLY_FULL = 0.9;

    private final Actions.Selection selection;
    private final Messages messages;
    private final ObservableList<Row> rows = FXCollections.observableArrayList();
    private final TableView<Row> table = new TableView<>();
    private final VBox node;
    private List<String> pools = List.of();

    /// A table row: one member and the usage of each storage pool on it.
    ///
    /// @param usages by pool name; lacks pools for which the member reports no usage
    /// @param unavailable the pools that the member cannot use
    private record Row(
            String member, Tone tone, Map<String, Usage> usages, Set<String> unavailable) {
        static Row of(MemberImage member, List<String> pools, Availability.Lookup availability) {
            var usages = new HashMap<String, Usage>();
            var unavailable = new HashSet<String>();
            for (var pool : pools) {
                availability.usage(member, pool).ifPresent(usage -> usages.put(pool, usage));
                if (availability.ofPool(member.name(), pool) == Availability.State.UNAVAILABLE) {
                    unavailable.add(pool);
                }
            }
            return new Row(
                    member.name(),
                    unavailable.isEmpty() ? States.tone(member) : Tone.DANGER,
                    usages,
                    unavailable);
        }

        Optional<Usage> usage(String pool) {
            return Optional.ofNullable(usages.get(pool));
        }

        double share(String pool) {
            return usage(pool).map(usage -> (double) usage.used() / usage.total()).orElse(-1.0);
        }
    }

    PoolUsageGrid(Shell shell, ShownCluster cluster, Messages messages, Lifetime shown) {
        this.selection = shell.selection();
        this.messages = messages;
        var sorted = new SortedList<>(rows);
        sorted.comparatorProperty().bind(table.comparatorProperty());
        table.setItems(sorted);
        table.setId("pool-usage");
        table.setFixedCellSize(ROW_HEIGHT);
        table.getStyleClass().add("entity-table");
        table.getColumns().add(memberColumn());
        table.setSkin(new ScrollingSkin<>(table));
        var title = Widgets.label(messages.text("views.storage.usage"), "field-title");
        title.setLabelFor(table);
        node = new VBox(6, title, table);
        VBox.setVgrow(table, Priority.ALWAYS);
        VBox.setVgrow(node, Priority.ALWAYS);
        shown.follow(cluster.image(), this::show);
        shown.follow(node.sceneProperty(), _ -> show(cluster.image().get()));
    }

    Node node() {
        return node;
    }

    private void show(ClusterImage image) {
        if (node.getScene() == null) {
            return;
        }
        var names = image.definitions().poolNames();
        if (!names.equals(pools)) {
            pools = names;
            table.getColumns().remove(1, table.getColumns().size());
            table.getColumns().addAll(names.stream().map(this::poolColumn).toList());
        }
        var availability = new Availability.Lookup(image);
        var wanted =
                image.members().stream()
                        .map(member -> Row.of(member, names, availability))
                        .toList();
        if (!wanted.equals(rows)) {
            var selected = table.getSelectionModel().getSelectedItem();
            rows.setAll(wanted);
            wanted.stream()
                    .filter(row -> selected != null && row.member().equals(selected.member()))
                    .forEach(table.getSelectionModel()::select);
        }
        Widgets.show(node, !wanted.isEmpty() && !names.isEmpty());
    }

    private TableColumn<Row, Row> memberColumn() {
        var title = messages.text("definitions.volume.member");
        var column = column(title.toUpperCase(messages.language().locale()), MEMBER_WIDTH);
        column.setComparator(Comparator.comparing(Row::member, NaturalOrder.IGNORING_CASE));
        column.setCellFactory(_ -> new MemberCell());
        return column;
    }

    private TableColumn<Row, Row> poolColumn(String pool) {
        var column = column(pool, POOL_WIDTH);
        column.setComparator(Comparator.comparingDouble(row -> row.share(pool)));
        column.setCellFactory(_ -> new UsageCell(pool));
        return column;
    }

    private static TableColumn<Row, Row> column(String title, double width) {
        var column = new TableColumn<Row, Row>(title);
        column.setPrefWidth(width);
        column.setReorderable(false);
        column.setCellValueFactory(cell -> new SimpleObjectProperty<>(cell.getValue()));
        return column;
    }

    private static final class MemberCell extends TableCell<Row, Row> {
        private final Region dot = new Region();

        MemberCell() {
            dot.getStyleClass().add("dot");
            dot.setVisible(false);
            setGraphic(dot);
            getStyleClass().add("column-name");
        }

        @Override
        protected void updateItem(@Nullable Row row, boolean empty) {
            super.updateItem(row, empty);
            dot.setVisible(row != null);
            setText(row == null ? null : row.member());
            if (row != null) {
                ScrollingSkin.paint(dot, row.tone());
            }
        }
    }

    /// A cell that shows a pool's usage on one member as a bar and text. A click selects the pool.
    private final class UsageCell extends TableCell<Row, Row> {
        private final String pool;
        private final ProgressBar bar = new ProgressBar(0);

        UsageCell(String pool) {
            this.pool = pool;
            bar.setPrefWidth(BAR_WIDTH);
            bar.getStyleClass().add("usage-bar");
            bar.setVisible(false);
            setGraphic(bar);
            setOnMouseClicked(_ -> selection.select(new Entity.StoragePool(pool)));
        }

        @Override
        protected void updateItem(@Nullable Row row, boolean empty) {
            super.updateItem(row, empty);
            var usage = Optional.ofNullable(row).flatMap(one -> one.usage(pool));
            bar.setVisible(usage.isPresent());
            setText(row == null ? null : usage.map(this::text).orElseGet(() -> absence(row)));
            if (row != null && usage.isPresent()) {
                bar.setProgress(row.share(pool));
                ScrollingSkin.paint(
                        bar, row.share(pool) < NEARLY_FULL ? Tone.NEUTRAL : Tone.DANGER);
            }
        }

        private String absence(Row row) {
            return row.unavailable().contains(pool)
                    ? messages.text("status.defined.unavailable")
                    : "–";
        }

        private String text(Usage usage) {
            return messages.text(
                    Phrase.of(
                            "members.state.used",
                            new Phrase.Bytes(usage.used()),
                            new Phrase.Bytes(usage.total())));
        }
    }
}
