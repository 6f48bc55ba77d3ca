package dev.pileus.desktop.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Phrase;
import dev.pileus.testkit.Slow;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/// The map in the whole window, and the inspector's effect on it.
@ExtendWith(Desktop.class)
@Slow
class MapRoomIT {
    @TempDir private static Path settings;

    private final SampleConsole console = SampleConsole.usual(settings);
    private final Lifetime lifetime = new Lifetime();

    @BeforeEach
    void showMap() {
        Desktop.act(() ->
                console.shell()
                        .views()
                        .add(
                                new MapView(console.shell(), console.cluster(), new NotedActions())
                                        .view(),
                                lifetime));
        Desktop.settle();
    }

    @AfterEach
    void close() {
        Desktop.act(lifetime::close);
        console.close();
    }

    @Test
    void cardsKeepTheirPlaceAndSizeBesideTheInspector() {
        console.photograph("room-map");
        assertThat(console.shows("#map-scroll")).isFalse();
        var card = bounds("#card-node3");

        console.click("#card-node3");
        select();
        console.awaitSaid("Safe to reboot?");
        console.photograph("room-held");
        assertThat(bounds("#card-node3")).isEqualTo(card);

        console.robot().moveTo(console.middleOf("#inspector"));
        Desktop.settle();
        assertThat(bounds("#card-node3")).isEqualTo(card);
        assertThat(console.shows("#map-scroll")).isTrue();

        Desktop.act(() -> console.shell().selection().select(new Entity.Member("node6")));
        console.photograph("room-scrolled");
        assertThat(bounds("#card-node6").getMaxX()).isLessThan(bounds("#inspector").getMinX());
        assertThat(bounds("#card-node3").getWidth()).isCloseTo(card.getWidth(), within(0.01));

        Desktop.act(() -> console.shell().selection().clear());
        Desktop.settle();
        assertThat(bounds("#card-node3")).isEqualTo(card);
    }

    @Test
    void aZoomedMapScrollsToTheSelectedCardAndBack() {
        Desktop.act(() -> ((MapStage) console.scene().lookup(".map-stage")).zoom(0.8));
        console.robot().moveTo(console.middleOf("#search"));
        var card = bounds("#card-node6");

        Desktop.act(() -> console.shell().selection().select(new Entity.Member("node6")));
        console.awaitSaid("Safe to reboot?");
        console.photograph("room-zoomed");
        assertThat(bounds(".map-stage").contains(card)).isFalse();
        assertThat(bounds(".map-stage").contains(bounds("#card-node6"))).isTrue();
        assertThat(console.shows("#map-scroll")).isTrue();

        Desktop.act(() -> console.shell().selection().clear());
        Desktop.settle();
        assertThat(bounds("#card-node6").getMinX()).isCloseTo(card.getMinX(), within(0.01));
    }

    @Test
    void aDragPastTheSideAndFitReachTheCoveredCards() {
        select();
        console.awaitSaid("Safe to reboot?");
        var map = bounds(".map-stage");
        assertThat(map.contains(bounds("#card-node6"))).isFalse();

        console.robot().moveTo(console.middleOf("#card-node3")).press(MouseButton.PRIMARY);
        console.robot()
                .robotContext()
                .getMouseRobot()
                .move(new Point2D(map.getMaxX() + 345, map.getCenterY()));
        console.robot().release(MouseButton.PRIMARY);
        Desktop.settle();
        assertThat(map.contains(bounds("#card-node6"))).isTrue();

        console.click("#map-fit");
        assertThat(map.contains(bounds("#card-node1"))).isTrue();
        assertThat(map.contains(bounds("#card-node6"))).isTrue();
    }

    @Test
    void lanesHaveOneSizeWithAndWithoutTheInspector() {
        var byDomain = bounds("#card-node6");
        console.click("#byGroup");
        var byGroup = bounds("#card-node6");
        Desktop.act(() -> console.shell().selection().select(new Entity.Member("node6")));
        console.awaitSaid("Safe to reboot?");

        console.click("#byDomain");
        console.photograph("room-lanes");
        assertThat(bounds("#card-node6").getWidth()).isCloseTo(byDomain.getWidth(), within(0.01));
        assertThat(bounds(".map-stage").contains(bounds("#card-node6"))).isTrue();

        console.click("#byGroup");
        assertThat(bounds("#card-node6").getWidth()).isCloseTo(byGroup.getWidth(), within(0.01));
    }

    @Test
    void theInspectorWaitsForTheEndOfADrag() {
        console.robot().moveTo(console.middleOf("#card-node3")).press(MouseButton.PRIMARY);
        select();
        console.robot().moveBy(40, 40);
        assertThat(console.shows("#inspector")).isFalse();

        console.robot().release(MouseButton.PRIMARY);
        console.awaitSaid("Safe to reboot?");
    }

    @Test
    void theInspectorDoesNotCoverTheTargetOfASecondClick() {
        console.click("#nav-members");
        var covered = new CompletableFuture<Boolean>();
        Desktop.act(() ->
                console.scene()
                        .addEventFilter(
                                MouseEvent.MOUSE_CLICKED,
                                _ ->
                                        FxThread.later(() ->
                                                covered.complete(
                                                        console.scene().lookup("#inspector")
                                                                != null))));
        var table = bounds(".entity-table");

        console.robot().clickOn(new Point2D(table.getMaxX() - 60, table.getMinY() + 60));

        console.awaitSaid("Safe to reboot?");
        assertThat(covered).isCompletedWithValue(false);
    }

    @Test
    void aSmallWindowKeepsTheCardsDetailAndTheInspectorsWidth() {
        console.resize(1100, 700);
        select();
        console.photograph("room-small");
        assertThat(console.shows(".member-card .chip")).isTrue();

        console.resize(1440, 900);
        Desktop.settle();
        var inspector = bounds("#inspector");
        assertThat(inspector.getWidth()).isEqualTo(340);

        console.robot()
                .moveTo(inspector.getMinX() - 1, inspector.getCenterY())
                .press(MouseButton.PRIMARY);
        // One jump: the headless toolkit sends later moves to the node below the pointer.
        console.robot()
                .robotContext()
                .getMouseRobot()
                .move(new Point2D(inspector.getMinX() - 101, inspector.getCenterY()));
        console.robot().release(MouseButton.PRIMARY);
        Desktop.settle();
        assertThat(bounds("#inspector").getWidth()).isCloseTo(440, within(3.0));
        console.resize(800, 600);
        Desktop.settle();
        console.resize(1440, 900);
        Desktop.settle();
        assertThat(bounds("#inspector").getWidth()).isCloseTo(440, within(3.0));
    }

    @ParameterizedTest
    @EnumSource(Language.class)
    void cutsNothingOfSilentMembersOrInTheNavigation(Language language) {
        var image = SampleCluster.evacuated("node2");
        var silent =
                Reachability.silent(Reachability.Probe.HEARTBEAT, Optional.of(SampleCluster.NOW));
        var members =
                image.members().stream()
                        .map(one -> one.name().matches("node[25]") ? one.with(silent) : one)
                        .toList();
        console.show(
                new ClusterImage(
                        image.takenAt(),
                        image.link(),
                        image.server(),
                        image.cluster(),
                        members,
                        image.groups(),
                        image.instances(),
                        image.operations(),
                        image.warnings(),
                        image.certificates(),
                        image.unread(),
                        image.definitions(),
                        Set.of(),
                        image.observations()));
        var entry =
                new View(
                        View.Place.SETTINGS,
                        MaterialDesignT.TUNE,
                        Phrase.of("settings.title"),
                        new SimpleObjectProperty<>(CountBadge.of(12)),
                        (_, _) -> new Region());
        Desktop.act(() -> {
            console.shell().views().add(entry, lifetime);
            console.shell().speak(language);
        });
        select();
        console.resize(1100, 700);
        console.photograph("room-silent-" + language);

        console.assertNothingCut("#view");
        console.click("#nav-settings");
        console.assertNothingCut(".navigation");
    }

    private void select() {
        Desktop.act(() -> console.shell().selection().select(new Entity.Member("node3")));
        Desktop.settle();
    }

    private Bounds bounds(String selector) {
        var node = console.node(selector);
        return FxThread.ask(() -> node.localToScreen(node.getLayoutBounds()));
    }
}
