package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.testkit.Command.CommandFailedException;
import dev.pileus.testkit.DefaultRun;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.Slow;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Instances are made, used, copied and deleted in the hands of a user.
@RealContainers
@ExtendWith(Desktop.class)
class InstancesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final InstanceKey WEB = new InstanceKey("default", "web");
    private static final Entity.Instance ENTITY = new Entity.Instance("default", "web");

    private static final InstanceKey TWIN = new InstanceKey("default", "twin");
    private static final Entity BOTH =
            new Entity.Several(List.of(ENTITY, new Entity.Instance("default", "twin")));

    @TempDir private Path settings;

    @Test
    @RealIncus
    @Slow
    void instancesOnIncus(IncusCluster incus) throws Exception {
        instances(incus);
    }

    @Test
    @RealLxd
    void instancesOnLxd(LxdCluster lxd) throws Exception {
        instances(lxd);
    }

    @Test
    @RealPileus
    @DefaultRun
    void instancesOnPileus(PileusCluster pileus) throws Exception {
        instances(pileus);
    }

    private void instances(RealCluster cluster) throws Exception {
        cluster.tidy();
        var product = cluster.getClass().getSimpleName();
        try (var window = open(cluster)) {
            window.click("#nav-instances");
            window.click("#table-add");
            window.type("#instance-name", "9web");
            window.awaitSaid("Use letters, digits and dashes, and start with a letter.");
            window.type("#instance-name", "web");
            window.type("#instance-image", "nope");
            window.type("#instance-settings", "user.a=b");
            window.click("#wizard-next");
            window.awaitNotice("web was not created.");
            new SceneRobot().clickOn("Edit again");
            window.awaitClickable("#instance-image");
            assertThat(window.saidIn(".wizard")).contains("web was not created.");
            window.dismissNotices();
            window.type("#instance-image", RealCluster.IMAGE);
            window.awaitSaid("Will be created on");
            window.photograph("instance-new-" + product);
            window.click("#wizard-next");
            awaitInstance(window, Instance::isRunning);
            assertThat(window.image().instance(WEB).orElseThrow().config())
                    .containsEntry("user.a", "b");

            cluster.client("exec", "web", "--", "sh", "-c", "echo kept > /note");

            window.act("instance.snapshot", ENTITY);
            window.type("#wizard-name", "before");
            window.click("#wizard-next");
            window.awaitNotice("Took the snapshot “before” of web.");
            cluster.client("exec", "web", "--", "sh", "-c", "rm /note");
            Desktop.act(() -> window.console().shell().selection().select(ENTITY));
            window.openTab("snapshots");
            window.awaitSaid("before");
            window.photograph("instance-snapshots-" + product);
            window.click("#revert-before");
            window.click("#plan-run");
            window.awaitNotice("Restored web to the snapshot “before”.");
            assertThat(cluster.client("exec", "web", "--", "sh", "-c", "cat /note"))
                    .isEqualTo("kept");

            window.act("instance.stop", ENTITY);
            window.awaitSaid("Stop web");
            window.click("#plan-run");
            awaitInstance(window, instance -> !instance.isUp());
            window.dismissNotices();
            window.act("instance.copy", ENTITY);
            window.type("#instance-name", "twin");
            window.click("#wizard-next");
            window.awaitNotice("Created twin");
            window.awaitImage("twin", TIMEOUT, image -> image.instances().size() == 2);
            startsTheRest(cluster, window);
            window.act("instance.delete", BOTH);
            window.awaitSaid("Delete 2 instances");
            window.photograph("instances-delete-" + product);
            window.click("#plan-run");
            window.awaitImage("none left", TIMEOUT, image -> image.instances().isEmpty());
        }
    }

    /// What has started is not started again.
    private void startsTheRest(RealCluster cluster, LiveConsole window) throws Exception {
        var folder = Files.createDirectory(settings.resolve("data"));
        cluster.client(
                "config", "device", "add", "twin", "data", "disk", "source=" + folder, "path=/mnt");
        Files.delete(folder);
        window.dismissNotices();
        window.act("instance.start", BOTH);
        window.awaitNotice("twin did not start.");
        awaitInstance(window, Instance::isRunning);
        Files.createDirectory(folder);
        window.openDetails();
        window.awaitRetry();
        window.photograph("instances-rest-" + cluster.getClass().getSimpleName());
        window.dismissNotices();
        window.click("#plan-run");
        window.awaitNotice("Started 2 instances.");
        restartsTheRest(cluster, window, folder);
        cluster.client("stop", "--force", "web", "twin");
        awaitInstance(window, instance -> !instance.isUp());
    }

    /// One stops, and does not start again.
    private static void restartsTheRest(RealCluster cluster, LiveConsole window, Path folder)
            throws Exception {
        // a plan restarts only what the console knows to be running
        window.awaitImage(
                "two running instances",
                TIMEOUT,
                image -> image.instances().stream().filter(Instance::isRunning).count() == 2);
        Files.delete(folder);
        window.dismissNotices();
        window.act("instance.restart", BOTH);
        window.click("#plan-run");
        window.awaitNotice("twin did not restart.");
        Files.createDirectory(folder);
        preventOwnStart(cluster, window);
        window.openDetails();
        window.awaitSaid("Restart twin");
        window.dismissNotices();
        window.click("#plan-run");
        window.awaitNotice("Restarted twin.");
        window.dismissNotices();
    }

    /// Our engine tries a failed restart once more, at any time within a minute. A start ends that.
    private static void preventOwnStart(RealCluster cluster, LiveConsole window) {
        if (cluster instanceof PileusCluster) {
            try {
                cluster.client("start", "twin");
            } catch (CommandFailedException overtaken) {
                assertThat(overtaken).hasMessageContaining("already running");
            }
            cluster.client("stop", "--force", "twin");
            window.awaitImage(
                    "one running instance",
                    TIMEOUT,
                    image -> image.instances().stream().filter(Instance::isRunning).count() == 1);
        }
    }

    @Test
    @RealIncus
    void goesOnWhereItBrokeOffOnIncus(IncusCluster incus) throws Exception {
        goesOnWhereItBrokeOff(incus);
    }

    @Test
    @RealPileus
    void goesOnWhereItBrokeOffOnPileus(PileusCluster pileus) throws Exception {
        goesOnWhereItBrokeOff(pileus);
    }

    private void goesOnWhereItBrokeOff(RealCluster cluster) throws Exception {
        cluster.tidy();
        cluster.client("init", RealCluster.IMAGE, "old", "--target", "m1");
        try (var window = open(cluster)) {
            create(window, "web", "raw.lxc=lxc.mount.entry=/nope mnt none bind 0 0");
            window.awaitNotice("web did not start.");
            cluster.awaitStopped("web");
            await("Incus has cleaned up after the start in vain")
                    .atMost(TIMEOUT)
                    .ignoreExceptionsInstanceOf(CommandFailedException.class)
                    .until(() -> cluster.client("config", "unset", "web", "raw.lxc").isEmpty());
            window.tryTheRestAgain();
            window.awaitNotice("Created web");

            window.act("instance.freeze", ENTITY);
            window.click("#plan-run");
            window.awaitNotice("web is frozen.");
            window.act("instance.unfreeze", ENTITY);
            window.awaitNotice("Resumed web.");
            takesASnapshotTwice(window);
            cluster.client("stop", "--force", "web");
            renames(window);
            losesAMember(window, cluster);
        }
    }

    private static void create(LiveConsole window, String name, String settings) {
        window.run("instance.create");
        window.type("#instance-name", name);
        window.type("#instance-image", RealCluster.IMAGE);
        window.choose("#instance-target", "m2");
        window.type("#instance-settings", settings);
        window.click("#wizard-next");
    }

    private static void takesASnapshotTwice(LiveConsole window) {
        for (var said :
                List.of("Took the snapshot “one” of web.", "The snapshot of web was not taken.")) {
            window.act("instance.snapshot", ENTITY);
            window.type("#wizard-name", "one");
            window.click("#wizard-next");
            window.awaitNotice(said);
        }
        Desktop.act(() -> window.console().shell().selection().select(ENTITY));
        window.openTab("snapshots");
        window.click("#forget-one");
        window.click("#plan-run");
        window.awaitNotice("The snapshot “one” of web is deleted.");
    }

    private static void renames(LiveConsole window) {
        var old = new Entity.Instance("default", "old");
        window.act("instance.rename", old);
        window.type("#wizard-name", "web");
        window.awaitSaid("The name “web” is already in use.");
        window.click("#wizard-cancel");
        window.act("instance.rename", old);
        window.type("#wizard-name", "twin");
        window.click("#wizard-next");
        window.awaitNotice("Renamed old to twin.");
        window.awaitImage("twin", TIMEOUT, image -> image.instance(TWIN).isPresent());
    }

    @Test
    @RealIncus
    void aCreationIsStoppedOnIncus(IncusCluster incus) throws Exception {
        aCreationIsStopped(incus);
    }

    @Test
    @RealPileus
    void aCreationIsStoppedOnPileus(PileusCluster pileus) throws Exception {
        aCreationIsStopped(pileus);
    }

    private void aCreationIsStopped(RealCluster cluster) throws Exception {
        cluster.tidy();
        try (var window = open(cluster)) {
            window.click("#nav-instances");
            window.click("#table-add");
            window.type("#instance-name", "web");
            window.type("#instance-image", RealCluster.IMAGE);
            window.choose("#instance-target", "m2");
            try (var _ = cluster.pause("m2")) {
                window.click("#wizard-next");
                window.click("#cancel-work");
            }
            window.awaitNotice("You have stopped it.");
            window.tryTheRestAgain();
            awaitInstance(window, Instance::isRunning);
        } finally {
            cluster.tidy();
        }
    }

    /// Tries what the product refuses at once: for the other change it waits ten seconds.
    private static void losesAMember(LiveConsole window, RealCluster cluster) {
        boolean creates = cluster instanceof IncusCluster;
        cluster.killDaemon("m2");
        try {
            window.dismissNotices();
            if (creates) {
                create(window, "late", "");
            } else {
                window.act("instance.delete", BOTH);
                window.click("#plan-run");
            }
            window.awaitNotice(creates ? "late was not created." : "web was not deleted.");
        } finally {
            cluster.startDaemon("m2");
            cluster.awaitOnline();
        }
        // a daemon that has just started refuses for a moment
        await("m2")
                .atMost(TIMEOUT)
                .ignoreExceptionsInstanceOf(CommandFailedException.class)
                .until(() -> cluster.client("config", "get", "web", "user.a").isEmpty());
        window.tryTheRestAgain();
        window.awaitNotice(creates ? "Created late" : "web is deleted.");
        assertThat(cluster.client("list", "-c", "n", "-f", "csv").lines().toList())
                .isEqualTo(creates ? List.of("late", "twin", "web") : List.of());
    }

    private static void awaitInstance(LiveConsole window, Predicate<Instance> wanted) {
        window.awaitImage("web", TIMEOUT, image -> image.instance(WEB).filter(wanted).isPresent());
    }

    private LiveConsole open(RealCluster cluster) throws Exception {
        return LiveConsole.on(
                cluster,
                settings,
                image ->
                        !image.definitions().images().isEmpty()
                                && !image.definitions().profiles().isEmpty());
    }
}
