package dev.pileus.desktop.map;

import static dev.pileus.desktop.map.MapSamples.reachable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.SampleCluster;
import dev.pileus.desktop.SceneRobot;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.map.MapActions.LaneMode;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.Reachability.Probe;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.JoinTimes;
import dev.pileus.model.cluster.state.Restarts;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.members.tokens.ExpectedMember;
import dev.pileus.model.members.tokens.JoinPlacement;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/// What the map shows of a cluster that is in trouble, still being read, or growing.
@ExtendWith(Desktop.class)
class MapStatesIT {
    private static final Reachability SILENT =
            Reachability.silent(Probe.REQUEST, Optional.of(SampleCluster.SILENT_SINCE));

    private final SceneRobot robot = new SceneRobot();

    @Test
    void theTraySaysWhetherAnEvacuatedMemberAnswers() {
        try (var window = new MapWindow()) {
            var evacuated = SampleCluster.evacuated("node3");
            window.show(reachable(evacuated, "node3", Reachability.UNPROBED));
            assertThat(window.texts(".tray-state"))
                    .containsExactly("Evacuated · not known to answer");
            window.show(evacuated);
            assertThat(window.texts(".tray-state")).containsExactly("Evacuated · online");

            window.show(MapSamples.loaded(reachable(evacuated, "node3", SILENT), "node2", 20));
            window.photograph("map-silent");
            assertThat(window.texts(".tray-state"))
                    .containsExactly("Evacuated · does not answer, noticed 15:41");
            assertThat(window.dumped("node3").status()).isEqualTo("Evacuated");
            assertThat(window.dumped("node3").reachability()).isEqualTo("silent");
            assertThat(window.texts(".lane-title"))
                    .containsExactlyInAnyOrder("rack-a", "▲ rack-b", "▲ rack-c");

            window.show(evacuated);
            assertThat(window.texts(".tray-state")).containsExactly("Evacuated · online");
            window.show(evacuated.withObservation(new Restarts(Set.of("node3"))));
            assertThat(window.texts(".tray-state")).containsExactly("Evacuated · online again");
        }
    }

    @Test
    void theTraySaysThatAnEvacuatedVoterIsNeededForQuorum() {
        try (var window = new MapWindow()) {
            window.show(SampleCluster.evacuated("node3"));
            assertThat(window.texts(".tray-card .needed")).isEmpty();

            window.show(reachable(SampleCluster.evacuated("node3"), "node5", SILENT));
            window.photograph("map-tray-needed");

            assertThat(window.texts(".tray-card .needed")).containsExactly("needed for quorum");
        }
    }

    @Test
    void aMemberThatHasJustGoneSilentIsNotGreen() {
        try (var window = new MapWindow()) {
            var failing = Reachability.failing(SampleCluster.SILENT_SINCE);
            window.show(reachable(SampleCluster.image(), "node3", failing));

            assertThat(window.shows("#card-node3 .tone-ok")).isFalse();
            assertThat(window.texts("#card-node3 .member-condition"))
                    .containsExactly("Does not answer");
            assertThat(window.dumped("node3").reachability()).isEqualTo("unknown");
        }
    }

    @Test
    void anOutdatedListShowsNothingGreenAndNoCrown() {
        try (var window = new MapWindow()) {
            var link = new Link.Interrupted(new Trouble.NoLeader("no leader"), SampleCluster.NOW);
            window.show(
                    MapSamples.mapped(
                            SampleCluster.interrupted(link),
                            one -> one.isSilent() ? one : one.with(Reachability.UNPROBED)));
            window.photograph("map-outdated");

            assertThat(window.shows(".tone-ok")).isFalse();
            assertThat(window.shows(".badge-leader")).isFalse();
            assertThat(window.texts("#card-node1 .badge")).contains("last known leader");
            assertThat(window.dumped("node1").current()).isFalse();
        }
    }

    @Test
    void cardsNameTheirInstancesAndShowOverload() {
        try (var window = new MapWindow()) {
            window.show(MapSamples.loaded(SampleCluster.image(), "node2", 20));

            assertThat(window.texts("#card-node1 .instance-name")).hasSize(9).contains("web-09");
            assertThat(window.texts(".load-bar.tone-danger .load-label"))
                    .containsExactly("Load 20.0");
            assertThat(window.bounds("#byDomain").getCenterY())
                    .isCloseTo(window.bounds(".view-title").getCenterY(), within(1.0));
        }
    }

    @Test
    void theRaftViewCountsTheVotesAndStandsInTheMiddle() {
        try (var window = new MapWindow()) {
            Desktop.act(() -> window.lanes.set(LaneMode.RAFT));
            window.show(SampleCluster.image());
            window.photograph("map-raft-healthy");
            assertThat(window.texts(".raft-value"))
                    .containsExactlyInAnyOrder(
                            "node1", "3 of 3 · 2 needed", "1 failure", "node2, node4");
            assertThat(window.bounds("#card-node1").getCenterX())
                    .isCloseTo(window.bounds(".map-stage").getCenterX(), within(1.0));

            window.show(reachable(SampleCluster.evacuated("node3"), "node3", SILENT));
            window.photograph("map-raft-silent");
            assertThat(window.texts(".raft-value"))
                    .containsExactlyInAnyOrder("node1", "2 of 3 · 2 needed", "no failure", "node4");
            assertThat(window.texts("#map-legend .label")).contains("no answer");
        }
    }

    @Test
    void aSmallWindowKeepsInstancesLoadTitlesAndZoomButtons() {
        try (var window = new MapWindow(Language.JAPANESE, Theme.DARK, 564, 442)) {
            var add =
                    Action.of(
                            MapMenu.ADD,
                            Phrase.verbatim("Add"),
                            MaterialDesignP.PLUS,
                            Entity.Console.class::isInstance,
                            _ -> {});
            Desktop.act(() -> window.menu.add(add, window.lifetime));
            window.show(SampleCluster.image());
            window.photograph("map-small");

            assertThat(window.shows("#card-node1 .load-bar")).isTrue();
            assertThat(window.bounds(".lane-title").getHeight()).isGreaterThan(14);
            assertThat(window.bounds("#map").contains(window.bounds(".zoom"))).isTrue();
            assertThat(window.shows(".zoom")).isTrue();
            robot.clickOn(window.onCard("node1", 20, 82));
            assertThat(window.asked()).containsExactly("select default/web-01");

            window.show(reachable(SampleCluster.evacuated("node3"), "node3", SILENT));
            window.photograph("map-small-silent");
            assertThat(window.bounds("#maintenance-tray").contains(window.bounds(".tray-card")))
                    .isTrue();
        }
    }

    @Test
    void saysWhatIsStillBeingRead() {
        try (var window = new MapWindow()) {
            window.show(MapSamples.reading(Part.MEMBERS));
            assertThat(window.shows("#map-loading")).isTrue();

            window.show(MapSamples.reading(Part.INSTANCES));
            assertThat(window.shows("#map-loading")).isFalse();
            assertThat(window.texts("#map-remark")).containsExactly("Reading the instances…");
        }
    }

    @Test
    void marksWhatAFailureWouldAffect() {
        try (var window = new MapWindow()) {
            window.show(SampleCluster.image());
            assertThat(window.shows("#map-what-if")).isFalse();
            robot.clickOn(window.middleOf("#map-maintenance")).clickOn("#menu-what-if");
            robot.clickOn(window.onCard("node3", 60, 20));
            window.photograph("map-what-if");
            assertThat(window.texts("#card-node3 .card-tag")).containsExactly("8 stop");
            assertThat(window.texts("#card-node4 .card-tag")).containsExactly("promoted");

            window.show(reachable(SampleCluster.image(), "node5", SILENT));
            assertThat(window.texts("#card-node4 .card-tag")).containsExactly("no quorum");

            robot.clickOn(window.middleOf("#map-what-if"));
            assertThat(window.texts(".card-tag")).isEmpty();
        }
    }

    @Test
    void smallCardsMarkTheInstancesThatAreNotKeptApart() {
        try (var window = new MapWindow()) {
            window.show(PlacementSamples.of(12));
            window.photograph("map-dots-broken");

            assertThat(window.shows(".instance-row")).isFalse();
            assertThat(FxThread.ask(() -> window.scene().getRoot().lookupAll(".rule-broken")))
                    .hasSize(2);
            var stage = FxThread.ask(() -> (MapStage) window.scene().lookup(".map-stage"));
            var dot = new InstanceDot("default", "db-1", "Running", InstanceDot.Tone.RUNNING);
            assertThat(FxThread.ask(() -> stage.facts().hint(dot)))
                    .isEqualTo("db-1 · Running · apart: db, not kept apart");
        }
    }

    @Test
    void theButtonsOfAnExpectedMemberTakeClicksBetweenOtherCards() {
        try (var window = new MapWindow()) {
            for (var title : List.of("Copy token", "Show steps", "Revoke")) {
                var action =
                        Action.of(
                                title.replace(' ', '.'),
                                Phrase.verbatim(title),
                                MaterialDesignP.PLUS,
                                Entity.ExpectedMember.class::isInstance,
                                _ -> window.actions.asked().add(title));
                Desktop.act(() -> window.menu.add(action, window.lifetime));
            }
            window.show(MapSamples.expecting("node7"));
            window.photograph("map-expected");

            for (var button : List.of("#do-Copy-token", "#do-Show-steps", "#do-Revoke")) {
                robot.clickOn(window.middleOf(button));
            }

            assertThat(window.asked()).containsExactly("Copy token", "Show steps", "Revoke");
            assertThat(window.bounds("#expected-node7").getWidth())
                    .isCloseTo(window.bounds("#card-node1").getWidth(), within(0.5));
        }
    }

    @Test
    void aServerThatThisWindowJoinsIsJoiningInItsLane() {
        try (var window = new MapWindow()) {
            var own = new ExpectedMember("node7", "rack-a", List.of("default"), Optional.empty());
            Desktop.act(() -> window.actions.joining.add(own));

            window.show(MapSamples.expecting("node7"));

            window.photograph("map-joining");
            assertThat(window.texts(".expected-state")).containsExactly("It is joining");
            var stage = FxThread.ask(() -> (MapStage) window.scene().lookup(".map-stage"));
            assertThat(FxThread.ask(() -> stage.shown().expected()))
                    .extracting(MapLayout.ExpectedPlace::lane)
                    .containsExactly("rack-a");
        }
    }

    @Test
    void anExpectedMemberKeepsACardInEachOfItsGroups() {
        try (var window = new MapWindow()) {
            var image = MapSamples.expectingIn("node7", List.of("edge", "gpu"));
            Desktop.act(() -> window.lanes.set(LaneMode.GROUPS));
            window.show(image);
            var cards = FxThread.ask(() -> window.scene().getRoot().lookupAll(".expected-card"));

            window.show(image);

            assertThat(FxThread.ask(() -> window.scene().getRoot().lookupAll(".expected-card")))
                    .hasSize(2)
                    .isEqualTo(cards);
        }
    }

    @Test
    void saysThatInstancesAreOutdatedAndThatAJoinHasStalled() {
        var join =
                new JoinPlacement(
                        "m5", "default", List.of(), SampleCluster.NOW, List.of(), List.of());
        var image =
                Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3")
                        .running("m1", "web")
                        .unread(UnreadPart.Part.INSTANCES, "timed out")
                        .certificate("server", "m5")
                        .config(JoinPlacement.key("m5"), join.value())
                        .image();
        try (var window = new MapWindow()) {
            window.show(
                    image.withObservation(
                            JoinTimes.seen(image, SampleCluster.NOW.minusSeconds(540))));
            window.photograph("map-stalled-join");

            assertThat(window.texts("#map-remark"))
                    .containsExactly("The instances shown may be outdated: timed out");
            assertThat(CardContent.allOf(image).values())
                    .flatExtracting(CardContent::dots)
                    .extracting(InstanceDot::tone)
                    .containsExactly(InstanceDot.Tone.UNKNOWN);
            assertThat(window.texts(".expected-state").getFirst()).startsWith("No progress since");
        }
    }

    @Test
    void theRaftViewNamesDatabaseClients() {
        try (var window = new MapWindow()) {
            window.show(
                    Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3", "m4")
                            .member("m4", "roles", List.of("database-client"))
                            .image());
            Desktop.act(() -> window.lanes.set(LaneMode.RAFT));

            window.photograph("map-raft-client");

            assertThat(window.texts(".raft-value")).endsWith("m4");
        }
    }
}
