package dev.pileus.desktop.map;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SceneRobot;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.text.Language;
import java.util.concurrent.atomic.AtomicBoolean;
import javafx.event.Event;
import javafx.geometry.Point2D;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.layout.Pane;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(Desktop.class)
class MapDragIT {
    private final SceneRobot robot = new SceneRobot();

    @Test
    void aDragNeitherMovesTheMapNorCoversItsForecast() {
        for (var size : new Point2D[] {new Point2D(904, 642), new Point2D(564, 442)}) {
            try (var window =
                    new MapWindow(Language.ENGLISH, Theme.LIGHT, size.getX(), size.getY())) {
                window.show(SampleCluster.image());
                var before = window.bounds("#card-node4");

                hold(window.onCard("node3", 60, 20));
                moveTo(window.middleOf("#maintenance-tray"));
                window.photograph("map-drag-tray-" + (int) size.getX());

                assertThat(window.bounds("#card-node4")).isEqualTo(before);
                assertThat(window.texts(".drag-picture")).containsExactly("node3");
                assertThat(window.bounds(".drag-picture").getHeight()).isLessThan(36);
                assertThat(window.bounds(".drag-picture").getMaxY())
                        .isLessThanOrEqualTo(window.bounds("#maintenance-tray").getMinY());
                assertThat(
                                window.bounds("#maintenance-tray")
                                        .contains(window.bounds(".tray-quorum")))
                        .isTrue();
                robot.release(MouseButton.PRIMARY);
            }
        }
    }

    @Test
    void arrivalsShowOnlyOverTargetsThatMoveInstances() {
        try (var window = new MapWindow()) {
            window.show(SampleCluster.image());

            hold(window.onCard("node3", 60, 20));
            moveTo(window.middleOf("#maintenance-tray"));
            assertThat(window.texts(".card-tag")).containsExactlyInAnyOrder("+3", "+3", "+2");
            assertThat(
                            window.bounds("#card-node5")
                                    .contains(window.bounds("#card-node5 .card-tag")))
                    .isTrue();

            moveTo(window.middleOf("#card-node1"));
            assertThat(window.texts(".card-tag")).isEmpty();
            robot.release(MouseButton.PRIMARY);
        }
    }

    @Test
    void theLabelOfAnInstanceNamesItAndStaysOnTheMap() {
        try (var window = new MapWindow()) {
            window.show(SampleCluster.image());

            hold(window.onCard("node1", 20, 82));
            moveTo(window.onCard("node5", 225, 60));
            window.photograph("map-drag-instance");

            assertThat(window.texts(".drag-picture"))
                    .containsExactly("web-01\nIt stops, moves to node5 and starts again there.");
            assertThat(window.bounds(".drag-picture").getMaxX())
                    .isLessThanOrEqualTo(window.bounds(".map-stage").getMaxX() + 1);
            robot.release(MouseButton.PRIMARY);
        }
    }

    @Test
    void aDropAboveTheLanesAsksForANewFailureDomain() {
        try (var window = new MapWindow()) {
            window.show(SampleCluster.image());

            hold(window.onCard("node3", 60, 20));
            moveTo(window.middleOf("#new-domain"));
            window.photograph("map-new-domain");
            robot.release(MouseButton.PRIMARY);
            Desktop.settle();

            assertThat(window.asked()).containsExactly("drop node3 on NewDomain[]");
            assertThat(window.shows("#new-domain")).isFalse();
        }
    }

    @Test
    void aMapThatHasLeftTheSceneTakesNoKeys() {
        try (var window = new MapWindow()) {
            window.show(SampleCluster.image());
            var arrived = new AtomicBoolean();
            hold(window.onCard("node3", 60, 20));

            Desktop.act(() -> {
                var other = new Pane();
                other.setOnKeyPressed(_ -> arrived.set(true));
                window.scene().setRoot(other);
                Event.fireEvent(
                        other,
                        new KeyEvent(
                                KeyEvent.KEY_PRESSED,
                                "",
                                "",
                                KeyCode.ESCAPE,
                                false,
                                false,
                                false,
                                false));
            });
            robot.release(MouseButton.PRIMARY);

            assertThat(arrived).isTrue();
        }
    }

    private void hold(Point2D point) {
        robot.moveTo(point).press(MouseButton.PRIMARY);
        moveTo(point.add(12, 12));
    }

    private void moveTo(Point2D point) {
        robot.moveTo(point);
        Desktop.settle();
    }
}
