package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.text.Language;
import dev.pileus.testkit.Slow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.fxmisc.richtext.CodeArea;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The scriptlet editor, on a mock server.
@ExtendWith(Desktop.class)
@Slow
class ScriptletEditorIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String HEAD = "def instance_placement(request, candidate_members):";
    private static final String SAVED = HEAD + "\r\n    set_target(\"node1\")\r\n";
    private static final List<String> MEMBERS = List.of("node1", "node2", "node3", "node5");

    private static final String MOST_FREE =
            """
            def free(member):
                state = get_cluster_member_state(member.server_name)
                return state.sysinfo.free_ram

            def instance_placement(request, candidate_members):
                best = max(candidate_members, key = free)
                set_target(best.server_name)
            """;

    @TempDir private Path settings;

    @Test
    void checksTriesAndReviewsAScriptlet() throws Exception {
        try (var odd = server();
                var window = new LiveConsole(settings)) {
            var opening = window.services().connector().open(odd.connection());
            window.show(((Opening.Opened) opening).cluster());
            window.awaitImage("the figures", TIMEOUT, ScriptletEditorIT::isRead);
            window.run("placement.open");
            window.awaitSaid("line 2: set_target(\"node1\")");
            assertThat(isDisabled(window, "#settings-discard")).as("opening is no edit").isTrue();

            write(window, HEAD);
            Desktop.act(() -> {
                var area = area(window);
                area.fireEvent(
                        new KeyEvent(
                                KeyEvent.KEY_PRESSED,
                                "",
                                "",
                                KeyCode.ENTER,
                                false,
                                false,
                                false,
                                false));
                area.appendText("set_targt('node5')");
            });
            assertThat(FxThread.ask(() -> area(window).getText(1)))
                    .isEqualTo("    set_targt('node5')");
            window.awaitSaid("line 2: undefined: set_targt");
            assertThat(FxThread.ask(() -> area(window).getParagraph(1).getParagraphStyle()))
                    .containsExactly("faulty");
            assertThat(isDisabled(window, "#settings-review")).isTrue();
            Desktop.photograph(window.scene(), "placement-error");

            write(window, HEAD + "\n    log_info(request.reason)\n    fail('no room')");
            window.awaitSaid("will fail for build-7 (line 3: fail: no room)");
            assertThat(FxThread.ask(() -> ((TextArea) window.node("#placement-log")).getText()))
                    .isEqualTo("INFO  build-7  line 2: evacuation");
            Desktop.photograph(window.scene(), "placement-failure");
            window.click("#settings-review");
            window.awaitSaid("With this scriptlet, evacuating node3 would fail.");
            Desktop.act(() -> window.console().shell().dialog().set(Optional.empty()));

            Desktop.act(() ->
                    ((MenuButton) window.node("#placement-examples"))
                            .getItems().stream()
                                    .filter(item -> item.getId().endsWith("preferred"))
                                    .forEach(MenuItem::fire));
            window.awaitSaid("no set_target; fewest instances");

            write(window, MOST_FREE);
            window.awaitSaid("All 4 instances that move would go to node5.");
            photograph(window);

            window.click("#placement-remove");
            window.awaitSaid("No scriptlet.");
            window.click("#settings-review");
            window.awaitSaid("The placement scriptlet will be removed.");
        }
    }

    private static void photograph(LiveConsole window) {
        var shell = window.console().shell();
        Desktop.photograph(window.scene(), "placement");
        Desktop.act(() -> shell.look().show(Theme.DARK));
        Desktop.photograph(window.scene(), "placement-dark");
        Desktop.act(() -> {
            shell.look().show(Theme.LIGHT);
            shell.speak(Language.JAPANESE);
        });
        window.awaitSaid("すべて node5 に集中します");
        Desktop.photograph(window.scene(), "placement-ja");
        Desktop.act(() -> {
            shell.speak(Language.ENGLISH);
            window.scene().getWindow().setWidth(1100);
            window.scene().getWindow().setHeight(700);
        });
        window.awaitSaid("probably node5");
        Desktop.photograph(window.scene(), "placement-small");
    }

    private static CodeArea area(LiveConsole window) {
        return (CodeArea) window.node("#placement-scriptlet");
    }

    private static void write(LiveConsole window, String text) {
        Desktop.act(() -> area(window).replaceText(text));
    }

    private static boolean isDisabled(LiveConsole window, String selector) {
        return FxThread.ask(() -> window.node(selector).isDisabled());
    }

    private static boolean isRead(ClusterImage image) {
        return image.pending().isEmpty()
                && image.members().stream().filter(one -> one.load().isPresent()).count()
                        == MEMBERS.size();
    }

    /// Only node5 reports more free memory than the others.
    private static OddServer server() throws Exception {
        var server =
                Map.of(
                        "auth", "trusted",
                        "config",
                                Map.of(
                                        "cluster.https_address",
                                        "127.0.0.1:1",
                                        ScriptletSetup.KEY,
                                        SAVED),
                        "api_extensions",
                                List.of(
                                        "clustering",
                                        "instances_placement_scriptlet",
                                        "cluster_member_state",
                                        "instance_all_projects"),
                        "environment",
                                Map.of(
                                        "server",
                                        "pileus",
                                        "server_name",
                                        "node1",
                                        "server_clustered",
                                        true));
        var members = MEMBERS.stream().map(ScriptletEditorIT::member).toList();
        var instances =
                Stream.of("web-3", "db-2", "cache-1", "build-7")
                        .map(name -> SampleCluster.instance(name, "node3", true));
        var odd =
                OddServer.start()
                        .tells("/1.0", json(server))
                        .tells("/1.0/cluster", "{\"enabled\":true,\"server_name\":\"node1\"}")
                        .tells("/1.0/cluster/members", json(members))
                        .tells("/1.0/instances", json(instances.toList()))
                        .tells(
                                "/1.0/resources",
                                "{\"cpu\":{\"total\":4},\"memory\":{\"total\":8000,\"used\":1000}}")
                        .tells("/1.0/operations", "{}");
        Stream.of(
                        "cluster/groups",
                        "warnings",
                        "certificates",
                        "storage-pools",
                        "networks",
                        "images",
                        "profiles",
                        "projects")
                .forEach(path -> odd.tells("/1.0/" + path, "[]"));
        MEMBERS.forEach(name -> odd.tells("/1.0/cluster/members/" + name + "/state", "{}"));
        return odd.tells("/1.0/cluster/members/node5/state", "{\"sysinfo\":{\"free_ram\":1}}");
    }

    private static Map<String, Object> member(String name) {
        return Map.of(
                "server_name",
                name,
                "status",
                "Online",
                "groups",
                List.of("default"),
                "roles",
                name.equals("node1") ? List.of("database-leader", "database") : List.of());
    }

    private static String json(Object value) {
        return Json.mapper().writeValueAsString(value);
    }
}
