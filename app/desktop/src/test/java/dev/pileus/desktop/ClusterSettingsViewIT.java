package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.TrustToken;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.settings.SettingsTab;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.text.Language;
import dev.pileus.testkit.Slow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.Clipboard;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The cluster settings on a server whose answers the test decides.
@ExtendWith(Desktop.class)
@Slow
class ClusterSettingsViewIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String OWN = "1a2b".repeat(16);
    private static final String CI = "9f8e".repeat(16);
    private static final String MODERN =
            "\"metadata_configuration\",\"cluster_healing\",\"cluster_rebalance\",\"backup_override_config\"";
    private static final String VOTERS = "#setting-cluster-max_voters";

    @TempDir private Path settings;
    private OddServer server;
    private LiveConsole window;

    @BeforeEach
    void start() throws Exception {
        server = OddServer.start();
        window = new LiveConsole(settings);
    }

    @AfterEach
    void stop() {
        window.close();
        server.close();
    }

    @Test
    void keepsEditsUntilTheyAreReviewed() throws Exception {
        open(MODERN, SettingsTab.DATABASE);
        window.type(VOTERS, "4");
        window.awaitSaid("Enter an odd number of at least 3.");
        assertThat(isDisabled("#settings-review")).isTrue();
        window.type(VOTERS, "5");
        window.awaitSaid("unknown: voter or stand-by");
        photographs("settings-database");

        show(SettingsTab.FAILURES);
        window.type("#setting-cluster-healing_threshold", "120");
        window.awaitSaid("A reboot that takes over 120 seconds triggers healing.");
        window.photographInAllLooks("settings-failures");
        show(SettingsTab.DATABASE);
        assertThat(text(VOTERS)).isEqualTo("5");

        configure(MODERN, "\"cluster.max_voters\":\"7\",");
        window.awaitSaid("cluster.max_voters was changed meanwhile.");
        assertThat(text(VOTERS)).isEqualTo("5");
        assertThat(isDisabled("#settings-review")).isTrue();
        window.click("#settings-mine");
        window.click("#settings-review");
        window.awaitSaid("7 → 5");
        Desktop.photograph(window.scene(), "settings-plan");
        window.click("#plan-run");
        window.awaitSaid("No unsaved changes");
    }

    @Test
    void asksBeforeEditsAreLost() throws Exception {
        open(MODERN, SettingsTab.IMAGES);
        window.type("#setting-cluster-images_minimal_replica", "1");
        Desktop.photograph(window.scene(), "settings-images");
        Desktop.act(() -> window.console().shell().unfinished().beforeSwitching(() -> {}));
        window.awaitSaid("Unsaved cluster settings will be lost.");
        window.click("#unfinished-stay");
        window.click("#settings-discard");
        window.click("#unfinished-leave");

        window.awaitSaid("No unsaved changes");
        assertThat(text("#setting-cluster-images_minimal_replica")).isEmpty();
    }

    @Test
    void searchesAndAddsKeys() throws Exception {
        open(MODERN, SettingsTab.KEYS);
        window.awaitSaid("Set on the server, but not described by it.");
        window.type("#setting-core-https_address", ":9443");
        photographs("settings-keys");
        window.choose("#settings-member", "node2");
        window.awaitShown("the keys of node2", () -> window.shows("#setting-core-https_address"));
        assertThat(text("#setting-core-https_address")).isEqualTo(":8443");

        window.type("#settings-search", "minutes");
        assertThat(window.texts("#settings-keys", ".settings-name"))
                .containsExactly("core.shutdown_timeout");
        window.type("#settings-search", "user.team");
        window.click("#settings-add");
        window.type("#setting-user-team", "ops");
        window.click("#settings-review");

        window.awaitSaid("This can cut the console and all other clients off.");
        assertThat(window.texts("#plan-dialog", "#plan-commands").toString())
                .contains("user.team=ops", "core.https_address=:9443 --target node1");
        assertThat(isDisabled("#plan-run")).isTrue();
    }

    @Test
    void saysWhatAnOldServerLacks() throws Exception {
        open("", SettingsTab.FAILURES);
        window.awaitSaid("This server cannot heal.");
        assertThat(window.shows("#setting-cluster-healing_threshold")).isFalse();
        show(SettingsTab.PLACEMENT);
        window.awaitSaid("This server does not rebalance.");
        show(SettingsTab.KEYS);
        window.awaitSaid("This server does not describe its keys. The list is that of LXD 5.0.");
        window.click("#settings-help");
        window.awaitClickable("#help-close");
    }

    @Test
    void offersTheActionsOnClientsAndTokens() throws Exception {
        open(MODERN, SettingsTab.ACCESS);
        window.awaitSaid("this console");
        photographs("settings-access");
        window.click("#access-copy-t1");
        assertThat(
                        TrustToken.decode(
                                        FxThread.ask(
                                                () -> Clipboard.getSystemClipboard().getString()))
                                .clientName())
                .isEqualTo("laptop-ann");

        window.click("#access-revoke-" + OWN.substring(0, 12));
        window.awaitSaid("This is the certificate of this console.");
        assertThat(isDisabled("#plan-run")).isTrue();
        window.click("#plan-cancel");

        window.click("#access-restrict-" + CI.substring(0, 12));
        window.click("#access-project-default");
        window.click("#wizard-next");
        window.awaitSaid("project web → projects default, web");
        window.awaitSaid("Not every project confines its users: default.");
    }

    @Test
    void asksForTheNameAndProjectsOfAToken() throws Exception {
        open(MODERN, SettingsTab.ACCESS);
        window.click("#access-issue");
        window.type("#access-name", "laptop-ann");
        assertThat(isDisabled("#wizard-next")).isTrue();
        window.type("#access-name", "backup");
        window.click("#access-restricted");
        assertThat(isDisabled("#wizard-next")).isTrue();
        window.click("#access-project-web");
        Desktop.photograph(window.scene(), "settings-token");
        window.click("#wizard-next");

        window.awaitSaid("incus config trust add backup --restricted --projects web");
        window.awaitSaid("Trust tokens do not expire.");
    }

    private void open(String extensions, SettingsTab tab) throws Exception {
        tellServer(extensions, "");
        server.tells("/1.0/cluster", "{\"enabled\":true,\"server_name\":\"node1\"}")
                .tells(
                        "/1.0/cluster/members",
                        IntStream.rangeClosed(1, 6)
                                .mapToObj(ClusterSettingsViewIT::member)
                                .collect(Collectors.joining(",", "[", "]")))
                .tells("/1.0/instances", "[]")
                .tells("/1.0/storage-pools", "[{\"name\":\"remote\",\"driver\":\"ceph\"}]")
                .tells(
                        "/1.0/projects",
                        "[{\"name\":\"default\"},{\"name\":\"web\",\"config\":{\"restricted\":\"true\"}}]")
                .tells(
                        "/1.0/certificates",
                        """
                        [{"name":"ci-deploy","type":"client","restricted":true,"projects":["web"],"fingerprint":"%s"},
                         {"name":"laptop-ops","type":"client","fingerprint":"%s"},
                         {"name":"node1","type":"server","fingerprint":"77"}]
                        """
                                .formatted(CI, OWN))
                .tells(
                        "/1.0/operations",
                        """
                        {"running":[{"id":"t1","class":"token","status":"Running","status_code":103,
                          "metadata":{"request":{"name":"laptop-ann"},"secret":"s","fingerprint":"f",
                                      "addresses":["127.0.0.1:1"]}}]}
                        """)
                .tells(
                        "/1.0/metadata/configuration",
                        """
                        {"configs":{"server":{"core":{"keys":[
                          {"core.https_address":{"type":"string","scope":"local","shortdesc":"Where the API listens"}},
                          {"core.shutdown_timeout":{"type":"integer","defaultdesc":"`5`","shortdesc":"Minutes to wait for operations"}},
                          {"logging.NAME.types":{"type":"string","shortdesc":"Which events a logger gets"}}]}}}}
                        """);
        window.show(
                ((Opening.Opened) window.services().connector().open(server.connection()))
                        .cluster());
        window.awaitImage(
                "all parts",
                TIMEOUT,
                image -> image.pending().isEmpty() && image.members().size() == 6);
        show(tab);
    }

    private static String member(int number) {
        var roles =
                number == 1
                        ? "\"database-leader\",\"database\""
                        : number <= 3 ? "\"database\"" : number <= 5 ? "\"database-standby\"" : "";
        return "{\"server_name\":\"node%d\",\"status\":\"Online\",\"roles\":[%s]}"
                .formatted(number, roles);
    }

    private void tellServer(String extensions, String config) {
        server.tells(
                "/1.0",
                """
                {"auth":"trusted","auth_user_name":"%s","api_extensions":[%s],
                 "config":{%s"core.https_address":":8443","legacy.mode":"on","user.owner":"ann"},
                 "environment":{"server":"incus","server_clustered":true,"server_name":"node1",
                                "addresses":["127.0.0.1:1"]}}
                """
                        .formatted(OWN, extensions, config));
    }

    private void configure(String extensions, String config) {
        tellServer(extensions, config);
        window.refresh();
    }

    private void show(SettingsTab tab) {
        Desktop.act(() -> tab.show(window.console().shell()));
        Desktop.settle();
    }

    private void photographs(String name) {
        var shell = window.console().shell();
        Desktop.photograph(window.scene(), name);
        Desktop.act(() -> shell.look().show(Theme.DARK));
        Desktop.photograph(window.scene(), name + "-dark");
        Desktop.act(() -> {
            shell.look().show(Theme.LIGHT);
            shell.speak(Language.JAPANESE);
        });
        Desktop.photograph(window.scene(), name + "-ja");
        Desktop.act(() -> shell.speak(Language.ENGLISH));
        resize(1100, 700);
        Desktop.photograph(window.scene(), name + "-small");
        resize(1440, 900);
    }

    private void resize(int width, int height) {
        Desktop.act(() -> {
            window.scene().getWindow().setWidth(width);
            window.scene().getWindow().setHeight(height);
        });
        window.awaitShown(
                "the new size",
                () -> FxThread.ask(() -> Math.abs(window.scene().getWidth() - width) < 50));
        Desktop.settle();
    }

    private String text(String selector) {
        return FxThread.ask(() -> ((TextInputControl) window.node(selector)).getText());
    }

    private boolean isDisabled(String selector) {
        return FxThread.ask(() -> window.node(selector).isDisabled());
    }
}
