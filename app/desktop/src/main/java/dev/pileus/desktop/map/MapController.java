package dev.pileus.desktop.map;

import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.map.MapActions.LaneMode;
import dev.pileus.desktop.map.MapActions.TrayProgress;
import dev.pileus.desktop.theme.Look;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.Restarts;
import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.forecast.FailureImpact;
import dev.pileus.model.forecast.RaftOverview;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.forecast.status.DatabaseClients;
import dev.pileus.model.forecast.status.WhatIf;
import dev.pileus.model.join.ExpectedMembers;
import dev.pileus.model.members.tokens.ExpectedMember;
import dev.pileus.model.text.Messages;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.fxml.FXML;
import javafx.geometry.Insets;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// Controls the map view: renders the cluster's members on the map and in the maintenance tray. FX
/// thread only.
public final class MapController {
    private final Messages messages;
    private final Look look;
    private final Actions menu;
    private final ObjectProperty<LaneMode> lanes;
    private final Lifetime lifetime;
    private final MapActions actions;
    private final MapColours colours;
    private final CardTexts texts;
    private final MapStage stage;
    private final MaintenanceTray tray;
    private final RemovalBin bin;
    private final DropRow dropRow;
    private final MapFooter footer;
    private final MaintenanceMenu maintenance;
    private final BooleanProperty previewsFailure = new SimpleBooleanProperty();
    private final RaftPanel raft;
    private final MapSelection selection;
    private Set<InstanceKey> failed = Set.of();
    private ClusterImage shown = ClusterImage.nothing();
    private Optional<PastMap> past = Optional.empty();
    private @Nullable PastLabels pastLabels;

    /// The number of card columns per lane in the current map layout; 0 to have it recomputed.
    private int columns;

    private CardFacts facts;
    private DrawnMoves moves = DrawnMoves.NONE;
    private Map<String, CardContent> cards = Map.of();
    private Map<String, FailureImpact> impacts = Map.of();
    private List<ExpectedMember> expected = List.of();
    private List<String> groupNames = List.of();
    private Map<String, TrayProgress> underway = Map.of();

    @FXML private StackPane root;
    @FXML private VBox content;
    @FXML private Pane dragLayer;
    @FXML private ToggleButton byDomain;
    @FXML private ToggleButton byGroup;
    @FXML private ToggleButton byRaft;
    @FXML private HBox toolbar;
    @FXML private HBox zooming;
    @FXML private Button zoom;
    @FXML private Button add;
    @FXML private Button form;
    @FXML private Label summary;
    @FXML private VBox alone;
    @FXML private VBox loading;
    @FXML private Label newDomain;

    /// Creates the controller for the map's FXML view.
    ///
    /// @param menu the actions for the context menus of cards
    /// @param lanes the lane mode, which this controller changes and the caller keeps
    /// @param lifetime ends when the view is discarded
    public MapController(
            Messages messages,
            Look look,
            MapActions actions,
            Actions menu,
            ObjectProperty<LaneMode> lanes,
            Lifetime lifetime) {
        this.messages = messages;
        this.look = look;
        this.menu = menu;
        this.lanes = lanes;
        this.lifetime = lifetime;
        this.actions = actions;
        this.colours = new MapColours(look);
        this.texts = new CardTexts(messages);
        this.facts = CardFacts.none(texts);
        this.stage =
                new MapStage(
                        () -> new MemberCard(texts, colours).linking(this::canExplain, menu),
                        member ->
                                new ExpectedCard(
                                        member, shown, actions.joining(), texts, menu, messages),
                        texts,
                        colours);
        this.tray = new MaintenanceTray(messages, () -> new TrayCard(texts, colours));
        this.bin = new RemovalBin(messages);
        this.dropRow = new DropRow(tray, bin);
        this.footer = new MapFooter(messages, previewsFailure);
        this.maintenance = new MaintenanceMenu(messages, menu, previewsFailure);
        this.raft = new RaftPanel(messages);
        this.selection = new MapSelection(actions, this::refresh);
    }

    @FXML
    void initialize() {
        VBox.setVgrow(stage, Priority.ALWAYS);
        VBox.setMargin(raft, new Insets(0, 0, 10, 0));
        raft.managedProperty().bind(raft.visibleProperty());
        VBox.setMargin(dropRow, new Insets(8, 0, 0, 0));
        content.getChildren().addAll(raft, stage, dropRow, footer);
        footer.getChildren().add(zooming);
        toolbar.getChildren().add(toolbar.getChildren().indexOf(add), maintenance);
        // The width changes during a layout pass, which would drop the request for another.
        toolbar.widthProperty()
                .subscribe(width -> FxThread.later(() -> maintenance.fitInto(width.doubleValue())));
        root.heightProperty().subscribe(height -> dropRow.fitInto(height.doubleValue()));
        previewsFailure.subscribe(this::showSelection);
        new LaneSwitch(
                        Map.of(
                                LaneMode.FAILURE_DOMAINS,
                                byDomain,
                                LaneMode.GROUPS,
                                byGroup,
                                LaneMode.RAFT,
                                byRaft))
                .bind(lanes, lifetime);
        lifetime.follow(lanes, this::showLanes);
        stage.onCameraMoved(() -> zoom.setText(messages.quantities().share(stage.camera().zoom())));
        var gap = (Pane) summary.getParent();
        summary.visibleProperty().bind(gap.widthProperty().greaterThan(summary.widthProperty()));
        stage.room().subscribe((_, _) -> refresh());

        var places = new MapGestures.Places(root, dragLayer, stage, tray, bin, newDomain);
        new MapGestures(places, lanes::get, selection, texts, actions, this::refresh).install();
        new MapKeys(root, stage, tray, selection).install();
        lifetime.follow(look.palette(), _ -> repaint());
        offerToGrow();
        new MapMenu(messages, menu)
                .installOn(
                        stage,
                        tray,
                        selection,
                        lane ->
                                actions.addMember(
                                        lanes.get() == LaneMode.FAILURE_DOMAINS
                                                ? lane.name()
                                                : ExpectedMember.DEFAULT));
    }

    private boolean canExplain(CardContent card) {
        return card.presence().diagnosed() || (past.isEmpty() && card.isMissing());
    }

    /// Adds a node between the toolbar and the lanes.
    void addAbove(Node node) {
        content.getChildren().add(1, node);
    }

    /// Adds the time slider below the maintenance tray, and the button that shows and hides it.
    void addSlider(Node slider, BooleanProperty sliderShown) {
        content.getChildren().add(content.getChildren().indexOf(footer), slider);
        footer.offerSlider(sliderShown, lifetime);
    }

    /// Adds a node directly below the lanes.
    void addBar(Node node) {
        VBox.setMargin(node, new Insets(8, 0, 0, 0));
        content.getChildren().add(content.getChildren().indexOf(dropRow), node);
    }

    /// Draws proposed moves on the cards.
    void showMoves(DrawnMoves proposed) {
        if (!proposed.equals(moves)) {
            moves = proposed;
            show(shown);
        }
    }

    /// Returns the instances that have a row, whose addresses are wanted.
    ObservableValue<List<InstanceKey>> listed() {
        return stage.listed();
    }

    /// Shows the map as it was at a past time, with selection and changes disabled. An empty value
    /// returns to the present.
    void showPast(Optional<PastMap> moment) {
        if (moment.equals(past)) {
            return;
        }
        past = moment;
        if (pastLabels == null) {
            pastLabels = new PastLabels(messages, root, toolbar);
        }
        pastLabels.show(past);
        selection.lock(past.isPresent());
        raft.setVisible(lanes.get() == LaneMode.RAFT && past.isEmpty());
        if (past.isEmpty()) {
            show(shown);
            return;
        }
        summary.setText("");
        alone.setVisible(false);
        loading.setVisible(false);
        List.of(stage, tray, zooming)
                .forEach(part -> part.setVisible(!past.get().cards().isEmpty()));
        offerToGrow();
        refresh();
    }

    /// Marks the instances that should run but do not.
    void markFailed(Set<InstanceKey> instances) {
        if (!failed.equals(instances)) {
            failed = instances;
            show(shown);
        }
    }

    /// Updates the map from a new cluster state. Cheap when nothing visible has changed.
    public void show(ClusterImage image) {
        shown = image;
        if (past.isPresent()) {
            return;
        }
        var lasting = MoveMark.withoutTemporary(image);
        cards = CardContent.allOf(lasting);
        cards.replaceAll((_, card) -> card.marking(failed));
        facts = new CardFacts(lasting, moves.orRunning(image), texts);
        impacts = FailureMarks.ofDomains(image);
        expected = new ExpectedMembers(image, actions.joining()).all();
        groupNames = image.groups().stream().map(group -> group.name()).toList();
        underway = actions.underway();
        boolean isAlone = image.isRead() && !image.cluster().enabled();
        summary.setText(isAlone || cards.isEmpty() ? "" : texts.summary(lasting));
        alone.setVisible(isAlone);
        stage.setVisible(!isAlone);
        tray.setVisible(!isAlone);
        zooming.setVisible(!isAlone && !cards.isEmpty());
        loading.setVisible(
                !isAlone
                        && image.pending().contains(Part.MEMBERS)
                        && !(image.link() instanceof Link.Interrupted));
        offerToGrow();
        refresh();
    }

    /// Highlights the members or the instances that the window has selected.
    void mark(Set<String> members, Set<InstanceKey> instances) {
        selection.mark(members, instances);
    }

    private void offerToGrow() {
        menu.offer(add, MapMenu.ADD, messages);
        menu.offer(form, "cluster.form", messages);
        Widgets.show(maintenance, past.isEmpty() && shown.cluster().enabled());
        if (past.isPresent()) {
            Widgets.show(add, false);
            Widgets.show(form, false);
        }
    }

    private void showLanes(LaneMode mode) {
        raft.setVisible(mode == LaneMode.RAFT && past.isEmpty());
        fit();
    }

    /// Returns the map's content for `--dump`, read from its JavaFX nodes.
    public MapDump dump(MapDump.Pills pills) {
        return MapDump.read(stage, tray, pills);
    }

    @FXML
    void fit() {
        stage.fit();
        columns = 0;
        refresh();
    }

    @FXML
    void zoomIn() {
        stage.zoom(1.25);
    }

    @FXML
    void zoomOut() {
        stage.zoom(0.8);
    }

    @FXML
    void actualSize() {
        stage.zoom(1 / stage.camera().zoom());
    }

    private void repaint() {
        stage.repaint();
        tray.repaint();
    }

    private MapLayout.Viewport viewport() {
        var size = stage.room().getValue();
        return new MapLayout.Viewport(size.getWidth(), size.getHeight(), columns);
    }

    private void refresh() {
        past.ifPresentOrElse(this::drawPast, this::drawPresent);
    }

    /// Draws a past state of the map with member cards only, without expected members, failure
    /// impacts or Raft predictions.
    private void drawPast(PastMap map) {
        var resting =
                map.cards().stream().filter(card -> card.condition().inMaintenance()).toList();
        tray.showPast(resting, map.marks(), dropRow.isLow());
        dropRow.fitToTray();
        Widgets.show(dropRow, !resting.isEmpty());
        var view = viewport();
        var layout = MapLayout.of(lanes.get(), map.cards(), List.of(), List.of(), view);
        stage.showPast(layout, map);
        footer.showPreview(false);
        footer.show(explainedEdges(), "");
    }

    private void drawPresent() {
        // The members of a shutdown stay in their lanes, since the tray cannot hold them all.
        var shutDown =
                Set.copyOf(
                        WorkRecords.shutdownIn(shown)
                                .map(ShutdownRecord::members)
                                .orElse(List.of()));
        Predicate<CardContent> inTray =
                card -> card.condition().inMaintenance() && !shutDown.contains(card.member());
        var resting = cards.values().stream().filter(inTray).toList();
        tray.show(resting, selection.members(), underway, Restarts.in(shown), dropRow.isLow());
        dropRow.fitToTray();
        Widgets.show(dropRow, true);
        var view = viewport();
        var layout =
                MapLayout.of(
                                lanes.get(),
                                cards.values(),
                                expected,
                                lanes.get() == LaneMode.GROUPS ? groupNames : List.of(),
                                view,
                                card -> card.dots().size() + facts.moves().to(card.member()).size(),
                                inTray)
                        .withImpacts(lane ->
                                lanes.get() == LaneMode.FAILURE_DOMAINS
                                        ? Optional.ofNullable(impacts.get(lane.name()))
                                        : Optional.empty());
        columns = stage.getWidth() > 0 && stage.getHeight() > 0 ? layout.columns() : 0;
        stage.show(layout, lanes.get() == LaneMode.RAFT ? showRaft() : _ -> "", facts);
        showSelection();
    }

    /// Updates the quorum summary of the Raft view, and returns a function that describes each
    /// member's database role.
    private Function<CardContent, String> showRaft() {
        var overview = RaftOverview.of(shown);
        raft.show(overview, DatabaseClients.in(shown));
        return card ->
                texts.duty(card, overview.successors().getOrDefault(card.member(), List.of()));
    }

    private void showSelection() {
        if (past.isPresent()) {
            return;
        }
        var members = selection.members();
        var failure = FailureMarks.NONE;
        var remark = footer.remarkOn(shown, facts.moves().copying());
        if (previewsFailure.get()
                && !members.isEmpty()
                && !shown.pending().contains(Part.INSTANCES)) {
            var impact = FailureImpact.of(shown, members);
            failure = FailureMarks.of(shown, members, impact);
            remark = messages.text(WhatIf.of(shown, members, impact).sentences());
        }
        stage.select(members, selection.instances(), failure);
        footer.showPreview(previewsFailure.get());
        footer.show(explainedEdges(), remark);
    }

    /// Returns the edges that need a legend, which are those of the Raft view.
    private List<EdgeLine.Edge> explainedEdges() {
        return lanes.get() == LaneMode.RAFT ? stage.edges() : List.of();
    }
}
