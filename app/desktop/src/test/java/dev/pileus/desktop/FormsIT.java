package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.Json;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.text.Language;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javafx.scene.input.KeyCode;
import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The forms of all five kinds, on each product.
@RealContainers
@ExtendWith(Desktop.class)
class FormsIT {
    private static final ClusterOptions TWO = ClusterOptions.size(2).inNamespaces();
    private static final Entity WEB = new Entity.Instance("default", "web");

    @TempDir private Path settings;

    @Test
    @RealIncus
    void onIncus() throws Exception {
        try (var cluster = IncusCluster.start(TWO)) {
            useForms(cluster, "incus");
        }
    }

    @Test
    @RealLxd
    void onLxd() throws Exception {
        try (var cluster = LxdCluster.start(TWO)) {
            useForms(cluster, "lxd");
        }
    }

    @Test
    @RealPileus
    void onOurEngine() throws Exception {
        try (var cluster = PileusCluster.start(TWO)) {
            useForms(cluster, "pileus");
        }
    }

    private void useForms(RealCluster cluster, String product) throws Exception {
        for (var command :
                List.of(
                        "profile create small",
                        "profile set small limits.memory=128MiB",
                        "project create shop",
                        "network create formbr0 --target m1",
                        "network create formbr0 --target m2",
                        "network create formbr0 ipv4.address=none ipv6.address=none")) {
            cluster.client(command.split(" "));
        }
        cluster.launch("web", "m1", "-p", "default", "-p", "small", "-c", "user.kept=yes");
        try (var window = LiveConsole.on(cluster, settings, image -> image.pending().isEmpty())) {
            Desktop.act(() -> {
                window.console().shell().showSuccessesFor(Duration.ofHours(1));
                window.console().shell().activityOpen().set(false);
            });
            var user = new Session(cluster, window, new FormGestures(window), product);
            user.raisesMemory();
            user.keepsADraft();
            user.typesYaml();
            user.setsAQuota();
            user.editsAPoolAndOneMembersNetwork();
            user.losesTheConnection();
        }
    }

    private record Session(
            RealCluster cluster, LiveConsole window, FormGestures form, String product) {
        private String client(String command) {
            return cluster.client(command.split(" ")).strip();
        }

        /// Checks that the form says "at once" exactly if the kernel has got the limit.
        private void assertEffect(String field, String controller, String value, String... files) {
            boolean promised =
                    window.saidIn("#field-limits-" + field + "-row").toString().contains("at once");
            await().atMost(Duration.ofSeconds(20))
                    .untilAsserted(() ->
                            assertThat(
                                            limits(controller, files).stream()
                                                    .anyMatch(one -> one.matches(value)))
                                    .as(field)
                                    .isEqualTo(promised));
        }

        /// Reads files of the container's control group and its parents, under either version.
        private List<String> limits(String controller, String... files) throws IOException {
            var pid =
                    Json.mapper()
                            .readTree(client("query /1.0/instances/web/state"))
                            .path("pid")
                            .asString();
            var values = new ArrayList<String>();
            for (var line : Files.readAllLines(Path.of("/proc", pid, "cgroup"))) {
                var parts = line.split(":", 3);
                if (!parts[1].isEmpty() && !parts[1].equals(controller)) {
                    continue;
                }
                for (var group = Path.of("/sys/fs/cgroup", parts[1], parts[2]);
                        group != null;
                        group = group.getParent()) {
                    for (var file : files) {
                        if (Files.exists(group.resolve(file))) {
                            values.add(Files.readString(group.resolve(file)).strip());
                        }
                    }
                }
            }
            return values;
        }

        private void photograph(String name) {
            window.photographInAllLooks("form-" + name + "-" + product);
            if (cluster instanceof IncusCluster) {
                for (var language : List.of(Language.JAPANESE, Language.ENGLISH)) {
                    Desktop.act(() -> window.console().shell().speak(language));
                    window.assertNothingCut("#view");
                }
            }
        }

        void raisesMemory() {
            window.robot().push(KeyCode.SHORTCUT, KeyCode.K).write("memory");
            Desktop.settle();
            window.robot().push(KeyCode.ENTER);
            window.awaitSaid("profile small");
            window.awaitShown("the focus", () -> window.node("#field-limits-memory").isFocused());
            window.robot().write("256 MiB").push(KeyCode.ENTER);
            form.confirm();
            assertThat(client("config get web limits.memory")).isEqualTo("256MiB");
            assertEffect(
                    "memory",
                    "memory",
                    String.valueOf(256 << 20),
                    "memory.max",
                    "memory.limit_in_bytes");
            window.dismissNotices();
        }

        void keepsADraft() {
            window.type("#field-limits-processes", "200");
            window.type("#field-limits-cpu", "many");
            form.review();
            window.click("#plan-run");
            window.awaitNotice("could not be changed");
            window.dismissNotices();
            window.type("#field-limits-cpu", "1");
            form.review();
            window.awaitClickable("#plan-run");
            window.robot().push(KeyCode.ESCAPE);
            window.click("#nav-members");
            form.open(WEB, "resources");
            window.awaitSaid("2 changes.");
            photograph("instance");

            client("config set web limits.processes=100 user.theirs=yes");
            window.awaitSaid("while you were editing: limits.processes.");
            assertThat(window.node("#form-save").isDisabled()).isTrue();
            window.click("#form-mine");
            window.click("#form-section-security");
            window.choose("#field-security-nesting", "true");
            window.awaitSaid("One needs a restart.");
            photograph("choices");
            window.click("#form-section-profiles");
            window.click("#form-profile-remove-small");
            form.review();
            window.awaitSaid("security.nesting only after a restart");
            window.photographInAllLooks("form-plan-" + product);
            form.confirm();
            window.dismissNotices();
            assertThat(client("config show web"))
                    .contains("user.kept", "user.theirs")
                    .doesNotContain("- small");
            window.click("#form-section-resources");
            assertEffect("processes", "pids", "200", "pids.max");
            if (cluster instanceof IncusCluster) {
                assertEffect("cpu", "cpuset", "\\d+", "cpuset.cpus");
            } else {
                assertThat(window.saidIn("#field-limits-cpu-row"))
                        .contains("not stated by the server");
            }
        }

        void typesYaml() {
            form.open(new Entity.Profile("default", "small"), "yaml");
            window.click("#form-yaml");
            int caret = form.yaml().indexOf("config:") + "config:".length();
            Desktop.act(() -> ((CodeArea) window.node("#form-yaml")).moveTo(caret));
            window.robot().push(KeyCode.ENTER).write("proc").push(KeyCode.TAB).write("50");
            window.click("#form-section-resources");
            window.awaitSaid("this profile (was");
            form.save();
            assertThat(client("profile get small limits.processes")).isEqualTo("50");
        }

        void setsAQuota() {
            form.open(new Entity.Project("default"), "quotas");
            window.type("#field-limits-memory", "1 GiB");
            form.save();
            window.awaitSaid("256 MiB of 1 GiB");
            photograph("project");
            window.openTab("quotas");
            window.awaitSaid("256 MiB of 1 GiB");
            photograph("quotas");
        }

        void editsAPoolAndOneMembersNetwork() {
            var pool = client("profile device get default root pool");
            form.open(new Entity.StoragePool(pool), "other");
            photograph("pool");
            window.type("#form-search", "user.rack");
            window.type("#field-user-rack", "7");
            form.save();
            assertThat(client("storage get " + pool + " user.rack")).isEqualTo("7");

            form.open(new Entity.Network("default", "formbr0"), "link");
            assertThat(window.shows("#field-bridge-mtu")).isFalse();
            window.click("#form-more");
            window.type("#field-bridge-mtu", "1400");
            window.click("#form-section-members");
            window.choose("#form-member", "m2");
            window.awaitShown("the keys of m2", () -> !window.says("not read"));
            window.type("#field-bridge-external_interfaces", "absent0");
            photograph("network");
            form.review();
            if (cluster instanceof PileusCluster) {
                isToldOfAPartialSave();
                return;
            }

            form.confirm();
            assertThat(client("network show formbr0 --target m2")).contains("absent0", "1400");
            assertThat(client("network show formbr0 --target m1")).doesNotContain("absent0");
            window.robot().clickOn("Undo");
            window.click("#plan-run");
            window.awaitShown(
                    "the undo",
                    () ->
                            !client("network show formbr0 --target m2")
                                    .matches("(?s).*(absent0|1400).*"));
            window.awaitNotice();
            window.dismissNotices();
        }

        /// Our engine refuses an interface that the member lacks.
        private void isToldOfAPartialSave() {
            window.click("#plan-run");
            window.awaitNotice("saving stopped at m2");
            window.awaitSaid("1 change.");
            window.dismissNotices();
            window.click("#form-discard");
            window.type("#field-bgp-ipv4-nexthop", "192.0.2.1");
            form.save();
            assertThat(client("network show formbr0 --target m2")).contains("192.0.2.1", "1400");
            assertThat(client("network show formbr0 --target m1")).doesNotContain("192.0.2.1");
        }

        void losesTheConnection() {
            form.open(new Entity.Project("shop"), "quotas");
            window.type("#field-limits-instances", "3");
            cluster.killDaemon("m1");
            window.awaitImage(
                    "the loss",
                    Duration.ofMinutes(1),
                    image -> !(image.link() instanceof Link.Connected));
            cluster.startDaemon("m1");
            window.awaitImage(
                    "the return",
                    Duration.ofMinutes(2),
                    image -> image.link() instanceof Link.Connected);
            form.save();
            assertThat(client("project get shop limits.instances")).isEqualTo("3");
        }
    }
}
