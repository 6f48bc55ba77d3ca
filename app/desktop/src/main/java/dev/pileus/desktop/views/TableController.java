package dev.pileus.desktop.views;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.cluster.InstanceStates;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.preferences.Settings;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.text.Messages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.animation.PauseTransition;
import javafx.css.PseudoClass;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.VBox;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;

/// Controls a view that shows one table of entities. While the view is hidden it ignores cluster
/// updates; it catches up when it is shown.
final class TableController<T> {
    private static final PseudoClass STALE = PseudoClass.getPseudoClass("stale");

    private static final Duration AT_REST = Duration.millis(250);

    private final TableDefinition<T> listing;
    private final Shell shell;
    private final ShownCluster cluster;
    private final Settings settings;
    private final Messages messages;
    private final Lifetime lifetime;
    private final String name;

    @FXML private VBox root;
    @FXML private Label title;
    @FXML private Label count;
    @FXML private TextField filter;
    @FXML private Label caution;
    @FXML private TableView<EntityRow<T>> table;
    @FXML private Button add;
    @FXML private Button secondary;

    private EntityTable<T> rows;
    private TableHints hints;

    TableController(
            TableDefinition<T> listing,
            Shell shell,
            ShownCluster cluster,
            Settings settings,
            Messages messages,
            Lifetime lifetime) {
        this.listing = listing;
        this.shell = shell;
        this.cluster = cluster;
        this.settings = settings;
        this.messages = messages;
        this.lifetime = lifetime;
        this.name = listing.place().name().toLowerCase(Locale.ROOT);
    }

    @FXML
    void initialize() {
        table.setId("table-" + name);
        title.setText(messages.text("views." + name + ".title"));
        filter.setPromptText(messages.text("views.filter", listing.filter()));
        add.setManaged(false);
        secondary.setManaged(false);
        listing.adding().ifPresent(_ -> add.setText(messages.text("views." + name + ".add")));
        listing.secondary()
                .ifPresent(_ -> secondary.setText(messages.text("views." + name + ".secondary")));
        rows =
                new EntityTable<>(
                        table, listing, shell, messages, ColumnMemory.read(settings, name));
        hints = new TableHints(name, listing, messages, filter::clear);
        filter.textProperty().subscribe(this::narrow);
        filter.addEventFilter(KeyEvent.KEY_PRESSED, this::leaveFilter);
        table.addEventFilter(KeyEvent.KEY_PRESSED, this::begin);
        table.setOnKeyPressed(press -> inspect(press.getCode() == KeyCode.ENTER));
        table.setOnMouseClicked(click -> inspect(click.getClickCount() == 2 && isOnRow(click)));
        listing.footer(shell, cluster)
                .ifPresent(footer -> root.getChildren().add(footer.open(messages, lifetime)));
        watchStates();
        lifetime.follow(cluster.states().image(), _ -> show());
        lifetime.follow(cluster.hosts().known(), _ -> show());
        lifetime.follow(
                table.comparatorProperty().map(Optional::of).orElse(Optional.empty()),
                _ -> describe(cluster.image().get()));
        lifetime.follow(root.sceneProperty(), _ -> show());
        lifetime.follow(shell.projects().chosen(), _ -> show());
        lifetime.follow(shell.selection().entity(), rows::mark);
        lifetime.atEnd(() -> ColumnMemory.remember(settings, name, rows.columns()));
    }

    private void watchStates() {
        var states = cluster.states();
        var position =
                table.skinProperty()
                        .flatMap(_ ->
                                ((VirtualFlow<?>) table.lookup(".virtual-flow")).positionProperty())
                        .orElse(0);
        Supplier<Stream<Subject>> inSight = () -> rowsFrom(position.getValue().doubleValue());
        states.watch(inSight, lifetime);
        var compute = listing.computeInSight(inSight, this::show, lifetime);
        lifetime.follow(cluster.image(), _ -> compute.run());
        lifetime.follow(table.getItems(), compute);
        lifetime.follow(root.sceneProperty(), _ -> compute.run());
        lifetime.follow(table.getItems(), states::update);
        lifetime.follow(root.sceneProperty(), _ -> states.update());
        // Polls no rows that only pass by: each answer costs a pass over all rows.
        var rest = new PauseTransition(AT_REST);
        rest.setOnFinished(_ -> {
            states.update();
            compute.run();
        });
        lifetime.follow(position, _ -> rest.playFromStart());
        lifetime.atEnd(rest::stop);
    }

    /// Returns the entities in the order in which their states are wanted: from the first visible
    /// row on, then all others. Returns none while the table is hidden.
    ///
    /// @param position of the scroll bar, from 0 to 1
    private Stream<Subject> rowsFrom(double position) {
        if (root.getScene() == null) {
            return Stream.empty();
        }
        var items = table.getItems();
        double hidden = items.size() - table.getHeight() / table.getFixedCellSize();
        int first = Math.clamp((long) (position * hidden), 0, items.size());
        return Stream.concat(items.subList(first, items.size()).stream(), rows.all().stream())
                .map(EntityRow::entity)
                .distinct();
    }

    private void show() {
        if (root.getScene() == null) {
            return;
        }
        var image = cluster.states().image().getValue();
        var values = filter.getText().isEmpty() ? listing.rows(image) : listing.rowsToFilter(image);
        rows.update(values.stream().filter(row -> isShown(listing.entity(row), image)).toList());
        rows.mark(shell.selection().entity().get());
        describe(image);
        listing.adding().ifPresent(action -> shell.actions().offer(add, action, messages));
        listing.secondary().ifPresent(action -> shell.actions().offer(secondary, action, messages));
    }

    /// Returns whether an entity is in the selected project, or is a network, image or profile that
    /// this project shares with the default project.
    private boolean isShown(Subject entity, ClusterImage image) {

        var chosen = shell.projects().chosen().get();
        return shell.projects().shows(entity.project())
                || ResourceKinds.of(entity)
                        .filter(kind -> kind.serves(entity, chosen, image.definitions()))
                        .isPresent();
    }

    private void narrow(String before, String typed) {
        if (before.isEmpty() != typed.isEmpty()) {
            show();
        }
        rows.narrow(TableFilter.parse(typed));
        describe(cluster.image().get());
    }

    private void describe(ClusterImage image) {
        int all = rows.all().size();
        int shown = table.getItems().size();
        var numbers = messages.quantities();
        var told = shown == all ? numbers.number(all) : messages.text("views.count", shown, all);
        count.setText(all == 0 ? "" : told);
        table.pseudoClassStateChanged(STALE, hints.isStale(image));
        table.setPlaceholder(hints.placeholder(image, filter.getText()));
        var limit = listing.filterCaution(filter.getText(), all).map(messages::text).orElse("");
        var order =
                all > InstanceStates.MOST_WATCHED && rows.isSortedByFigure()
                        ? messages.text("views.figures.inSight")
                        : "";
        var warning =
                Stream.of(hints.caution(image, all == 0), limit, order)
                        .filter(text -> !text.isBlank())
                        .collect(Collectors.joining(" "));
        caution.setText(warning);
        Widgets.show(caution, !warning.isBlank());
    }

    /// Moves the focus from the filter to the table on Down or Esc; Esc also clears the filter.
    private void leaveFilter(KeyEvent key) {
        if (key.getCode() == KeyCode.ESCAPE) {
            filter.clear();
        }
        if (key.getCode() == KeyCode.ESCAPE || key.getCode() == KeyCode.DOWN) {
            table.requestFocus();
            key.consume();
        }
    }

    /// Selects the first row on Up or Down if none is selected, regardless of the focused row.
    private void begin(KeyEvent key) {
        boolean arrow = key.getCode() == KeyCode.DOWN || key.getCode() == KeyCode.UP;
        if (arrow && table.getSelectionModel().isEmpty() && !table.getItems().isEmpty()) {
            table.getSelectionModel().select(0);
            key.consume();
        }
        if (key.getCode() == KeyCode.F2) {
            // Pass F2 on: TableView would consume it to edit a cell, and none is editable.
            root.fireEvent(key);
            key.consume();
        }
    }

    /// Excludes the header and the scroll bars, where a double click has another meaning.
    static boolean isOnRow(MouseEvent click) {
        return Stream.iterate((Node) click.getTarget(), Objects::nonNull, Node::getParent)
                .anyMatch(node -> node instanceof TableRow<?> row && !row.isEmpty());
    }

    private void inspect(boolean wanted) {
        if (wanted && !table.getSelectionModel().isEmpty()) {
            shell.inspectorOpen().set(true);
            shell.selection().entity().get().ifPresent(one -> shell.views().openPage(one, ""));
        }
    }

    /// The column settings that are saved, by table name and column ID.
    record ColumnMemory(Map<String, Map<String, State>> tables) {
        private static final String SECTION = "columns";
        private static final ColumnMemory NONE = new ColumnMemory(Map.of());

        /// The width and visibility of one column.
        ///
        /// @param width in pixels; 0 where the user has not chosen it
        record State(double width, boolean visible) {
            static State usual(Column<?> column) {
                return new State(0, !column.manner().spare());
            }
        }

        /// Creates the record with an immutable copy of the column settings.
        ///
        /// @param tables the column settings by table name; null, taken as empty, if the settings
        ///   file has none
        ColumnMemory(@Nullable Map<String, Map<String, State>> tables) {
            this.tables = tables == null ? Map.of() : Map.copyOf(tables);
        }

        static Map<String, State> read(Settings settings, String table) {
            return settings.read(SECTION, ColumnMemory.class, NONE)
                    .tables()
                    .getOrDefault(table, Map.of());
        }

        static void remember(Settings settings, String table, Map<String, State> columns) {
            settings.update(SECTION, ColumnMemory.class, NONE, saved -> saved.with(table, columns));
        }

        private ColumnMemory with(String table, Map<String, State> columns) {
            var all = new HashMap<>(tables);
            all.put(table, columns);
            return new ColumnMemory(all);
        }
    }

    /// A parsed row filter such as `status:running location:node1 -web "two words"`. All tokens
    /// must match; a minus negates a token; a token without a field searches all fields.
    ///
    /// @param tokens in the order they were typed
    record TableFilter(List<Token> tokens) {
        private static final Pattern TOKEN =
                Pattern.compile("(-?)(?:([\\p{L}\\w-]+):)?(?:\"([^\"]*)\"?|(\\S+))");

        TableFilter {
            tokens = List.copyOf(tokens);
        }

        /// One term of a table filter, such as `status:running` or `-web`.
        ///
        /// @param field the field to search; empty for all fields
        /// @param value the text to find, in lower case
        record Token(boolean wanted, String field, String value) {}

        static TableFilter parse(String typed) {
            var tokens = new ArrayList<Token>();
            var found = TOKEN.matcher(typed);
            while (found.find()) {
                var value = found.group(3) != null ? found.group(3) : found.group(4);
                var field = found.group(2) == null ? "" : found.group(2);
                if (!value.isEmpty()) {
                    // A tag matches as a whole, as in a backup: each is a line of the field's text.
                    var text = lower(field).equals("tag") ? "\n" + value + "\n" : value;
                    tokens.add(new Token(found.group(1).isEmpty(), lower(field), lower(text)));
                }
            }
            return new TableFilter(tokens);
        }

        boolean isEmpty() {
            return tokens.isEmpty();
        }

        /// Returns whether a row passes the filter.
        ///
        /// @param fields maps a field name to the row's lower-case text; the empty name means all
        ///   fields
        boolean lets(Function<String, String> fields) {
            for (var token : tokens) {
                if (fields.apply(token.field()).contains(token.value()) != token.wanted()) {
                    return false;
                }
            }
            return true;
        }

        private static String lower(String text) {
            return text.toLowerCase(Locale.ROOT);
        }
    }
}
