package dev.pileus.desktop.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.pileus.base.Deadline;
import dev.pileus.desktop.CutTexts;
import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SampleConsole;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.View;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Phrase;
import dev.pileus.testkit.Slow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/// The map in the whole window, and the inspector's effect on it.
@ExtendWith(Desktop.class)
@Slow
class MapRoomIT {
    @TempDir private static Path settings;

    private final SampleConsole console = SampleConsole.usual(settings);
    private final Lifetime lifetime = new Lifetime();
    private final NotedActions actions = new NotedActions();

    @BeforeEach
    void showMap() {
        Desktop.act(() ->
                console.shell()
                        .views()
                        .add(
                                new MapView(console.shell(), console.cluster(), actions).view(),
                                lifetime));
        Desktop.settle();
    }

    @AfterEach
    void close() {
        Desktop.act(lifetime::close);
        console.close();
    }

    @ParameterizedTest
    @CsvSource({"1378, 833, ENGLISH, LIGHT", "1280, 720, JAPANESE, DARK"})
    void theLanesNarrowBesideTheInspector(int width, int height, Language language, Theme theme) {
        console.resize(width, height);
        Desktop.act(() -> {
            console.shell().speak(language);
            console.shell().look().show(theme);
        });
        console.photograph("room-map-" + width);
        var card = bounds("#card-node6");
        var zoom = bounds(".zooming");

        select();
        console.awaitClickable("#inspector-close");
        console.photograph("room-inspector-" + width);
        for (var member : SampleCluster.image().members()) {
            assertThat(bounds(".map-stage").contains(bounds("#card-" + member.name()))).isTrue();
        }
        assertThat(bounds(".map-stage").getMaxX()).isLessThan(bounds("#inspector").getMinX());
        assertThat(bounds(".zooming").getMinY()).isEqualTo(zoom.getMinY());

        console.click("#inspector-close");
        assertThat(console.shows("#inspector")).isFalse();
        assertThat(bounds("#card-node6")).isEqualTo(card);
    }

    @ParameterizedTest
    @CsvSource({"1378, 833", "1280, 720"})
    void threeMembersKeepTheirRowsBesideTheInspector(int width, int height) {
        console.resize(width, height);
        console.show(SampleCluster.without("node2", "node4", "node6"));

        select();
        console.photograph("room-three-" + width);

        assertThat(console.shows("#card-node5 .instance-row")).isTrue();
        assertThat(FxThread.ask(() -> CutTexts.in(console.node("#view")))).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"MAP", "MEMBERS"})
    void escapeClosesTheInspectorUntilTheNextSelection(View.Place place) {
        Desktop.act(() -> console.shell().views().show(place));
        select();
        console.awaitClickable("#inspector-close");

        console.robot().push(KeyCode.ESCAPE);
        Desktop.settle();
        assertThat(console.shows("#inspector")).isFalse();

        select();
        assertThat(console.shows("#inspector")).isTrue();
    }

    @Test
    void aZoomedMapKeepsItsCardsAndPansToTheSelectedOne() {
        Desktop.act(() -> ((MapStage) console.scene().lookup(".map-stage")).zoom(0.9));
        var card = bounds("#card-node6");

        Desktop.act(() -> console.shell().selection().select(new Entity.Member("node6")));
        console.awaitSaid("Safe to reboot?");
        console.photograph("room-zoomed");

        assertThat(bounds(".map-stage").contains(card)).isFalse();
        assertThat(bounds("#card-node6").getMaxX()).isLessThan(bounds("#inspector").getMinX());
        assertThat(bounds("#card-node6").getWidth()).isCloseTo(card.getWidth(), within(0.01));
    }

    @Test
    void aDoubleClickStaysWithTheCardThatMovesAwayAfterTheFirstClick() {
        var card = bounds("#card-node3");
        var point = new Point2D(card.getMaxX() - 20, card.getMinY() + 12);

        console.robot().moveTo(point);
        click(point, 1);
        select();
        assertThat(bounds("#card-node3").contains(point)).isFalse();
        click(point, 2);

        assertThat(FxThread.ask(() -> List.copyOf(actions.asked())))
                .containsExactly("select node3", "select node3", "inspect node3");
    }

    /// Sends a click with a given count, however long the previous one is ago.
    private void click(Point2D screen, int count) {
        var stage = console.node(".map-stage");
        for (var type :
                List.of(
                        MouseEvent.MOUSE_PRESSED,
                        MouseEvent.MOUSE_RELEASED,
                        MouseEvent.MOUSE_CLICKED)) {
            Desktop.act(() -> {
                var at = stage.localToScene(stage.screenToLocal(screen));
                stage.fireEvent(
                        new MouseEvent(
                                type,
                                at.getX(),
                                at.getY(),
                                screen.getX(),
                                screen.getY(),
                                MouseButton.PRIMARY,
                                count,
                                false,
                                false,
                                false,
                                false,
                                false,
                                false,
                                false,
                                false,
                                false,
                                true,
                                null));
            });
        }
    }

    @Test
    void theFirstMapIsLaidOutBeforeItsSurroundingsAndStaysInPlace() {
        var surrounded = console.shell().views().surrounded();
        var firstMap = new CompletableFuture<Boolean>();
        Desktop.act(() -> {
            surrounded.set(false);
            console.cluster().clear();
            console.cluster()
                    .afterFirstMap(() -> firstMap.complete(console.shows("#card-node6")), lifetime);
        });
        console.photograph("room-reading");
        assertThat(firstMap).isNotDone();

        console.show(SampleCluster.image());
        assertThat(firstMap).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(true);
        console.photograph("room-first");
        assertThat(List.of("#nav-members", "#search")).noneMatch(console::shows);
        var card = bounds("#card-node6");

        Desktop.act(() -> surrounded.set(true));
        Desktop.settle();
        assertThat(List.of("#nav-members", "#search")).allMatch(console::shows);
        assertThat(bounds("#card-node6")).isEqualTo(card);
    }

    @Test
    void theTrayIsOneLineUntilItHoldsAMember() {
        assertThat(bounds("#maintenance-tray").getHeight()).isLessThan(32);
        assertThat(console.says("Drag a member here to evacuate it.")).isTrue();
        var zoom = bounds(".zooming");

        console.show(SampleCluster.evacuated("node2"));
        console.photograph("room-tray");

        assertThat(bounds("#maintenance-tray").contains(bounds(".tray-card"))).isTrue();
        assertThat(bounds(".map-stage").intersects(bounds("#maintenance-tray"))).isFalse();
        assertThat(bounds(".zooming")).isEqualTo(zoom);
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
                                MouseEvent.MOUSE_RELEASED, _ -> reportEarlyInspector(covered)));
        var table = bounds(".entity-table");

        console.robot().clickOn(new Point2D(table.getMaxX() - 60, table.getMinY() + 60));

        console.awaitSaid("Safe to reboot?");
        assertThat(covered).isCompletedWithValue(false);
    }

    /// Looks after the tasks that the release of the button queues. A stalled thread may get there
    /// only when a double click is over.
    private void reportEarlyInspector(CompletableFuture<Boolean> covered) {
        var secondClick = Deadline.in(Duration.ofMillis(450));
        Runnable look =
                () ->
                        covered.complete(
                                console.scene().lookup("#inspector") != null
                                        && !secondClick.passed());
        FxThread.later(() -> FxThread.later(look));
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
