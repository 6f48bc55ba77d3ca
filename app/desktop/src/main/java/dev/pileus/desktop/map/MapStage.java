package dev.pileus.desktop.map;

import dev.pileus.desktop.map.EdgeLine.Edge;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.members.tokens.ExpectedMember;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.geometry.Dimension2D;
import javafx.geometry.Point2D;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.shape.Rectangle;
import javafx.scene.transform.Affine;
import org.jspecify.annotations.Nullable;

/// The pannable, zoomable viewport of the cluster map. Only visible member cards are JavaFX nodes;
/// at low zoom, members are drawn as dots on a canvas instead.
final class MapStage extends Region {
    private final CardTexts texts;
    private final Pane world = new Pane();
    private final LaneLayer laneLayer = new LaneLayer();
    private final EdgeLayer edgeLayer = new EdgeLayer();
    private final ExpectedLayer expectedLayer;
    private final Pane cardLayer = new Pane();
    private final MarksCanvas marks;
    private final Affine transform = new Affine();
    private final CardPool pool;
    private final ObjectProperty<Dimension2D> room =
            new SimpleObjectProperty<>(new Dimension2D(0, 0));
    private final ObjectProperty<List<InstanceKey>> listed = new SimpleObjectProperty<>(List.of());
    private boolean fitted = true;
    private MapLayout layout = MapLayout.EMPTY;
    private Camera camera = Camera.START;
    private Runnable cameraMoved = () -> {};
    private Set<String> selected = Set.of();
    private Set<InstanceKey> marked = Set.of();
    private @Nullable String lifted;
    private Map<String, Integer> arrivals = Map.of();
    private FailureMarks failure = FailureMarks.NONE;
    private PastMap.Marks differing = PastMap.Marks.NONE;
    private CardFacts facts;
    private Function<CardContent, String> duties = _ -> "";

    /// Creates an empty map viewport.
    ///
    /// @param newExpected creates the card of a server that is expected to join
    MapStage(
            Supplier<MemberCard> newCard,
            Function<ExpectedMember, ExpectedCard> newExpected,
            CardTexts texts,
            MapColours colours) {
        expectedLayer = new ExpectedLayer(newExpected);
        this.texts = texts;
        facts = CardFacts.none(texts);
        pool = new CardPool(cardLayer, newCard);
        marks = new MarksCanvas(colours);
        getStyleClass().addAll("map-stage", "tracks-clicks");
        world.getTransforms().add(transform);
        world.setManaged(false);
        // Lets clicks between the cards through to the buttons of expected members.
        cardLayer.setPickOnBounds(false);
        world.getChildren().addAll(laneLayer, edgeLayer, expectedLayer, cardLayer);
        getChildren().addAll(world, marks);
        var clip = new Rectangle();
        clip.widthProperty().bind(widthProperty());
        clip.heightProperty().bind(heightProperty());
        setClip(clip);
        layoutBoundsProperty().subscribe((_, _) -> resized());
        sceneProperty().subscribe((_, _) -> pool.trim(List.of()));
    }

    /// Draws a layout of the cluster's current state.
    ///
    /// @param newDuties gives the text that a card shows in place of its instances; empty for none
    void show(MapLayout newLayout, Function<CardContent, String> newDuties, CardFacts newFacts) {
        duties = newDuties;
        facts = newFacts;
        differing = facts.moves().marks();
        draw(newLayout);
    }

    /// Draws a layout of a past cluster state, with nothing selected and no failure previewed.
    void showPast(MapLayout newLayout, PastMap map) {
        duties = _ -> "";
        facts = CardFacts.of(map, texts);
        differing = map.marks();
        failure = FailureMarks.NONE;
        selected = Set.of();
        marked = Set.of();
        draw(newLayout);
    }

    private void draw(MapLayout newLayout) {
        layout = newLayout;
        laneLayer.show(layout, texts, facts);
        edgeLayer.show(layout);
        edgeLayer.hideOf(lifted);
        expectedLayer.show(layout);
        if (fitted) {
            camera = Camera.fit(layout, getWidth(), getHeight());
        }
        applyCamera();
        pool.trim(layout.places());
    }

    /// Returns the size for which the map is laid out. It follows this region's size only while the
    /// whole map is shown, so that the cards of a zoomed map stay in place.
    ObservableValue<Dimension2D> room() {
        return room;
    }

    CardFacts facts() {
        return facts;
    }

    MapLayout shown() {
        return layout;
    }

    /// Returns whether the cards list their instances in rows at the current zoom.
    boolean isListing() {
        return layout.isListing() && Detail.at(camera.zoom()) == Detail.FULL;
    }

    ObservableValue<List<InstanceKey>> listed() {
        return listed;
    }

    Camera camera() {
        return camera;
    }

    void onCameraMoved(Runnable listener) {
        cameraMoved = listener;
    }

    /// Shows the whole map, and keeps doing so when the window or the map changes.
    void fit() {
        fitted = true;
        resized();
    }

    void lookThrough(Camera newCamera) {
        fitted = false;
        camera = newCamera;
        applyCamera();
    }

    /// Moves the map with the pointer, unless all of it is shown.
    void pan(double dx, double dy) {
        if (!fitted) {
            lookThrough(camera.panned(dx, dy, layout, getWidth(), getHeight()));
        }
    }

    /// Zooms around the card that is nearest to the middle, which may itself be empty.
    void zoom(double factor) {
        var middle = new Point2D(getWidth() / 2, getHeight() / 2);
        var pivot =
                layout.places().stream()
                        .map(place -> camera.toScreen(place.bounds()))
                        .map(card ->
                                new Point2D(
                                        Math.clamp(middle.getX(), card.getMinX(), card.getMaxX()),
                                        Math.clamp(middle.getY(), card.getMinY(), card.getMaxY())))
                        .min(Comparator.comparingDouble(middle::distance));
        lookThrough(camera.zoomed(factor, pivot.orElse(middle)));
    }

    /// Repaints the members and instances on the map after the colour palette has changed.
    void repaint() {
        pool.trim(List.of());
        pool.shown().forEach(MemberCard::repaint);
        applyCamera();
    }

    /// Highlights the cards of members, or the dots of instances.
    ///
    /// @param newFailure how the failure of those members would affect each member
    void select(Set<String> members, Set<InstanceKey> instances, FailureMarks newFailure) {
        failure = newFailure;
        selected = members;
        marked = instances;
        applyCamera();
    }

    /// Returns the first card with something selected.
    private Optional<MapLayout.Place> selectedCard() {
        var members = selected.isEmpty() ? facts.locations(marked) : selected;
        return layout.places().stream()
                .filter(place -> members.contains(place.card().member()))
                .findFirst();
    }

    void lift(@Nullable String member) {
        lifted = member;
        edgeLayer.hideOf(lifted);
        applyCamera();
    }

    void showArrivals(Map<String, Integer> newArrivals) {
        arrivals = Map.copyOf(newArrivals);
        applyCamera();
    }

    /// Returns the position of the member card at a point in this region's coordinates, if any.
    Optional<MapLayout.Place> placeAt(double x, double y) {
        var point = camera.toMap(x, y);
        return layout.places().stream().filter(place -> place.bounds().contains(point)).findFirst();
    }

    /// Returns the member at a point of this region, if the zoom is so low that it is drawn as a
    /// dot instead of a card.
    Optional<CardContent> markAt(double x, double y) {
        return placeAt(x, y).filter(place -> cardOf(place).isEmpty()).map(MapLayout.Place::card);
    }

    /// Returns whether the card of an expected member is under a point of the scene.
    boolean isExpectedAt(Point2D scene) {
        var local = sceneToLocal(scene);
        var point = camera.toMap(local.getX(), local.getY());
        return layout.expected().stream().anyMatch(place -> place.bounds().contains(point));
    }

    Optional<MapLayout.Lane> laneAt(double x, double y) {
        var point = camera.toMap(x, y);
        return layout.lanes().stream().filter(lane -> lane.bounds().contains(point)).findFirst();
    }

    /// Returns the instance whose dot or row is at a point in scene coordinates, if any.
    Optional<InstanceDot> dotAt(Point2D scene) {
        var point = sceneToLocal(scene);
        return placeAt(point.getX(), point.getY())
                .flatMap(this::cardOf)
                .flatMap(card -> card.dotAt(scene));
    }

    Optional<MemberCard> cardOf(MapLayout.Place place) {
        return pool.find(place);
    }

    /// Returns a card's bounds in scene coordinates, even if they lie outside the viewport.
    Bounds boundsInScene(MapLayout.Place place) {
        var shown = camera.toScreen(place.bounds());
        return localToScene(
                new BoundingBox(
                        shown.getMinX(), shown.getMinY(), shown.getWidth(), shown.getHeight()));
    }

    /// Pans by the minimum distance that makes a card visible.
    void reveal(MapLayout.Place place) {
        var shown = camera.toScreen(place.bounds());
        var dx = overlap(shown.getMinX(), shown.getMaxX(), getWidth());
        var dy = overlap(shown.getMinY(), shown.getMaxY(), getHeight());
        if (!fitted && (dx != 0 || dy != 0)) {
            lookThrough(camera.moved(dx, dy));
        }
    }

    private static double overlap(double from, double to, double size) {
        if (from < 0) {
            return -from;
        }
        return to > size ? Math.max(size - to, -from) : 0;
    }

    private void resized() {
        marks.setWidth(getWidth());
        marks.setHeight(getHeight());
        if (fitted) {
            room.set(new Dimension2D(getWidth(), getHeight()));
            camera = Camera.fit(layout, getWidth(), getHeight());
        } else {
            selectedCard().ifPresent(this::reveal);
        }
        applyCamera();
    }

    private void applyCamera() {
        transform.setToTransform(
                camera.zoom(), 0, camera.offsetX(), 0, camera.zoom(), camera.offsetY());
        var detail = Detail.at(camera.zoom());
        laneLayer.zoomTo(camera.zoom());
        edgeLayer.setVisible(detail != Detail.MARK);
        expectedLayer.setVisible(detail != Detail.MARK);
        if (detail == Detail.MARK) {
            pool.keep(new HashSet<>());
            var ringed = selected.isEmpty() ? differing.tags().keySet() : selected;
            marks.paint(layout, camera, ringed, lifted);
        } else {
            marks.clear();
            showCards(detail);
        }
        listed.set(pool.shown().stream().flatMap(MemberCard::listed).toList());
        cameraMoved.run();
    }

    private void showCards(Detail detail) {
        var sight = camera.visible(getWidth(), getHeight());
        var inSight =
                layout.places().stream().filter(place -> place.bounds().intersects(sight)).toList();
        pool.keep(new HashSet<>(inSight.stream().map(CardPool.Key::of).toList()));
        for (var place : inSight) {
            var member = place.card().member();
            var card = pool.take(place);
            card.setCardSize(place.bounds().getWidth(), place.bounds().getHeight());
            card.show(place.card(), duties.apply(place.card()), detail, place.listing());
            if (card.isListing()) {
                int rows = place.listing().rows();
                card.showSheet(facts.sheet(place.card(), rows, marked, differing.instances()));
            }
            card.showEffect(failure.on(place.card()));
            card.select(selected.contains(member));
            card.mark(marked, facts);
            boolean inRows = card.isListing() && !facts.moves().isEmpty();
            card.showDifference(inRows ? PastMap.Marks.NONE : differing);
            card.lift(member.equals(lifted));
            card.showArrivals(arrivals.getOrDefault(member, 0));
            card.relocate(place.bounds().getMinX(), place.bounds().getMinY());
        }
    }

    List<Edge> edges() {
        return edgeLayer.edges();
    }

    /// Returns the content of every member card on the map: from its node if it has one, otherwise
    /// from the layout. Creating nodes for a thousand zoomed-out or off-screen members would take
    /// seconds.
    List<CardContent> contents() {
        return layout.places().stream()
                .map(place -> cardOf(place).flatMap(MemberCard::content).orElse(place.card()))
                .toList();
    }

    /// Highlights a lane as the drop target; null clears the highlight.
    ///
    /// @param sentence describes the effect of the drop
    void markLane(@Nullable String lane, String sentence) {
        laneLayer.mark(lane, sentence);
    }
}
