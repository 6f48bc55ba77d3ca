package dev.pileus.desktop.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SceneRobot;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javafx.event.Event;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/// Cards that have the room to list their instances.
@ExtendWith(Desktop.class)
class MapRowsIT {
    private final SceneRobot robot = new SceneRobot();
    private final MapWindow window = new MapWindow(Language.ENGLISH, Theme.LIGHT, 1244, 720);

    @AfterEach
    void close() {
        window.close();
    }

    @Test
    void aCardIsAsTallAsItsRowsAndGivesFigures() {
        window.show(PlacementSamples.of(3));

        window.photograph("map-rows");
        assertThat(window.texts("#card-node1 .gauge-figure"))
                .containsExactlyInAnyOrder("9.9 on 16 CPUs", "54 of 64 GiB");
        assertThat(window.texts("#map-summary")).containsExactly("3 members · 10 instances");
        assertThat(window.texts(".chip:broken")).containsExactly("apart: db", "apart: db");
        assertThat(
                        FxThread.ask(() ->
                                window.scene()
                                        .lookup("#card-node1 .instance-row")
                                        .getAccessibleText()))
                .startsWith("db-1")
                .endsWith("apart: db, not kept apart · 10.20.0.11");
        assertThat(
                        window.bounds("#card-node1").getHeight()
                                - window.bounds("#card-node3").getHeight())
                .isCloseTo(3 * 32, within(0.5));
    }

    @Test
    void aFigureThatIncludesACacheSaysSo() {
        var scene =
                Scene.of(Software.INCUS_NEWEST, "m1", "m2")
                        .pool("tank", "zfs")
                        .add(Guest.running("db").vm().with("limits.memory", "16GiB"));
        window.show(scene.uses("m1", 80, 0).uses("m2", 4, 0).image());
        window.photograph("map-rows-cache");
        assertThat(window.texts("#card-m1 .gauge-figure")).contains("≤ 80 of 128 GiB");
        var figure =
                FxThread.ask(() ->
                        window.scene().getRoot().lookupAll("#card-m1 .gauge-figure").stream()
                                .map(Label.class::cast)
                                .filter(label -> label.getText().endsWith("GiB"))
                                .findFirst()
                                .orElseThrow());

        robot.moveTo(FxThread.ask(() -> figure.localToScreen(5, 5)));
        Desktop.settle();

        assertThat(FxThread.ask(() -> figure.getTooltip().getText()))
                .contains("Up to 64 GiB of it may be the cache of ZFS");
    }

    @Test
    void whatIsUnknownSaysSo() {
        var image =
                MapSamples.mapped(
                        PlacementSamples.of(3),
                        one ->
                                new MemberImage(
                                        one.member(),
                                        Optional.empty(),
                                        List.of(),
                                        Optional.empty()));
        var silent = Reachability.silent(Reachability.Probe.REQUEST, Optional.empty());
        window.show(MapSamples.reachable(image, "node3", silent));
        window.photograph("map-rows-unknown");

        assertThat(window.texts("#card-node1 .gauge-figure")).containsExactly("unknown", "unknown");
        assertThat(window.texts("#card-node3 .gauge-figure")).isEmpty();
        assertThat(window.texts("#card-node3 .instance-row .row-note")).containsOnly("Unknown");
        assertThat(window.texts("#card-node1 .needed")).containsExactly("needed for quorum");
        assertThat(window.texts("#map-summary")).containsExactly("3 members · 10 instances");
    }

    @Test
    void zoomingInKeepsACardInSight() {
        var names = IntStream.rangeClosed(1, 100).mapToObj(number -> "m" + number).toList();
        var scene = Scene.of(Software.INCUS_NEWEST, names.toArray(String[]::new));
        names.forEach(
                name -> scene.member(name, "failure_domain", "rack-" + names.indexOf(name) % 20));
        window.show(scene.image());

        robot.clickOn("#zoom");

        await().untilAsserted(
                        () -> assertThat(window.texts(".member-card .member-name")).isNotEmpty());
    }

    @Test
    void rowsKeepTheirOrderAndNameTheirProject() {
        var scene =
                Scene.of(Software.INCUS_NEWEST, "node1")
                        .running("node1", "web-10", "web-2")
                        .add(Guest.stopped("pay").in("shop").on("node1"));

        window.show(scene.image());

        assertThat(window.texts(".instance-row .row-name"))
                .containsExactly("pay (shop)", "web-2", "web-10");
    }

    @Test
    void lanesEndBelowTheTallestCard() {
        window.show(PlacementSamples.of(3));

        assertThat(window.bounds(".lane").getMaxY() - window.bounds("#card-node1").getMaxY())
                .isBetween(8.0, 24.0);
    }

    @Test
    void aLongListKeepsWhatBreaksARuleAndCountsTheRest() {
        var many = IntStream.range(10, 40).mapToObj(i -> "1 a" + i + " 1").toArray(String[]::new);
        window.show(PlacementSamples.of(3, many));

        var names = window.texts("#card-node1 .row-name");
        assertThat(names).contains("db-1", "db-2").doesNotContain("web-1");
        assertThat(window.texts("#card-node1 .row-more"))
                .containsExactly(35 - names.size() + " more");
        assertThat(window.bounds(".map-stage").contains(window.bounds("#card-node1"))).isTrue();
    }

    @Test
    void aRowIsSelectedDraggedAndHasItsMenu() {
        var restart =
                Action.of(
                        "instance.restart",
                        Phrase.verbatim("Restart it"),
                        MaterialDesignP.PLUS,
                        Entity.Instance.class::isInstance,
                        one -> window.actions.asked().add("restart " + one.name()));
        Desktop.act(() -> window.menu.add(restart, window.lifetime));
        window.show(PlacementSamples.of(3));
        var row = window.middleOf("#card-node2 .instance-row");

        robot.moveTo(row).press(MouseButton.PRIMARY).moveTo(row.add(12, 12));
        robot.moveTo(window.onCard("node3", 60, 20));
        Desktop.settle();
        assertThat(window.texts("#card-node3 .card-tag")).containsExactly("+1");
        robot.release(MouseButton.PRIMARY);
        robot.rightClickOn(row);
        robot.clickOn("Restart it");
        Desktop.settle();

        assertThat(window.asked())
                .containsExactly(
                        "drop build on OtherMember[name=node3]",
                        "select default/build",
                        "restart build");
        assertThat(window.texts(".instance-ring .row-name")).containsExactly("build");
    }

    @Test
    void shiftAndArrowsWalkTheRows() {
        window.show(PlacementSamples.of(3));

        press(KeyCode.DOWN, false);
        press(KeyCode.DOWN, true);
        press(KeyCode.DOWN, true);
        press(KeyCode.ENTER, false);
        press(KeyCode.RIGHT, false);

        assertThat(window.asked())
                .containsExactly(
                        "select node1",
                        "select default/db-1",
                        "select default/db-2",
                        "inspect default/db-2",
                        "select node2");
    }

    @Test
    void fromFartherAwayTheRowsBecomeDots() {
        window.show(PlacementSamples.of(3));

        zoom(0.6);
        window.photograph("map-rows-far");

        assertThat(window.shows(".instance-row")).isFalse();
        assertThat(window.shows("#card-node3 .load-bar")).isTrue();
    }

    @Test
    void aDragThatMissesTheCardsLeavesAFittingMapInPlace() {
        window.show(PlacementSamples.of(3));
        var before = window.bounds("#card-node1");
        var beside = window.onCard("node3", 60, 400);

        robot.moveTo(beside).press(MouseButton.PRIMARY).moveTo(beside.add(-600, -200));
        robot.release(MouseButton.PRIMARY);
        Desktop.settle();

        assertThat(window.bounds("#card-node1")).isEqualTo(before);
    }

    @Test
    void aLoadWithoutHistoryIsABar() {
        window.show(MapSamples.loaded(PlacementSamples.of(3), "node2", 9));
        window.photograph("map-rows-first-load");

        assertThat(window.shows("#card-node2 .gauge.tone-danger .load-track")).isTrue();
        assertThat(window.bounds("#card-node1 .gauge-area").getHeight()).isGreaterThan(10);
    }

    @Test
    void everyRoleAndGroupIsShownOrCountedAtEachZoom() {
        var scene = Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3");
        scene.member("m2", "roles", List.of("database", "event-hub", "ovn-chassis"));
        scene.member("m2", "groups", List.of("default", "gpu", "fast-disks", "production"));
        scene.member("m3", "groups", List.of("default", "gpu"));
        List.of("m1", "m2", "m3").forEach(name -> scene.member(name, "failure_domain", name));
        window.show(scene.image());

        assertThat(window.texts("#card-m3 .group-chip")).containsExactly("gpu");
        for (var detail : List.of(Detail.FULL, Detail.MEDIUM, Detail.COMPACT)) {
            window.photograph("map-chips-" + detail);
            int shown =
                    window.texts("#card-m2 .badge").size()
                            + window.texts("#card-m2 .group-chip").size();
            assertThat(window.texts("#card-m2 .chip-more")).containsExactly("+" + (6 - shown));
            zoom(0.6);
        }
    }

    @Test
    void aMemberGetsItsCardBackAfterZoomingFarOut() {
        window.show(PlacementSamples.of(3));
        var card = FxThread.ask(() -> window.scene().lookup("#card-node1"));

        zoom(0.1);
        assertThat(window.shows(".member-card")).isFalse();
        zoom(10);

        assertThat(FxThread.ask(() -> window.scene().lookup("#card-node1"))).isSameAs(card);
        assertThat(window.shows("#card-node1 .instance-row")).isTrue();
    }

    @Test
    void severalInstancesAreSelectedAndShareAMenu() {
        var apart =
                Action.of(
                        "instance.apart",
                        Phrase.verbatim("Part them"),
                        MaterialDesignP.PLUS,
                        _ -> true,
                        subject -> window.actions.asked().add("part " + subject.all().size()));
        Desktop.act(() -> window.menu.add(apart, window.lifetime));
        window.show(PlacementSamples.of(3));
        var second = window.middleOf("#card-node3 .instance-row");

        robot.clickOn(window.middleOf("#card-node2 .instance-row"));
        // The headless robot sends no modifier with a click.
        Desktop.act(() -> {
            var row = window.scene().lookup("#card-node3 .instance-row");
            for (var type : List.of(MouseEvent.MOUSE_PRESSED, MouseEvent.MOUSE_RELEASED)) {
                row.fireEvent(MapViewIT.mouse(type, row.localToScene(40, 10), false, true));
            }
        });
        robot.rightClickOn(second).clickOn("Part them");
        Desktop.settle();

        assertThat(window.asked()).endsWith("select default/build, default/mail", "part 2");
        assertThat(window.texts(".instance-ring .row-name"))
                .containsExactlyInAnyOrder("build", "mail");
    }

    @Test
    void anEvacuationShowsItsInstancesOnTheirWay() {
        Desktop.act(() ->
                window.actions.underway.put(
                        "m1", new MapActions.TrayProgress(0.2, "Evacuating m1")));
        window.show(migrating("Evacuating", "m1", "to \"m2\": rootfs: 42%"));
        window.photograph("map-rows-evacuating");

        assertThat(window.texts(".tray-card .instance-name"))
                .containsExactlyInAnyOrder("web", "db", "mail", "queue");
        assertThat(window.texts("#card-m2 .instance-row:arrives .row-note"))
                .containsExactly("from m1");

        window.show(migrating("Evacuating", "m2", "to \"m2\""));
        assertThat(window.texts("#card-m2 .row-name")).containsExactly("web");
        assertThat(window.shows(".instance-row:arrives")).isFalse();

        window.show(migrating("Restoring", "m2", "from \"m2\""));
        assertThat(window.texts("#card-m2 .instance-row:leaves .row-note"))
                .containsExactly("to m1");
    }

    private static ClusterImage migrating(String status, String location, String direction) {
        return Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3")
                .member("m1", "status", status)
                .running("m1", "db", "mail", "queue")
                .running(location, "web")
                .evacuating("m1", "Migrating \"web\" in project \"default\" " + direction)
                .image();
    }

    private void zoom(double factor) {
        Desktop.act(() -> ((MapStage) window.scene().lookup(".map-stage")).zoom(factor));
        Desktop.settle();
    }

    private void press(KeyCode key, boolean shift) {
        var event = new KeyEvent(KeyEvent.KEY_PRESSED, "", "", key, shift, false, false, false);
        Desktop.act(() -> Event.fireEvent(window.scene().getRoot(), event));
    }
}
