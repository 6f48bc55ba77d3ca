package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.ClusterGroup;
import dev.pileus.model.cluster.Link;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Groups come, change and go, and several things are changed at once.
@RealIncus
@ExtendWith(Desktop.class)
class GroupsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir private Path settings;
    private final SceneRobot robot = new SceneRobot();

    @Test
    void groupsComeAndGo(IncusCluster cluster) throws Exception {
        try (var window = open(cluster)) {
            window.click("#nav-groups");
            window.click("#table-add");
            window.type("#group-name", "default");
            window.awaitSaid("There is already a group “default”.");
            window.type("#group-name", "gpu");
            window.click("#group-member-m2");
            window.photograph("group-new-" + cluster.getClass().getSimpleName());
            window.click("#wizard-next");
            awaitGroups(window, groups -> members(groups, "gpu").equals(List.of("m2")));

            // From now on m2 is in no other group.
            cluster.client("cluster", "group", "assign", "m2", "gpu");
            awaitGroups(window, groups -> !members(groups, "default").contains("m2"));
            window.dismissNotices();
            select("gpu");
            robot.push(KeyCode.F2);
            window.type("#group-name", "fast");
            // somebody else adds a member meanwhile
            // the 7.0 client does not split at commas
            cluster.client("cluster", "group", "assign", "m1", "gpu", "default");
            window.click("#wizard-next");
            awaitGroups(window, groups -> members(groups, "fast").equals(List.of("m1", "m2")));
            cluster.client("cluster", "group", "assign", "m1", "default");
            awaitGroups(window, groups -> members(groups, "fast").equals(List.of("m2")));

            window.dismissNotices();
            select("fast");
            robot.push(KeyCode.DELETE);
            awaitGroups(
                    window,
                    groups ->
                            members(groups, "default").contains("m2")
                                    && members(groups, "fast").isEmpty());
            awaitNotice(window, "The group “fast” is deleted; its members stay.");
            robot.clickOn("Undo");
            awaitGroups(
                    window,
                    groups ->
                            !members(groups, "default").contains("m2")
                                    && members(groups, "fast").equals(List.of("m2")));
            select("fast");
            robot.push(KeyCode.DELETE);
            awaitGroups(window, groups -> members(groups, "default").contains("m2"));
            editedInVain(window, cluster);
        }
    }

    private void editedInVain(LiveConsole window, RealCluster cluster) {
        cluster.client("cluster", "group", "create", "nightly");
        window.dismissNotices();
        select("nightly");
        robot.push(KeyCode.F2);
        window.type("#group-description", "given up");
        window.click("#wizard-cancel");
        assertThat(cluster.client("cluster", "group", "show", "nightly"))
                .doesNotContain("given up");
        robot.push(KeyCode.F2);
        window.type("#group-description", "lost");
        cluster.killDaemon("m1");
        window.click("#wizard-next");
        window.awaitNotice("The group “nightly” was not changed.");
        cluster.startDaemon("m1");
        cluster.awaitOnline();
        window.awaitImage("it answers", TIMEOUT, image -> image.link() instanceof Link.Connected);
        window.dismissNotices();
        select("nightly");
        robot.push(KeyCode.F2);
        window.type("#group-description", "too late");
        cluster.client("cluster", "group", "delete", "nightly");
        window.click("#wizard-next");
        await("the refusal").atMost(TIMEOUT).until(() -> !window.notices().isEmpty());
        window.photograph("group-deleted-" + cluster.getClass().getSimpleName());
        assertThat(window.notices().getFirst()).doesNotContain("Changed ");
    }

    @Test
    void asksBeforeAProjectLosesItsGroup(IncusCluster incus) throws Exception {
        incus.client("cluster", "group", "create", "edge");
        incus.client(
                "project",
                "create",
                "shop",
                "-c",
                "restricted=true",
                "-c",
                "restricted.cluster.groups=edge");
        try (var window = open(incus)) {
            window.awaitImage(
                    "the project", TIMEOUT, image -> image.definitions().projects().size() == 2);
            window.click("#nav-groups");
            select("edge");
            robot.push(KeyCode.DELETE);
            window.awaitSaid("The project shop is restricted to it.");
            window.photographInAllLooks("group-of-a-project");
            window.click("#plan-cancel");
        } finally {
            incus.client("project", "delete", "shop");
            incus.client("cluster", "group", "delete", "edge");
        }
    }

    @Test
    void changesSeveralMembersAtOnce(IncusCluster incus) throws Exception {
        try (var window = open(incus)) {
            window.click("#nav-members");
            robot.push(KeyCode.DOWN).push(KeyCode.SHIFT, KeyCode.DOWN);
            window.awaitSaid("2 selected");
            window.photographInAllLooks("members-several");
            robot.push(KeyCode.F2);
            window.type("#member-domain", "rack-s");
            window.click("#wizard-next");
            awaitNotice(window, "Changed m1, m2: failure domain default → rack-s.");
            window.awaitImage(
                    "two domains",
                    TIMEOUT,
                    _ -> domains(window).equals(List.of("rack-s", "rack-s", "default")));
            robot.clickOn("Undo");
            window.awaitImage(
                    "one domain",
                    TIMEOUT,
                    _ -> domains(window).equals(List.of("default", "default", "default")));
        }
    }

    private static List<String> domains(LiveConsole window) {
        return window.image().members().stream()
                .map(member -> member.member().failureDomain())
                .toList();
    }

    @Test
    void movesSeveralInstancesAtOnceAndEachBack(IncusCluster incus) throws Exception {
        incus.tidy();
        incus.client("init", RealCluster.IMAGE, "a1", "--target", "m1");
        incus.client("init", RealCluster.IMAGE, "a2", "--target", "m2");
        try (var window = open(incus)) {
            window.awaitImage("both", TIMEOUT, image -> image.instances().size() == 2);
            window.click("#nav-instances");
            robot.push(KeyCode.DOWN).push(KeyCode.SHIFT, KeyCode.DOWN);
            window.awaitSaid("2 selected");
            robot.push(KeyCode.M);
            window.awaitSaid("Move a1, a2");
            window.choose("#move-target", "m3");
            window.photographInAllLooks("instances-move");
            window.click("#wizard-next");
            awaitNotice(window, "2 instances are on m3.");
            assertThat(incus.client("list", "-c", "nL", "-f", "csv"))
                    .isEqualToIgnoringWhitespace("a1,m3 a2,m3");

            window.awaitImage("both on m3", TIMEOUT, image -> image.instancesOn("m3").size() == 2);
            robot.clickOn("Undo");
            awaitNotice(window, "Undone. 2 instances are on m1, m2.");
            assertThat(incus.client("list", "-c", "nL", "-f", "csv"))
                    .isEqualToIgnoringWhitespace("a1,m1 a2,m2");
        }
    }

    private LiveConsole open(RealCluster cluster) throws Exception {
        return LiveConsole.on(cluster, settings, image -> !image.groups().isEmpty());
    }

    private void select(String group) {
        robot.clickOn(group);
        Desktop.settle();
    }

    private static void awaitNotice(LiveConsole window, String text) {
        await(text).atMost(TIMEOUT).until(() -> window.notices().contains(text));
        Desktop.settle();
    }

    private static void awaitGroups(LiveConsole window, Predicate<List<ClusterGroup>> wanted) {
        window.awaitImage("the groups", TIMEOUT, image -> wanted.test(image.groups()));
    }

    private static List<String> members(List<ClusterGroup> groups, String name) {
        return groups.stream()
                .filter(group -> group.name().equals(name))
                .flatMap(group -> group.members().stream())
                .sorted() // LXD 6 lists them in the order of their arrival.
                .toList();
    }
}
