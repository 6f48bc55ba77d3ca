package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Language;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.ComboBox;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The daily jobs of an administrator, by window and without YAML. Each job begins in a list.
@RealContainers
@ExtendWith(Desktop.class)
class DailyJobsIT {
    private static final ClusterOptions ONE = ClusterOptions.size(1).inNamespaces();

    @TempDir private Path settings;

    @Test
    @RealIncus
    void needNeitherYamlNorAKeyOnIncus() throws Exception {
        try (var cluster = IncusCluster.start(ONE)) {
            work(
                    cluster,
                    user -> {
                        user.raisesMemory();
                        user.addsANic();
                        user.forwardsAPort();
                        user.addsADisk();
                        user.editsAProfile();
                        user.overridesInheritedDevices();
                        user.keepsAShellAcrossTabs();
                        user.learnsWhyAStartFailed();
                    });
        }
    }

    @Test
    @RealLxd
    void needNoMetadataOnLxd() throws Exception {
        try (var cluster = LxdCluster.start(ONE)) {
            work(
                    cluster,
                    user -> {
                        user.addsANic();
                        user.addsADisk();
                        user.editsAProfile();
                        user.learnsWhyAStartFailed();
                    });
        }
    }

    private void work(RealCluster cluster, Consumer<Session> jobs) throws Exception {
        cluster.client("network", "create", "jobs0", "ipv4.address=none", "ipv6.address=none");
        cluster.client("profile", "create", "small");
        cluster.launch("web", "m1", "-p", "default", "-p", "small");
        try (var window = LiveConsole.on(cluster, settings, image -> image.pending().isEmpty())) {
            Desktop.act(() -> {
                window.console().shell().showSuccessesFor(Duration.ofHours(1));
                window.console().shell().activityOpen().set(false);
            });
            jobs.accept(new Session(cluster, window, new FormGestures(window)));
        }
    }

    private record Session(RealCluster cluster, LiveConsole window, FormGestures form) {
        private String inside(String command) {
            return cluster.client("exec", "web", "--", "sh", "-c", command).strip();
        }

        private String option(String device, String key) {
            return cluster.client("config", "device", "get", "web", device, key).strip();
        }

        private Node cell(String list, String name) {
            window.click("#nav-" + list);
            window.awaitShown(name, () -> label(name).isPresent());
            return label(name).orElseThrow();
        }

        private Optional<Node> label(String name) {
            return FxThread.ask(() ->
                    window.scene().getRoot().lookupAll("#view .table-cell .text").stream()
                            .filter(node ->
                                    node instanceof Text text && name.equals(text.getText()))
                            .findFirst());
        }

        private void edit(String list, String name) {
            window.robot().rightClickOn(cell(list, name));
            window.pick("menu-form-edit");
        }

        private void add(String kind) {
            window.pick("#device-add", "device-add-" + kind);
        }

        private void keep() {
            window.click("#wizard-next");
        }

        private void photograph(String name, String area) {
            window.photographInAllLooks("page-" + name);
            for (var language : List.of(Language.JAPANESE, Language.ENGLISH)) {
                Desktop.act(() -> window.console().shell().speak(language));
                window.assertNothingCut(area);
            }
        }

        void raisesMemory() {
            edit("instances", "web");
            window.click("#field-limits-memory");
            window.type("#field-limits-memory", "256 MiB");
            window.robot().push(KeyCode.ENTER);
            form.confirm();
            assertThat(cluster.client("config", "get", "web", "limits.memory")).contains("256MiB");
            window.dismissNotices();
        }

        void addsANic() {
            edit("instances", "web");
            add("nic");
            window.choose("#device-option-network", "jobs0");
            keep();
            form.save();
            assertThat(cluster.client("network", "show", "jobs0")).contains("/instances/web");
            assertThat(inside("ls /sys/class/net")).contains("eth");
        }

        void forwardsAPort() {
            edit("instances", "web");
            add("proxy");
            window.type("#device-option-listen", "80800");
            window.awaitSaid("is neither a port");
            window.type("#device-option-listen", "8080");
            window.type("#device-option-connect", "80");
            photograph("proxy", ".dialog-card");
            keep();
            form.save();
            assertThat(option("proxy0", "listen")).isEqualTo("tcp:0.0.0.0:8080");
            assertThat(option("proxy0", "connect")).isEqualTo("tcp:127.0.0.1:80");
        }

        private void choosePool() {
            window.choose(
                    "#device-option-pool", window.image().definitions().poolNames().getFirst());
        }

        void addsADisk() {
            edit("instances", "web");
            add("new-volume");
            choosePool();
            window.type("#device-option-source", "data");
            window.type("#device-option-path", "/mnt/data");
            keep();
            window.awaitSaid("not saved yet");
            form.save();
            assertThat(inside("echo kept > /mnt/data/note; cat /proc/mounts"))
                    .contains("/mnt/data");
        }

        void editsAProfile() {
            edit("profiles", "small");
            add("volume");
            choosePool();
            window.awaitShown(
                    "the volumes", () -> window.node("#device-option-source") instanceof ComboBox);
            window.choose("#device-option-source", "data");
            window.type("#device-option-path", "/mnt/shared");
            window.type("#device-name", "shared");
            keep();
            form.save();
            assertThat(inside("cat /mnt/shared/note")).isEqualTo("kept");
        }

        void overridesInheritedDevices() {
            edit("instances", "web");
            window.awaitSaid("profile small");
            add("other");
            window.choose("#device-option-type", "unix-char");
            window.type("#device-option-path", "/dev/nothing");
            window.type("#device-option-source", "/dev/null");
            window.photograph("page-generic");
            assertThat(window.dialogFits()).isTrue();
            keep();
            window.click("#device-override-shared");
            window.choose("#device-option-readonly", "true");
            keep();
            window.click("#device-resize-root");
            window.type("#device-option-size", "2 GiB");
            keep();
            window.click("#device-remove-proxy0");
            photograph("devices", "#view");
            form.save();
            assertThat(option("root", "size")).isEqualTo("2GiB");
            assertThat(inside("ls /dev; grep /mnt/shared /proc/mounts"))
                    .contains("nothing", " ro,");
            assertThat(cluster.client("config", "device", "list", "web")).doesNotContain("proxy0");
        }

        void keepsAShellAcrossTabs() {
            window.robot().doubleClickOn(cell("instances", "web"));
            window.awaitSaid("256MiB");
            window.openTab("terminal");
            ShownTerminal.in(window.scene()).type("answer=42\n");
            window.openTab("files");
            window.awaitSaid("etc");
            window.photograph("page-files");
            window.openTab("terminal");
            var terminal = ShownTerminal.in(window.scene());
            terminal.type("echo still $answer\n");
            terminal.await("the same shell", text -> text.contains("still 42"));
            window.photograph("page-terminal");
        }

        void learnsWhyAStartFailed() {
            var cause = "Failed to exec \"/missing\"";
            cluster.client("stop", "web", "--force");
            edit("instances", "web");
            window.openTab("terminal");
            window.awaitSaid("Start web to open a terminal.");
            cluster.client("config", "set", "web", "raw.lxc=lxc.init.cmd=/missing");
            window.act("instance.start", new Entity.Instance("default", "web"));

            window.awaitNotice(cause);
            window.photograph("page-start-notice");
            window.dismissNotices();
            window.openTab("overview");
            window.awaitSaid(cause);
            photograph("overview", "#view");
            window.click("#start-failure-log");
            window.awaitSaid("The first errors in this log");
            window.photograph("page-log");

            window.awaitSaid("Stopped · Container");

            // After a later change, the trace comes from the log.
            edit("instances", "web");
            window.type("#field-limits-cpu", "1");
            form.save();
            window.openTab("overview");
            window.awaitSaid("The log records a failed start");
        }
    }
}
