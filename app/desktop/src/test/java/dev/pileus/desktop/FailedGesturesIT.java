package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.MemberStatus;
import dev.pileus.desktop.actions.Entity;
import dev.pileus.desktop.shell.Notice;
import dev.pileus.desktop.theme.Tone;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.testkit.GuestImage;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.OwnCluster;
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
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Gestures on instances, volumes and images of a project other than the default one are cancelled,
/// refused, sent to a dead member, and tried again.
@RealIncus
@RealPileus
@RealContainers
@ExtendWith(Desktop.class)
class FailedGesturesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String PROJECT = "shop";
    private static final InstanceKey WEB = new InstanceKey(PROJECT, "web");
    private static final String VOLUMES = "storage volume list default -f csv -c tnL";
    private static final String INSTANCES = "list -f csv -c nsS";

    @TempDir private Path settings;

    @Test
    void recoverOnIncus(@OwnCluster IncusCluster incus) throws Exception {
        recover(incus);
    }

    @Test
    void recoverOnPileus(@OwnCluster PileusCluster pileus) throws Exception {
        recover(pileus);
    }

    private void recover(RealCluster cluster) throws Exception {
        cluster.client("project", "create", PROJECT, "-c", "features.images=false");

        try (var window =
                LiveConsole.on(
                        cluster,
                        settings,
                        image -> image.definitions().project(PROJECT).isPresent())) {
            window.pick("#project", "project-" + PROJECT);
            Desktop.act(() ->
                    window.console().shell().selection().select(new Entity.StoragePool("default")));
            window.openTab("volumes");
            var user =
                    new User(cluster, window, cluster.clusterMember("m2").isLeader() ? "m3" : "m2");
            user.changesAnInstance();
            user.changesAVolume();
            user.namesAnImage(settings);
            user.worksOnADeadMember();
            user.changesSeveralVolumes();
        }
    }

    /// @param home the member that has the instances and volumes; not the leader
    private record User(RealCluster cluster, LiveConsole window, String home) {
        void changesAnInstance() {
            window.awaitImage(
                    "its profile",
                    TIMEOUT,
                    image -> image.definitions().profile(PROJECT, "default").isPresent());
            window.run("instance.create");
            window.type("#instance-name", "web");
            window.type("#instance-image", RealCluster.IMAGE);
            window.type("#instance-settings", "security.privileged=true");
            window.choose("#instance-target", home);
            window.awaitSaid("These profiles have no root disk.");
            window.choose("#instance-pool", "default");
            confirm(Tone.OK);

            refused(() -> act("freeze", "web"), INSTANCES, "pause web", "resume web");
            client("resume web");
            refused(() -> act("stop", "web"), INSTANCES, "stop -f web", "start web");
            var hide = "rename web hidden";
            var show = "rename hidden web";
            refused(() -> act("snapshot", "web", "monday"), INSTANCES, hide, show);
            client("config set web user.day=tuesday");
            refused(
                    () -> toPlan(() -> act("revert", "web")),
                    "config get web user.day",
                    hide,
                    show);
            refused(() -> toPlan(() -> act("forget", "web")), INSTANCES, hide, show);
            refused(() -> act("copy", "web", "twin"), INSTANCES, hide, show);
            refused(
                    () -> act("rename", "twin", "spare"),
                    INSTANCES,
                    "rename twin hidden",
                    "rename hidden twin");
            assertThat(client(INSTANCES).lines())
                    .containsExactly("spare,STOPPED,0", "web,STOPPED,0");
        }

        void changesAVolume() {
            var target = " --target " + home;
            var hide = "storage volume rename default data hidden" + target;
            var show = "storage volume rename default hidden data" + target;
            var snapshots = "storage volume snapshot list default data -f csv";
            var devices = "config device show web";
            refused(
                    () -> newVolume("data"),
                    VOLUMES,
                    "storage volume create default data" + target,
                    "storage volume delete default data");
            refused(() -> volume("snapshot", "data", "monday"), snapshots, hide, show);
            refused(() -> toPlan(() -> volume("forget", "data")), snapshots, hide, show);
            refused(() -> volume("copy", "data", "logs"), VOLUMES, hide, show);
            refused(() -> attach("data"), devices, hide, show);
            refused(
                    () -> {
                        awaitDevice();
                        volume("detach", "data");
                    },
                    devices,
                    "rename web hidden",
                    "rename hidden web");
            refused(() -> volume("delete", "data"), VOLUMES, hide, show);
            assertThat(volumes()).containsExactly("logs," + home);
        }

        void namesAnImage(Path folder) throws IOException {
            var aliases = "image alias list -f csv";
            var busybox = window.image().definitions().images().getFirst().fingerprint();
            var image = new Entity.Image("default", busybox);
            var file = GuestImage.write(folder);
            Files.write(file, new byte[512], StandardOpenOption.APPEND); // another fingerprint
            refused(
                    () -> {
                        window.act("alias.add", image);
                        window.type("#wizard-value", "base");
                    },
                    aliases,
                    "image alias create base " + busybox,
                    "image alias delete base");
            refused(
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

        void worksOnADeadMember() {
            for (var name : List.of("old", "doomed")) {
                client("init --empty %s -q -s default --target %s".formatted(name, home));
                client("storage volume create default %s --target %s".formatted(name, home));
            }
            window.awaitClickable("#volume-doomed");
            window.awaitImage("all instances", TIMEOUT, image -> image.instances().size() == 4);
            cluster.killDaemon(home);
            window.awaitCondition(home, MemberStatus.OFFLINE);
            var failures =
                    Stream.<Runnable>of(
                                    () -> act("rename", "old", "new"),
                                    () -> act("snapshot", "web", "friday"),
                                    () -> act("delete", "doomed"),
                                    () -> newVolume("cache"),
                                    () -> volume("copy", "old", "backup"),
                                    () -> volume("snapshot", "logs", "friday"),
                                    () -> volume("delete", "doomed"),
                                    () -> attach("old"))
                            .map(gesture -> {
                                gesture.run();
                                return confirm(Tone.DANGER);
                            })
                            .toList();

            cluster.startDaemon(home);
            cluster.awaitOnline();
            window.awaitCondition(home, MemberStatus.ONLINE);
            await("a change on " + home)
                    .atMost(TIMEOUT)
                    .ignoreExceptions()
                    .untilAsserted(() -> client("config set web user.back=yes"));
            failures.forEach(this::retry);

            assertThat(client(INSTANCES).lines())
                    .containsExactly("new,STOPPED,0", "spare,STOPPED,0", "web,STOPPED,1");
            assertThat(volumes())
                    .map(line -> line.replace("," + home, ""))
                    .containsExactly("backup", "cache", "logs", "old");
        }

        /// The volume `old` is attached, and cannot be deleted.
        void changesSeveralVolumes() throws IOException {
            cluster.client("storage", "volume", "create", "default", "backup", "--target", home);
            Files.writeString(ledger(home, "default"), "of another project");
            Files.writeString(ledger(home, PROJECT), "kept");
            client("storage volume snapshot create default backup sunday");
            window.awaitSaid("used by web");
            window.click("#select-volume-backup");
            window.click("#select-volume-cache");
            window.photograph("volumes-selected");
            selected("move");
            toPlan(() -> window.choose("#wizard-value", "m1"));
            confirm(Tone.OK);
            assertThat(volumes()).contains("backup,m1", "cache,m1").hasSize(4);
            assertThat(ledger("m1", PROJECT)).hasContent("kept");
            assertThat(client("storage volume snapshot list default backup")).contains("sunday");

            await("the new list")
                    .atMost(TIMEOUT)
                    .until(() -> window.node("#volumes-selected").isDisabled());
            Desktop.settle();
            window.click("#select-volume-old");
            window.click("#select-volume-logs");
            selected("delete");
            window.photograph("volumes-delete");
            var failure = confirm(Tone.DANGER);
            assertThat(volumes()).containsExactly("backup,m1", "cache,m1", "old," + home);
            client("config device remove web old");
            retry(failure);
            assertThat(volumes()).containsExactly("backup,m1", "cache,m1");
        }

        /// Cancels a gesture, has the server refuse it, and tries it again.
        ///
        /// @param gesture leads to its last dialog
        /// @param state command whose output the gesture changes
        /// @param obstacle command after which the server refuses
        /// @param remedy command that removes the obstacle
        private void refused(Runnable gesture, String state, String obstacle, String remedy) {
            var before = client(state);
            gesture.run();
            await("a dialog").atMost(TIMEOUT).until(() -> window.shows(".dialog-card"));
            Stream.of("#plan-cancel", "#wizard-cancel")
                    .filter(window::shows)
                    .forEach(window::click);

            gesture.run();
            await("a dialog").atMost(TIMEOUT).until(() -> window.shows(".dialog-card"));
            client(obstacle);
            var failure = confirm(Tone.DANGER);
            client(remedy);
            assertThat(client(state)).isEqualTo(before);

            retry(failure);
            assertThat(client(state)).isNotEqualTo(before);
        }

        private void retry(Notice failure) {
            Desktop.act(failure.choices().getLast().run());
            confirm(Tone.OK);
        }

        /// Confirms the open dialog, and returns the notice of the outcome.
        private Notice confirm(Tone expected) {
            window.dismissNotices();
            window.click(window.shows("#plan-run") ? "#plan-run" : "#wizard-next");
            window.awaitShown("an outcome", () -> outcome().isPresent());
            var outcome = outcome().orElseThrow();
            assertThat(outcome.tone()).as("%s", window.notices()).isEqualTo(expected);
            return outcome;
        }

        private Optional<Notice> outcome() {
            var notices = window.console().shell().notices();
            return FxThread.ask(() -> notices.stream().filter(User::isOutcome).findFirst());
        }

        private static boolean isOutcome(Notice notice) {
            return notice.choices().stream()
                    .anyMatch(choice -> choice.title().equals(Notice.DETAILS));
        }

        private void toPlan(Runnable form) {
            form.run();
            window.click("#wizard-next");
            window.awaitClickable("#plan-run");
        }

        private void act(String verb, String instance, String... name) {
            awaitCurrent();
            window.act("instance." + verb, new Entity.Instance(PROJECT, instance));
            Stream.of(name).forEach(typed -> window.type("#instance-name", typed));
        }

        private void volume(String verb, String volume, String... name) {
            awaitCurrent();
            window.act("volume." + verb, new Entity.Volume("default", PROJECT, volume, home));
            Stream.of(name).forEach(typed -> window.type("#volume-name", typed));
        }

        /// Waits until the console has seen that an obstacle was removed.
        private void awaitCurrent() {
            window.awaitImage("web", TIMEOUT, image -> image.instance(WEB).isPresent());
        }

        private void awaitDevice() {
            window.awaitImage(
                    "the device",
                    TIMEOUT,
                    image ->
                            image.instance(WEB)
                                    .filter(web -> web.devices().containsKey("data"))
                                    .isPresent());
        }

        private void attach(String volume) {
            volume("attach", volume);
            window.choose("#volume-target", PROJECT + "/web");
        }

        private void newVolume(String name) {
            window.click("#volume-new");
            window.type("#volume-name", name);
            window.choose("#volume-target", home);
        }

        private void selected(String verb) {
            window.pick("#volumes-selected", "menu-volumes-" + verb);
        }

        private Path ledger(String member, String project) {
            return cluster.member(member)
                    .stateDir()
                    .resolve("storage-pools/default/custom/" + project + "_backup/ledger");
        }

        private List<String> volumes() {
            return client(VOLUMES)
                    .lines()
                    .filter(line -> line.startsWith("custom,"))
                    .map(line -> line.substring("custom,".length()))
                    .sorted()
                    .toList();
        }

        private String client(String command) {
            return cluster.client((command + " --project " + PROJECT).split(" ", -1));
        }
    }
}
