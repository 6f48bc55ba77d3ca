package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.Entity;
import dev.pileus.testkit.DefaultRun;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PeerMember;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.Slow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Storage pools, profiles and projects come and go in the hands of a user.
@ExtendWith(Desktop.class)
class DefinitionsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir private Path settings;
    @TempDir private Path disks;
    private final SceneRobot robot = new SceneRobot();

    @Test
    @RealIncus
    @Slow
    void poolsAreCreatedPerMemberOnIncus(IncusCluster incus) throws Exception {
        poolsAreCreatedPerMember(incus);
    }

    @Test
    @RealLxd
    void poolsAreCreatedPerMemberOnLxd(LxdCluster lxd) throws Exception {
        poolsAreCreatedPerMember(lxd);
    }

    @Test
    @RealPileus
    @DefaultRun
    void poolsAreCreatedPerMemberOnPileus(PileusCluster pileus) throws Exception {
        poolsAreCreatedPerMember(pileus);
    }

    /// One member refuses at first: then only what failed is tried again.
    private void poolsAreCreatedPerMember(RealCluster cluster) throws Exception {
        var members = cluster.members().stream().map(PeerMember::name).toList();
        var late = members.getLast();
        for (var member : members) {
            Files.createDirectories(disks.resolve(member));
        }
        Files.delete(disks.resolve(late));
        try (var window = open(cluster)) {
            window.click("#nav-storage");
            window.photograph("storage-" + cluster.getClass().getSimpleName());
            window.click("#table-add");
            window.type("#definition-name", "default");
            window.awaitSaid("The name “default” is already in use.");
            window.type("#definition-name", "fast");
            window.choose("#definition-type", "dir");
            window.type("#definition-settings", "source=/tmp");
            window.awaitSaid("“source” is specific to each member");
            window.type("#definition-settings", "user.rack=7");
            window.photograph("pool-common-" + cluster.getClass().getSimpleName());
            window.click("#wizard-next");
            await("the keyboard in the grid")
                    .atMost(TIMEOUT)
                    .until(() -> window.shows("#source-m1:focused"));
            window.type("#source-m1", "relative");
            window.awaitSaid("An absolute path, such as /srv/pool");
            for (var member : members) {
                window.type("#source-" + member, disks.resolve(member).toString());
            }
            window.photograph("pool-members-" + cluster.getClass().getSimpleName());
            window.click("#source-m1");
            robot.push(KeyCode.ENTER);
            window.awaitSaid("New storage pool fast");
            window.click("#plan-cancel");
            window.click("#wizard-next");
            window.awaitSaid("New storage pool fast");
            window.photograph("pool-plan-" + cluster.getClass().getSimpleName());
            window.click("#plan-run");
            window.awaitNotice("The storage pool is not created on " + late + ";");

            var right = Files.createDirectories(disks.resolve("other")).toString();
            window.dismissNotices();
            awaitPool(window, "fast", "Errored");
            window.click("#nav-storage");
            select(window, new Entity.StoragePool("fast"));
            window.awaitSaid("Not created on " + late);
            assertThat(window.texts("#creation-failure", ".quiet-text"))
                    .anyMatch(why -> why.contains(disks.resolve(late).toString()));
            window.photograph("pool-errored-" + cluster.getClass().getSimpleName());
            assertThat(window.says("New volume")).isFalse();
            window.act("definition.finish", new Entity.StoragePool("fast"));
            await("the members").atMost(TIMEOUT).until(() -> window.shows("#source-" + late));
            assertThat(window.shows("#source-m1")).isFalse();
            assertThat(window.saidIn(".wizard"))
                    .anyMatch(text -> text.contains("is not created on " + late));
            window.photograph("pool-edit-again");
            assertThat(((TextField) window.node("#source-" + late)).getText())
                    .isEqualTo(disks.resolve(late).toString());
            window.type("#source-" + late, right);
            window.photograph("pool-correction-" + cluster.getClass().getSimpleName());
            window.click("#wizard-next");
            window.awaitSaid("correct the settings");
            window.click("#plan-run");
            awaitPool(window, "fast", "Created");
            assertThat(cluster.client("storage", "show", "fast", "--target", late)).contains(right);

            window.dismissNotices();
            window.run("pool.create");
            window.type("#definition-name", "second");
            window.choose("#definition-type", "dir");
            window.click("#wizard-next");
            window.type("#source-" + late, right);
            window.awaitSaid("used by another storage pool");
            window.click("#wizard-cancel");

            select(window, new Entity.StoragePool("fast"));
            window.openTab("usage");
            window.awaitSaid(" of ");
            window.photograph("pool-usage-" + cluster.getClass().getSimpleName());
            robot.push(KeyCode.DELETE);
            window.awaitSaid("Delete “fast”");
            window.click("#plan-run");
            await().atMost(TIMEOUT)
                    .until(() -> window.image().definitions().pool("fast").isEmpty());
        }
    }

    /// A member that hangs keeps it waiting.
    @Test
    @RealIncus
    void aPoolIsStoppedHalfWay(IncusCluster cluster) throws Exception {
        var pool = new Entity.StoragePool("half");
        try (var window = open(cluster)) {
            window.click("#nav-storage");
            window.click("#table-add");
            window.type("#definition-name", "half");
            window.choose("#definition-type", "dir");
            window.click("#wizard-next");
            await("the members").atMost(TIMEOUT).until(() -> window.shows("#member-grid"));
            window.click("#wizard-next");
            window.awaitSaid("New storage pool half");
            window.stopWhileHung(cluster.pause("m1"));
            window.tryTheRestAgain();
            awaitPool(window, "half", "Created");
            window.dismissNotices();
            window.act("pool.delete", pool);
            window.click("#plan-run");
            await().atMost(TIMEOUT)
                    .until(() -> window.image().definitions().pool("half").isEmpty());
        }
    }

    /// A pool is begun without the member that is down, and finished when it is back.
    @Test
    @RealIncus
    void beginsAPoolWhileAMemberIsDown(IncusCluster cluster) throws Exception {
        var pool = new Entity.StoragePool("late");
        try (var window = open(cluster)) {
            cluster.killDaemon("m3");
            window.awaitCondition("m3", MemberStatus.OFFLINE);
            window.click("#nav-storage");
            window.click("#table-add");
            window.type("#definition-name", "late");
            window.choose("#definition-type", "dir");
            window.type("#definition-settings", "user.rack=7");
            window.click("#wizard-next");
            window.awaitSaid("m3: no answer.");
            window.photograph("pool-member-down");
            window.click("#wizard-next");
            window.awaitSaid("You can define it now");
            window.click("#plan-run");
            window.awaitNotice("“late” is defined. Finish it when all members answer.");
            awaitPool(window, "late", "Pending");

            window.revive(cluster, "m3");
            window.dismissNotices();
            window.act("definition.finish", pool);
            window.click("#wizard-next");
            await("the members").atMost(TIMEOUT).until(() -> window.shows("#member-grid"));
            window.click("#wizard-next");
            window.click("#plan-run");
            awaitPool(window, "late", "Created");
            // what was asked for at first
            assertThat(cluster.client("storage", "get", "late", "user.rack")).isEqualTo("7");
            window.dismissNotices();
            window.act("pool.delete", pool);
            window.click("#plan-run");
            await().atMost(TIMEOUT)
                    .until(() -> window.image().definitions().pool("late").isEmpty());
        } finally {
            cluster.startDaemon("m3");
            cluster.awaitOnline();
        }
    }

    /// The settings of a member that was down when the wizard opened may erase a disk.
    @Test
    @RealPileus
    void createsNoPoolWithUnreadSettingsOnPileus(PileusCluster pileus) throws Exception {
        var pool = new Entity.StoragePool("unread");
        for (var member : pileus.members()) {
            pileus.client("storage", "create", "unread", "dir", "--target", member.name());
        }
        try (var window = open(pileus)) {
            awaitPool(window, "unread", "Pending");
            pileus.killDaemon("m3");
            window.awaitCondition("m3", MemberStatus.OFFLINE);
            window.act("definition.finish", pool);
            window.click("#wizard-next");
            window.awaitClickable("#source-m1");
            window.type("#source-m1", disks.toString());
            window.click("#wizard-next");
            window.awaitSaid("You can define it now");

            window.revive(pileus, "m3");
            window.awaitSaid("settings on m3 could not be read");
            assertThat(window.node("#plan-run").isDisabled()).isTrue();

            robot.push(KeyCode.ESCAPE);
            window.act("definition.finish", pool);
            window.click("#wizard-next");
            window.awaitClickable("#source-m3");
            window.click("#wizard-next");
            window.click("#plan-run");
            awaitPool(window, "unread", "Created");
        } finally {
            pileus.startDaemon("m3");
            pileus.awaitOnline();
            pileus.client("storage", "delete", "unread");
        }
    }

    /// LXD 5.0 knows fewer features.
    @Test
    @RealLxd
    void createsAProjectOnLxd(LxdCluster lxd) throws Exception {
        try (var window = open(lxd)) {
            window.run("project.create");
            window.type("#creation-name", "blue");
            window.click("#wizard-next");
            window.awaitNotice("blue");
        }
        assertThat(lxd.client("project", "get", "blue", "features.images")).isEqualTo("true");
        lxd.client("project", "delete", "blue");
    }

    @Test
    @RealIncus
    void profilesAndProjects(IncusCluster cluster) throws Exception {
        try (var window = open(cluster)) {
            window.click("#nav-images");
            window.awaitImage("images", TIMEOUT, read -> !read.definitions().images().isEmpty());
            var image = window.image().definitions().images().getFirst();
            select(window, new Entity.Image(image.project(), image.fingerprint()));
            window.awaitSaid("m1, m2, m3");
            window.openTab("aliases");
            window.type("#alias-name", "second");
            window.click("#alias-add");
            window.click("#alias-remove-second");
            window.awaitNotice("Removed the alias “second”");
            window.dismissNotices();
            window.click("#nav-projects");
            window.click("#table-add");
            window.type("#creation-name", "blue");
            window.photograph("project-new-" + cluster.getClass().getSimpleName());
            window.click("#wizard-next");
            await().atMost(TIMEOUT)
                    .until(() -> window.image().definitions().project("blue").isPresent());
            window.click("#nav-profiles");
            window.click("#table-add");
            window.type("#creation-name", "web");
            window.choose("#creation-project", "blue");
            cluster.client("profile", "create", "web", "--project", "blue");
            window.dismissNotices();
            window.click("#wizard-next");
            window.awaitNotice("The profile “web” was not created.");
            cluster.client("profile", "delete", "web", "--project", "blue");
            window.tryTheRestAgain();
            window.awaitNotice("Created the profile “web”.");
            await().atMost(TIMEOUT)
                    .until(() -> window.image().definitions().profile("blue", "web").isPresent());
            assertThat(cluster.client("profile", "list", "--project", "blue", "-f", "csv"))
                    .contains("web");
            window.dismissNotices();
            select(window, new Entity.Profile("blue", "web"));
            window.photograph("profiles-" + cluster.getClass().getSimpleName());
            window.act("definition.delete", new Entity.Profile("blue", "web"));
            window.click("#plan-run");
            await().atMost(TIMEOUT)
                    .until(() -> window.image().definitions().profile("blue", "web").isEmpty());
            window.act("definition.delete", new Entity.Project("blue"));
            window.click("#plan-run");
            await().atMost(TIMEOUT)
                    .until(() -> window.image().definitions().project("blue").isEmpty());
            window.act("definition.delete", new Entity.Project("default"));
            window.awaitSaid("default is in use");
            assertThat(window.shows("#plan-run") && !window.node("#plan-run").isDisabled())
                    .isFalse();
        }
    }

    private LiveConsole open(RealCluster cluster) throws Exception {
        return LiveConsole.on(
                cluster,
                settings,
                image ->
                        !image.definitions().pools().isEmpty()
                                && !image.definitions().projects().isEmpty());
    }

    private static void select(LiveConsole window, Entity entity) {
        Desktop.act(() -> {
            window.console().shell().selection().select(entity);
            window.node(".table-view").requestFocus();
        });
        Desktop.settle();
    }

    private static void awaitPool(LiveConsole window, String name, String status) {
        window.awaitImage(
                name + " is " + status,
                TIMEOUT,
                image ->
                        image.definitions().pool(name).stream()
                                .anyMatch(pool -> pool.status().equals(status)));
    }
}
