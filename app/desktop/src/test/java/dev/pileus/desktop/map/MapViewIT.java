package dev.pileus.desktop.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SceneRobot;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.map.MapActions.LaneMode;
import dev.pileus.desktop.theme.Look;
import dev.pileus.desktop.theme.Screens;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.testkit.Slow;
import java.util.List;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.event.EventType;
import javafx.geometry.Point2D;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

@ExtendWith(Desktop.class)
@Slow
class MapViewIT {
    private final Lifetime lifetime = new Lifetime();
    private final Messages messages = new Messages(Language.ENGLISH, Desktop.CLOCK);
    private final Look look = FxThread.ask(() -> new Look(Theme.LIGHT, Language.ENGLISH));
    private final ObjectProperty<LaneMode> lanes =
            new SimpleObjectProperty<>(LaneMode.FAILURE_DOMAINS);
    private final NotedActions actions = new NotedActions();
    private final Actions menu = new Actions();
    private final MapController map =
            FxThread.ask(() -> new MapController(messages, look, actions, menu, lanes, lifetime));
    private final Stage stage = FxThread.ask(Stage::new);

    @BeforeEach
    void open() {
        FxThread.run(() -> {
            var scene = new Scene(Screens.MAP_VIEW.open(messages, map), 904, 582);
            look.dress(scene, lifetime);
            stage.setScene(scene);
            stage.show();
            map.show(SampleCluster.image());
        });
        Desktop.settle();
    }

    @AfterEach
    void close() {
        FxThread.run(() -> {
            lifetime.close();
            stage.close();
        });
    }

    @Test
    void showsTheSampleClusterInEveryView() {
        Desktop.photograph(stage.getScene(), "map-domains");
        FxThread.run(() -> lanes.set(LaneMode.GROUPS));
        Desktop.photograph(stage.getScene(), "map-groups");
        FxThread.run(() -> lanes.set(LaneMode.RAFT));
        Desktop.photograph(stage.getScene(), "map-raft");
        assertThat(edges()).isEqualTo(4);
    }

    @Test
    void namesLanesAndMembersFromFarAway() {
        var view = FxThread.ask(() -> (MapStage) stage.getScene().lookup(".map-stage"));
        Desktop.act(() -> view.lookThrough(new Camera(0.1, 100, 100)));
        Desktop.settle();

        var title =
                FxThread.ask(() -> {
                    var label = view.lookup(".lane-title");
                    return label.localToScene(label.getLayoutBounds());
                });
        assertThat(title.getHeight()).isGreaterThan(10);

        var place = FxThread.ask(() -> view.shown().places().getFirst());
        var mark =
                FxThread.ask(
                        () -> stage.getScene().getRoot().localToScreen(view.boundsInScene(place)));
        new SceneRobot().moveTo(mark.getCenterX(), mark.getCenterY());
        assertThat(tooltips()).anyMatch(hint -> hint.contains(place.card().member()));
    }

    @Test
    void describesAMemberWhenTheMouseRestsOnItsName() {
        new SceneRobot().moveTo(onCard("node1", 60, -8)).moveTo(onCard("node1", 60, 20));

        await().until(MapViewIT::tooltips, shown -> shown.toString().contains("node1"));
    }

    private static List<String> tooltips() {
        return FxThread.ask(() ->
                Window.getWindows().stream()
                        .filter(Tooltip.class::isInstance)
                        .map(hint -> ((Tooltip) hint).getText())
                        .toList());
    }

    @Test
    void standsForWhatTheSegmentsSay() {
        assertThat(laneTitles()).containsExactly("rack-a", "rack-b", "▲ rack-c");
        press("#byGroup");
        assertThat(laneTitles()).containsExactly("edge", "gpu", "▲ default");
        press("#byRaft");
        assertThat(laneTitles()).isEmpty();
        press("#byDomain");
        assertThat(laneTitles()).containsExactly("rack-a", "rack-b", "▲ rack-c");
        press("#byDomain");
        assertThat(laneTitles()).as("pressed twice").hasSize(3);
    }

    @Test
    void aClickOnADotIsAboutItsInstance() {
        var robot = new SceneRobot();
        robot.clickOn(onCard("node1", 20, 82));
        Desktop.photograph(stage.getScene(), "map-instance-marked");
        robot.clickOn(onCard("node1", 60, 20));

        assertThat(FxThread.ask(() -> List.copyOf(actions.asked())))
                .containsExactly("select default/web-01", "select node1");
    }

    @Test
    void aDoubleClickBesideTheCardsOfALaneAddsAMemberThere() {
        new SceneRobot().doubleClickOn(onCard("node1", 60, -8));

        assertThat(FxThread.ask(() -> List.copyOf(actions.asked()))).endsWith("add to rack-a");
    }

    @Test
    void soDoesItsMenu() {
        Desktop.act(() ->
                menu.add(
                        Action.of(
                                "member.add",
                                Phrase.verbatim("Add a member…"),
                                MaterialDesignP.PLUS,
                                Entity.Console.class::isInstance,
                                _ -> {}),
                        lifetime));
        var robot = new SceneRobot();
        robot.rightClickOn(onCard("node1", 60, -8));
        robot.clickOn("Add a member…");

        assertThat(FxThread.ask(() -> List.copyOf(actions.asked()))).endsWith("add to rack-a");
    }

    @Test
    void tellsWhatWasDroppedWhere() {
        drag(onCard("node3", 60, 20), () -> middleOf("#maintenance-tray"));
        drag(onCard("node3", 60, 20), () -> middleOf("#removal-bin"));
        drag(onCard("node1", 60, 20), () -> onCard("node3", 60, 20));
        drag(onCard("node1", 60, 20), () -> onCard("node2", 60, 20));
        drag(onCard("node1", 20, 82), () -> onCard("node3", 60, 20));

        assertThat(FxThread.ask(() -> List.copyOf(actions.asked())))
                .containsExactly(
                        "drop node3 on Maintenance[]",
                        "drop node3 on Bin[]",
                        "drop node1 on Lane[kind=FAILURE_DOMAINS, name=rack-b, from=rack-a,"
                                + " leaves=false]",
                        "drop web-01 on OtherMember[name=node3]");
        assertThat(FxThread.ask(() -> stage.getScene().lookup("#removal-bin").isVisible()))
                .isFalse();
    }

    @Test
    void severalMembersAreDraggedTogether() {
        var robot = new SceneRobot();
        robot.clickOn(onCard("node1", 60, 20));
        controlClick("#card-node2");
        Desktop.photograph(stage.getScene(), "map-several-marked");
        drag(onCard("node1", 60, 20), () -> onCard("node3", 60, 20));
        robot.clickOn(onCard("node2", 60, 20));

        assertThat(FxThread.ask(() -> List.copyOf(actions.asked())))
                .containsExactly(
                        "select node1",
                        "select node1, node2",
                        "drop node1, node2 on Lane[kind=FAILURE_DOMAINS, name=rack-b, from=rack-a,"
                                + " leaves=false]",
                        "select node2");
    }

    @Test
    void shiftTakesAMemberOutOfTheGroupThatItComesFrom() {
        FxThread.run(() -> {
            var card = stage.getScene().lookup("#card-node1");
            var from = card.localToScene(60, 20);
            var to = stage.getScene().lookup("#card-node3").localToScene(60, 20);
            card.fireEvent(mouse(MouseEvent.MOUSE_PRESSED, from, true, false));
            card.fireEvent(mouse(MouseEvent.MOUSE_DRAGGED, from.add(12, 12), true, false));
            card.fireEvent(mouse(MouseEvent.MOUSE_DRAGGED, to, true, false));
            card.fireEvent(mouse(MouseEvent.MOUSE_RELEASED, to, true, false));
        });
        assertThat(FxThread.ask(() -> List.copyOf(actions.asked())))
                .containsExactly(
                        "drop node1 on Lane[kind=FAILURE_DOMAINS, name=rack-b, from=rack-a,"
                                + " leaves=true]");
    }

    /// The headless robot forgets the keys that are down.
    private void controlClick(String selector) {
        FxThread.run(() -> {
            var card = stage.getScene().lookup(selector);
            var point = card.localToScene(60, 20);
            for (var type :
                    List.of(
                            MouseEvent.MOUSE_PRESSED,
                            MouseEvent.MOUSE_RELEASED,
                            MouseEvent.MOUSE_CLICKED)) {
                card.fireEvent(mouse(type, point, false, true));
            }
        });
        Desktop.settle();
    }

    static MouseEvent mouse(
            EventType<MouseEvent> type, Point2D point, boolean shift, boolean control) {
        return new MouseEvent(
                type,
                point.getX(),
                point.getY(),
                point.getX(),
                point.getY(),
                MouseButton.PRIMARY,
                1,
                shift,
                control,
                false,
                false,
                true,
                false,
                false,
                false,
                false,
                true,
                null);
    }

    /// @param to asked when the drag has begun: the bin appears only then
    private void drag(Point2D from, Supplier<Point2D> to) {
        var robot = new SceneRobot();
        robot.moveTo(from).press(MouseButton.PRIMARY).moveTo(from.add(12, 12));
        Desktop.settle();
        robot.moveTo(to.get());
        Desktop.photograph(stage.getScene(), "map-drag");
        robot.release(MouseButton.PRIMARY);
        Desktop.settle();
    }

    private Point2D middleOf(String selector) {
        return FxThread.ask(() -> {
            var node = stage.getScene().lookup(selector);
            var bounds = node.localToScreen(node.getLayoutBounds());
            return new Point2D(bounds.getCenterX(), bounds.getCenterY());
        });
    }

    private Point2D onCard(String member, double x, double y) {
        return FxThread.ask(() -> stage.getScene().lookup("#card-" + member).localToScreen(x, y));
    }

    private void press(String segment) {
        Desktop.act(() -> ((ToggleButton) stage.getScene().lookup(segment)).fire());
        Desktop.settle();
    }

    private List<String> laneTitles() {
        return FxThread.ask(() ->
                stage.getScene().getRoot().lookupAll(".lane-title").stream()
                        .map(title -> ((Label) title).getText())
                        .sorted()
                        .toList());
    }

    private long edges() {
        return map.dump(new MapDump.Pills("", "")).edges().size();
    }
}
