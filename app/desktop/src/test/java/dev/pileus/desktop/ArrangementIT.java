package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Entity;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import javafx.geometry.Point2D;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Members get other failure domains, and instances other members, in the hands of a user; and all
/// of it can be taken back.
@RealIncus
@RealPileus
@ExtendWith(Desktop.class)
class ArrangementIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir private Path settings;
    private final SceneRobot robot = new SceneRobot();

    @Test
    void editsMembers(IncusCluster cluster) throws Exception {
        try (var window = open(cluster)) {
            window.clickCard("m2");
            window.awaitSaid("The database keeps 2 of 3 votes and works.");
            robot.push(KeyCode.F2);
            window.type("#member-domain", "rack-z");
            window.type("#member-user-keys", "user.rack=7");
            window.photograph("member-edit-" + cluster.getClass().getSimpleName());
            cluster.client("cluster", "set", "m2", "user.by=another");
            window.click("#wizard-next");
            awaitDomain(cluster, "m2", "rack-z");
            assertThat(cluster.clusterMember("m2").config())
                    .containsEntry("user.rack", "7")
                    .containsEntry("user.by", "another");

            window.awaitImage("two lanes", TIMEOUT, _ -> window.card("m2").lane().equals("rack-z"));
            window.dismissNotices();
            robot.drag(pointOn(window, "m1"), pointOn(window, "m2"));
            awaitDomain(cluster, "m1", "rack-z");

            window.awaitNotice();
            robot.clickOn("Undo");
            awaitDomain(cluster, "m1", "default");

            window.dismissNotices();
            window.clickCard("m1");
            window.awaitSaid("If all of default fails: The database stops");
            window.photograph("domain-fails-" + cluster.getClass().getSimpleName());
            movesTwoAtOnce(window, cluster);
            window.clickCard("m2");
            robot.push(KeyCode.F2);
            window.type("#member-domain", "default");
            window.type("#member-user-keys", "");
            window.click("#wizard-next");
            awaitDomain(cluster, "m2", "default");
        }
        assertThat(cluster.clusterMember("m2").config()).doesNotContainKeys("user.rack", "user.by");
    }

    @Test
    void makesTheFirstFailureDomainByDrag(IncusCluster incus) throws Exception {
        try (var window = open(incus)) {
            robot.drag(pointOn(window, "m2"), window.middleOf("#new-domain"));
            window.type("#new-domain-name", "rack-n");
            window.photograph("new-domain");
            window.click("#wizard-next");
            awaitDomain(incus, "m2", "rack-n");

            window.awaitNotice();
            robot.clickOn("Undo");
            awaitDomain(incus, "m2", "default");
        }
    }

    private void movesTwoAtOnce(LiveConsole window, RealCluster cluster) {
        FxThread.run(() ->
                window.console()
                        .shell()
                        .selection()
                        .select(
                                new Entity.Several(
                                        List.of(
                                                new Entity.Member("m1"),
                                                new Entity.Member("m3")))));
        Desktop.settle();
        robot.drag(pointOn(window, "m1"), pointOn(window, "m2"));
        awaitDomain(cluster, "m1", "rack-z");
        awaitDomain(cluster, "m3", "rack-z");
        window.awaitNotice();
        robot.clickOn("Undo");
        window.awaitImage(
                "both are back",
                TIMEOUT,
                _ ->
                        window.card("m1").lane().equals("default")
                                && window.card("m3").lane().equals("default"));
        window.dismissNotices();
    }

    @Test
    void keepsWhatWasFilledInWhenIncusRefuses(IncusCluster cluster) throws Exception {
        cluster.client("cluster", "group", "create", "gpu");
        try (var window = open(cluster)) {
            window.awaitImage("the group", TIMEOUT, image -> image.groups().size() == 2);
            window.clickCard("m2");
            robot.push(KeyCode.F2);
            window.type("#member-description", "given up");
            window.click("#wizard-cancel");
            robot.push(KeyCode.F2);
            window.click("#member-group-gpu");
            window.type("#member-description", "by the door");
            cluster.client("cluster", "group", "delete", "gpu");
            window.click("#wizard-next");
            window.awaitNotice();
            window.photograph("member-edit-refused");
            assertThat(cluster.clusterMember("m2").description()).isEmpty();

            robot.clickOn("Edit again");
            window.awaitClickable("#wizard-next");
            window.click("#wizard-next");
            await("the description")
                    .atMost(TIMEOUT)
                    .until(() -> cluster.clusterMember("m2").description().equals("by the door"));
            cluster.client("cluster", "set", "m2", "--property", "description=");
        }
    }

    @Test
    void restoresAMemberIntoAnotherFailureDomain(PileusCluster pileus) throws Exception {
        pileus.client("cluster", "set", "m2", "--property", "failure_domain=rack-z");
        pileus.client("cluster", "evacuate", "m1", "--force");
        try (var window = open(pileus)) {
            window.clickCard("m1");
            robot.drag(window.middleOf("#card-m1"), pointOn(window, "m2"));
            window.awaitSaid("Restore m1");
            window.click("#plan-run");
            awaitDomain(pileus, "m1", "rack-z");
            pileus.awaitOnline();
        }
        for (var name : List.of("m1", "m2")) {
            pileus.client("cluster", "set", name, "--property", "failure_domain=default");
        }
    }

    @Test
    void movesAMemberIntoAGroup(IncusCluster cluster) throws Exception {
        cluster.client("cluster", "group", "create", "gpu");
        cluster.client("cluster", "group", "assign", "m2", "gpu");
        try (var window = open(cluster)) {
            window.click("#byGroup");
            window.awaitSaid("gpu");
            window.photograph("groups-as-lanes");
            robot.drag(pointOn(window, "m1"), pointOn(window, "m2"));
            await("m1 in both groups")
                    .atMost(TIMEOUT)
                    .until(() ->
                            Set.copyOf(cluster.clusterMember("m1").groups())
                                    .equals(Set.of("default", "gpu")));
            window.awaitNotice();
            robot.clickOn("Undo");
            await("m1 as it was")
                    .atMost(TIMEOUT)
                    .until(() -> cluster.clusterMember("m1").groups().equals(List.of("default")));
        } finally {
            cluster.client("cluster", "group", "assign", "m2", "default");
            cluster.client("cluster", "group", "delete", "gpu");
        }
    }

    /// What is said of it is what has become of it.
    @Test
    void aMemberThatDiesWhileItIsEdited(IncusCluster cluster) throws Exception {
        try (var window = open(cluster)) {
            window.clickCard("m3");
            robot.push(KeyCode.F2);
            window.type("#member-domain", "rack-z");
            cluster.killDaemon("m3");
            window.click("#wizard-next");
            window.awaitNotice();
            window.photograph("member-edit-died-" + cluster.getClass().getSimpleName());
            assertThat(cluster.clusterMember("m3").failureDomain())
                    .isEqualTo(window.notices().getFirst().contains("not") ? "default" : "rack-z");
        } finally {
            cluster.startDaemon("m3");
            cluster.awaitOnline();
            cluster.client("cluster", "set", "m3", "--property", "failure_domain=default");
        }
    }

    private LiveConsole open(RealCluster cluster) throws Exception {
        return LiveConsole.on(cluster, settings, image -> !image.groups().isEmpty());
    }

    /// Beside the name: no instance is there.
    private static Point2D pointOn(LiveConsole window, String member) {
        return FxThread.ask(() -> window.node("#card-" + member).localToScreen(60, 20));
    }

    private static void awaitDomain(RealCluster cluster, String member, String domain) {
        await(member + " in " + domain)
                .atMost(TIMEOUT)
                .until(() -> cluster.clusterMember(member).failureDomain().equals(domain));
    }
}
