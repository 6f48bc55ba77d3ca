package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.hosts.HostSettings;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.SshBastion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javafx.scene.control.TextField;
import javafx.stage.Window;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The window on a cluster that only a real sshd reaches.
@RealIncus
@ExtendWith(Desktop.class)
class BastionWindowIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String DIAGNOSE = "Diagnose the cluster…";

    @TempDir private Path settings;

    @Test
    @Timeout(600)
    void tellsABrokenTunnelFromDeadDaemons() throws Exception {
        try (var cluster = IncusCluster.start(ClusterOptions.size(3).inNamespaces());
                var bastion = new SshBastion(cluster);
                var window =
                        new LiveConsole(settings, () -> new FoundRemotes(List.of(), List.of()))) {
            cluster.launch("web", "m2");
            connectToSocket(window, cluster);
            connectWithToken(window, cluster);
            loseTunnel(window, bastion);
            useTerminal(window);
            loseDaemons(window, cluster);
            try (var files = Files.list(settings.resolve("hosts"))) {
                assertThat(Files.readString(files.findFirst().orElseThrow()))
                        .contains("-4 " + SshBastion.HOST, "-p 22 ", "/{member}");
            }
        }
    }

    private static void connectToSocket(LiveConsole window, RealCluster cluster) {
        window.run("connect.add");
        window.click("#connect-way-ssh");
        window.type("#connect-ssh", SshBastion.HOST + cluster.socket("m1"));
        window.photographInAllLooks("route-socket");
        window.click("#wizard-next");
        saveAs(window, "socket", "ssh://");
    }

    private static void connectWithToken(LiveConsole window, RealCluster cluster) {
        window.run("connect.add");
        window.click("#connect-way-token");
        window.click("#connect-route-bastion");
        window.type("#connect-bastion", SshBastion.HOST);
        window.type("#connect-token", cluster.issueTrustToken("window"));
        window.photographInAllLooks("route-token");
        window.click("#wizard-next");
        window.awaitSaid("Through ssh://" + SshBastion.HOST);
        saveAs(window, "prod", "https://");
    }

    private static void saveAs(LiveConsole window, String name, String scheme) {
        window.type("#connect-name", name);
        window.click("#wizard-next");
        awaitMap(window, scheme);
    }

    private static void awaitMap(LiveConsole window, String scheme) {
        window.awaitImage(
                "the map",
                TIMEOUT,
                image ->
                        image.link() instanceof Link.Connected(var endpoint, _)
                                && endpoint.startsWith(scheme)
                                && image.members().size() == 3
                                && image.instances().size() == 1);
    }

    private static void loseTunnel(LiveConsole window, SshBastion bastion) throws IOException {
        bastion.stop();
        window.awaitNotice("The state of prod is unknown");
        window.photographInAllLooks("route-broken");
        assertThat(window.says(DIAGNOSE)).isFalse();
        bastion.restart();
        awaitMap(window, "https://");
    }

    private static void useTerminal(LiveConsole window) {
        window.act("instance.terminal", new Entity.Instance("default", "web"));
        var scene = FxThread.ask(() -> Window.getWindows().getLast().getScene());
        var terminal = ShownTerminal.in(scene);
        terminal.await(
                "the focus",
                _ -> FxThread.ask(() -> terminal.canvas().equals(scene.getFocusOwner())));
        terminal.type("echo ready$?\n");
        terminal.await("the echo", text -> text.contains("ready0"));
        Desktop.photograph(scene, "route-terminal");
        Desktop.act(() -> scene.getWindow().hide());
    }

    /// The bastion also plays the members' hosts, since it sees their state directories.
    private static void loseDaemons(LiveConsole window, RealCluster cluster) {
        window.run("services.hosts");
        window.click("#rolling-way-ssh");
        window.type("#rolling-destination", "-p 22 " + SshBastion.HOST);
        window.type("#services-directory", cluster.root() + "/{member}");
        window.click("#wizard-next");
        window.awaitSaid("The host access works for 3 of 3 members.");
        window.click("#wizard-cancel");
        window.awaitImage(
                "the saved access",
                TIMEOUT,
                image -> image.observations().get(HostSettings.class).isPresent());

        cluster.members().forEach(member -> cluster.killDaemon(member.name()));
        window.click("#nav-members"); // the map has a banner instead of the notice
        window.awaitNotice("works, but nothing listens");
        window.photographInAllLooks("route-dead");
        assertThat(window.says(DIAGNOSE)).isTrue();

        window.run("cluster.repair");
        window.awaitShown(
                "the saved directory",
                () ->
                        FxThread.ask(() ->
                                ((TextField) window.node("#repair-directory"))
                                        .getText()
                                        .startsWith(cluster.root().toString())));
        window.choose("#repair-member", "m2");
        window.type("#repair-host", "-4 " + SshBastion.HOST);
        window.click("#repair-save");
        window.photographInAllLooks("route-repair");
        window.click("#wizard-next");
        window.awaitShown("the repairs", () -> window.shows("#repair-recipes"));
    }
}
