package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Tone;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.GuestImage;
import dev.pileus.testkit.ImageServer;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Gestures on instances, volumes, images and other definitions, mostly of projects other than the
/// default one, are cancelled, refused, sent to a dead member, and tried again.
@RealIncus
@RealPileus
@RealContainers
@ExtendWith(Desktop.class)
class FailedGesturesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String PROJECT = ProjectUser.PROJECT;
    private static final String VOLUMES = "storage volume list default -f csv -c tnL";
    private static final String INSTANCES = "list -f csv -c nsS";

    @TempDir private Path settings;

    @TempDir private Path published;

    @Test
    void recoverOnIncus(PileusCluster other) throws Exception {
        recover(IncusCluster::start, other);
    }

    @Test
    void recoverOnPileus(IncusCluster other) throws Exception {
        recover(PileusCluster::start, other);
    }

    private void recover(Function<ClusterOptions, RealCluster> start, RealCluster other)
            throws Exception {
        try (var images = new ImageServer(published);
                var cluster =
                        start.apply(
                                ClusterOptions.size(3).environment(images.trustingEnvironment()));
                var window = new LiveConsole(Desktop.fresh(settings))) {
            cluster.client("project", "create", PROJECT, "-c", "features.images=false");
            window.connect(other.issueTrustToken("gestures"), "far");
            window.connect(
                    cluster.socket("m1"),
                    image -> image.definitions().project(PROJECT).isPresent());
            var home = cluster.clusterMember("m2").isLeader() ? "m3" : "m2";
            var user = new ProjectUser(cluster, window, home, PROJECT);
            var definitions = new DefinitionGestures(user, images, other, published);
            namesAnImage(user, settings);
            createsAProject(user);
            definitions.recover();

            window.pick("#project", "project-" + PROJECT);
            showVolumes(window);
            changesAnInstance(user);
            changesAVolume(user);
            worksOnADeadMember(user, definitions, settings);
            changesSeveralVolumes(user);
        }
    }

    private static void showVolumes(LiveConsole window) {
        Desktop.act(() ->
                window.console().shell().selection().select(new Entity.StoragePool("default")));
        window.openTab("volumes");
    }

    private static void changesAnInstance(ProjectUser user) {
        var window = user.window();
        window.awaitImage(
                "its profile",
                TIMEOUT,
                image -> image.definitions().profile(PROJECT, "default").isPresent());
        window.run("instance.create");
        window.type("#instance-name", "web");
        window.type("#instance-image", RealCluster.IMAGE);
        window.type("#instance-settings", "security.privileged=true");
        window.choose("#instance-target", user.home());
        window.awaitSaid("These profiles have no root disk.");
        window.choose("#instance-pool", "default");
        user.confirm(Tone.OK);

        user.refused(() -> user.act("freeze", "web"), INSTANCES, "pause web", "resume web");
        user.client("resume web");
        user.refused(() -> user.act("stop", "web"), INSTANCES, "stop -f web", "start web");
        var hide = "rename web hidden";
        var show = "rename hidden web";
        user.refused(() -> user.act("snapshot", "web", "monday"), INSTANCES, hide, show);
        user.client("config set web user.day=tuesday");
        user.refused(
                () -> user.toPlan(() -> user.act("revert", "web")),
                "config get web user.day",
                hide,
                show);
        user.refused(() -> user.toPlan(() -> user.act("forget", "web")), INSTANCES, hide, show);
        user.refused(() -> user.act("copy", "web", "twin"), INSTANCES, hide, show);
        user.refused(
                () -> user.act("rename", "twin", "spare"),
                INSTANCES,
                "rename twin hidden",
                "rename hidden twin");
        user.client("copy web spent -c security.protection.delete=true");
        user.act("delete", "spent");
        window.awaitSaid("protected against deletion.");
        assertThat(window.node("#plan-run").isDisabled()).isTrue();
        user.client("config unset spent security.protection.delete");
        user.confirm(Tone.OK);
        assertThat(user.client(INSTANCES).lines())
                .containsExactly("spare,STOPPED,0", "web,STOPPED,0");
    }

    private static void changesAVolume(ProjectUser user) throws IOException {
        var target = " --target " + user.home();
        var hide = "storage volume rename default data hidden" + target;
        var show = "storage volume rename default hidden data" + target;
        var snapshots = "storage volume snapshot list default data -f csv";
        var devices = "config device show web";
        user.refused(
                () -> user.newVolume("data"),
                VOLUMES,
                "storage volume create default data" + target,
                "storage volume delete default data");
        user.refused(() -> user.volume("snapshot", "data", "monday"), snapshots, hide, show);
        var file = ledger(user, user.home(), PROJECT + "_data");
        Files.writeString(file, "after the snapshot");
        user.toPlan(() -> user.volume("revert", "data"));
        user.client(hide);
        var failure = user.confirm(Tone.DANGER);
        user.client(show);
        assertThat(file).exists();
        user.retry(failure);
        assertThat(file).doesNotExist();
        user.refused(() -> user.toPlan(() -> user.volume("forget", "data")), snapshots, hide, show);
        user.refused(() -> user.volume("copy", "data", "logs"), VOLUMES, hide, show);
        user.refused(() -> user.attach("data"), devices, hide, show);
        user.refused(
                () -> {
                    user.awaitDevice("data");
                    user.volume("detach", "data");
                },
                devices,
                "rename web hidden",
                "rename hidden web");
        user.refused(() -> user.volume("delete", "data"), VOLUMES, hide, show);
        assertThat(volumes(user)).containsExactly("logs," + user.home());
    }

    private static void namesAnImage(ProjectUser user, Path folder) throws IOException {
        var window = user.window();
        var aliases = "image alias list -f csv";
        window.awaitImage("images", TIMEOUT, read -> !read.definitions().images().isEmpty());
        var busybox = window.image().definitions().images().getFirst().fingerprint();
        var image = new Entity.Image("default", busybox);
        var file = GuestImage.write(folder);
        Files.write(file, new byte[512], StandardOpenOption.APPEND); // another fingerprint
        user.refused(
                () -> {
                    window.act("alias.add", image);
                    window.type("#wizard-name", "base");
                },
                aliases,
                "image alias create base " + busybox,
                "image alias delete base");
        user.refused(
                () -> {
                    window.run("image.import");
                    window.click("#image-from-file");
                    window.type("#image-file", file.toString());
                    window.type("#image-alias", "own");
                },
                aliases,
                "image alias create own " + busybox,
                "image alias delete own");
    }

    private static void createsAProject(ProjectUser user) {
        user.refused(
                () -> {
                    user.window().run("project.create");
                    user.window().type("#creation-name", "blue");
                },
                "project list -f csv",
                "project create blue",
                "project delete blue");
    }

    private static void worksOnADeadMember(
            ProjectUser user, DefinitionGestures definitions, Path folder) throws IOException {
        var cluster = user.cluster();
        var window = user.window();
        var home = user.home();
        furnish(user);
        definitions.furnish();
        var others = new ArrayList<>(definitions.whileAMemberIsDown());
        var snapshots = new SnapshotGestures(user);
        snapshots.beforeTheFailure();
        cluster.killDaemon(home);
        window.awaitCondition(home, MemberStatus.OFFLINE);
        snapshots.whileTheMemberIsDown();

        var failures =
                Stream.<Runnable>of(
                                () -> user.act("rename", "old", "new"),
                                () -> user.act("snapshot", "web", "friday"),
                                () -> user.act("delete", "doomed"),
                                () -> user.newVolume("cache"),
                                () -> user.volume("copy", "old", "backup"),
                                () -> user.volume("snapshot", "logs", "friday"),
                                () -> user.volume("delete", "doomed"),
                                () -> user.volume("detach", "lent"),
                                () -> user.attach("old"),
                                () -> create(user, "late"))
                        .map(gesture -> {
                            gesture.run();
                            return user.confirm(Tone.DANGER);
                        })
                        .toList();
        importsAnImage(user, folder);
        assertThat(user.offeredFor("runner")).doesNotContain("instance.stop", "instance.freeze");
        assertThat(user.offeredFor("web")).doesNotContain("instance.start");
        var refused = new ArrayList<WindowNotice>();
        var postponed = new ArrayList<Runnable>();
        Runnable deletePool = () -> window.act("pool.delete", new Entity.StoragePool("unused"));
        if (cluster instanceof IncusCluster) {
            postponed.addAll(List.of(deletePool, definitions::deleteNetwork));
            postponed.forEach(gesture -> isRefusedBeforeItStarts(gesture, window));
        } else {
            deletePool.run();
            refused.add(user.confirm(Tone.DANGER));
            others.add(definitions::deleteNetwork);
        }
        for (var gesture : others) {
            gesture.run();
            Optional.of(user.confirm())
                    .filter(one -> one.tone() != Tone.OK)
                    .ifPresent(refused::add);
        }
        definitions.editsWhileAMemberIsDown();
        showVolumes(window);

        cluster.startDaemon(home);
        cluster.awaitOnline();
        window.awaitCondition(home, MemberStatus.ONLINE);
        await("a change on " + home)
                .atMost(TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> user.client("config set web user.back=yes"));
        snapshots.afterItsReturn();
        failures.forEach(user::retry);
        refused.forEach(user::retry);
        for (var gesture : postponed) {
            gesture.run();
            user.confirm(Tone.OK);
        }
        definitions.verify();
        user.act("freeze", "runner");
        user.confirm(Tone.OK);
        assertThat(user.client(INSTANCES).lines())
                .containsExactly(
                        "late,RUNNING,0",
                        "new,STOPPED,0",
                        "runner,FROZEN,0",
                        "spare,STOPPED,0",
                        "web,STOPPED,1");
        assertThat(user.client("storage list -f csv")).doesNotContain("unused");
        user.client("resume runner");
        user.client("storage volume delete default lent");
        assertThat(volumes(user))
                .map(line -> line.replace("," + home, ""))
                .containsExactly("backup", "cache", "logs", "old");
    }

    private static void isRefusedBeforeItStarts(Runnable gesture, LiveConsole window) {
        gesture.run();
        window.awaitSaid("It needs every member.");
        assertThat(window.node("#plan-run").isDisabled()).isTrue();
        window.click("#plan-cancel");
    }

    private static void create(ProjectUser user, String name) {
        var window = user.window();
        window.run("instance.create");
        window.type("#instance-name", name);
        window.type("#instance-image", RealCluster.IMAGE);
        window.type("#instance-settings", "security.privileged=true");
        window.choose("#instance-target", user.home());
        window.choose("#instance-pool", "default");
    }

    /// The other members take it.
    private static void importsAnImage(ProjectUser user, Path folder) throws IOException {
        var file = GuestImage.write(Desktop.fresh(folder));
        Files.write(file, new byte[1024], StandardOpenOption.APPEND); // another fingerprint
        user.window().run("image.import");
        user.window().click("#image-from-file");
        user.window().type("#image-file", file.toString());
        user.window().type("#image-alias", "late");
        user.confirm(Tone.OK);
        assertThat(user.client("image alias list -f csv")).contains("late,");
    }

    private static void furnish(ProjectUser user) {
        var target = " --target " + user.home();
        for (var name : List.of("old", "doomed")) {
            user.client("init --empty %s -q -s default".formatted(name) + target);
            user.client("storage volume create default " + name + target);
        }
        user.client(
                "launch %s runner -q -s default -c security.privileged=true"
                                .formatted(RealCluster.IMAGE)
                        + target);
        for (var member : user.cluster().members()) {
            user.client("storage create unused dir --target " + member.name());
        }
        user.client("storage create unused dir");
        user.client("storage volume create default lent" + target);
        user.client("storage volume attach default lent runner lent /mnt");
        user.window().awaitSaid("used by runner");
        user.window()
                .awaitImage(
                        "a running instance",
                        TIMEOUT,
                        image -> image.instances().stream().anyMatch(Instance::isRunning));
    }

    /// The volume `old` is attached, and cannot be deleted.
    private static void changesSeveralVolumes(ProjectUser user) throws IOException {
        var window = user.window();
        var home = user.home();
        user.cluster().client("storage", "volume", "create", "default", "backup", "--target", home);
        Files.writeString(ledger(user, home, "default_backup"), "of another project");
        Files.writeString(ledger(user, home, PROJECT + "_backup"), "kept");
        user.client("storage volume snapshot create default backup sunday");
        window.awaitSaid("used by web");
        snapshotsAll(user);
        window.click("#select-volume-backup");
        window.click("#select-volume-cache");
        window.photograph("volumes-selected");
        user.selected("move");
        user.toPlan(() -> window.choose("#wizard-value", "m1"));
        user.confirm(Tone.OK);
        assertThat(volumes(user)).contains("backup,m1", "cache,m1").hasSize(4);
        assertThat(ledger(user, "m1", PROJECT + "_backup")).hasContent("kept");
        assertThat(user.client("storage volume snapshot list default backup")).contains("sunday");

        await("the new list")
                .atMost(TIMEOUT)
                .until(() -> window.node("#volumes-selected").isDisabled());
        Desktop.settle();
        window.click("#select-volume-old");
        window.click("#select-volume-logs");
        window.robot().push(KeyCode.DELETE);
        window.awaitSaid("Delete 2 volumes");
        window.awaitSaid("old (shop) is in use");
        window.photograph("volumes-delete");
        var failure = user.confirm(Tone.DANGER);
        assertThat(volumes(user)).containsExactly("backup,m1", "cache,m1", "old," + home);
        user.client("config device remove web old");
        user.retry(failure);
        assertThat(volumes(user)).containsExactly("backup,m1", "cache,m1");
    }

    /// One of them has a snapshot of that name at first.
    private static void snapshotsAll(ProjectUser user) {
        var window = user.window();
        await("the list").atMost(TIMEOUT).until(() -> !window.shows("#volume-lent"));
        window.click("#select-volumes");
        user.selected("snapshot");
        window.type("#wizard-name", "no/good");
        window.awaitSaid("The name must not contain spaces or slashes.");
        user.toPlan(() -> window.type("#wizard-name", "friday"));
        var failure = user.confirm(Tone.DANGER);
        user.client("storage volume snapshot delete default logs friday");
        user.retry(failure);
        for (var volume : List.of("backup", "cache", "logs", "old")) {
            assertThat(user.client("storage volume snapshot list default " + volume))
                    .contains("friday");
        }
        window.click("#select-volumes");
    }

    private static Path ledger(ProjectUser user, String member, String volume) {
        return user.cluster()
                .member(member)
                .stateDir()
                .resolve("storage-pools/default/custom/" + volume + "/ledger");
    }

    private static List<String> volumes(ProjectUser user) {
        return user.client(VOLUMES)
                .lines()
                .filter(line -> line.startsWith("custom,"))
                .map(line -> line.substring("custom,".length()))
                .sorted()
                .toList();
    }
}
