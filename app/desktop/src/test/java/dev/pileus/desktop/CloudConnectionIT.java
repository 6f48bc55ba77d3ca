package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.cloud.daemon.ApiDaemon;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.join.cloud.FakeLan;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealPileus;
import dev.pileus.trust.Fingerprint;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The wizard's two ends on a real cluster; the servers that it finds are in memory.
@RealPileus
@ExtendWith(Desktop.class)
class CloudConnectionIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final FakeLan lan = new FakeLan(InstantSource.system());

    @TempDir private Path settings;

    @Test
    void opensTheBuiltClusterAndGuardsAdditionsToIt(PileusCluster pileus) throws Exception {
        try (var admin = ServerClient.open(ClientSettings.unix(pileus.socket("m1")));
                var window =
                        new LiveConsole(
                                settings, () -> new FoundRemotes(List.of(), List.of()), lan)) {
            lan.standFor(new ApiDaemon(admin));
            List.of("srv-a", "srv-b", "srv-c").forEach(lan::join);
            var wizard = CloudWizardDriver.build(window);
            wizard.awaitServers("srv-a", "srv-b", "srv-c");
            wizard.confirm();
            wizard.awaitEnd(TIMEOUT);
            assertThat(wizard.inputs()).isEqualTo(6);
            window.awaitClickable("#card-m1");
            window.awaitNotice("The cluster is ready");
            var saved = window.services().book().connections().getFirst();
            assertThat(saved.pin()).contains(new Fingerprint(pileus.fingerprint()));

            mark(window, new ConnectionMark(ConnectionMark.Purpose.PRODUCTION, true));
            window.run("member.nearby");
            window.awaitNotice("read-only");
            assertThat(window.shows("#wizard")).isFalse();

            mark(window, new ConnectionMark(ConnectionMark.Purpose.PRODUCTION, false));
            var version = admin.server().get().environment().serverVersion();
            lan.join("srv-d", server -> server.run(version));
            var addition = CloudWizardDriver.add(window);
            addition.awaitServers("srv-d");
            addition.next();
            window.photograph("cloud-add-disks");
            addition.toReview();
            if (window.shows("#cloud-confirm")) {
                addition.press("#cloud-confirm");
            }
            window.awaitSaid("a production cluster.");
            assertThat(window.node("#wizard-next").isDisabled()).isTrue();
            addition.press("#wizard-agreement");
            window.photograph("cloud-add-review");
            assertThat(window.node("#wizard-next").isDisabled()).isFalse();
            addition.press("#wizard-cancel");
        }
    }

    private static void mark(LiveConsole window, ConnectionMark mark) {
        Desktop.act(
                () -> window.console().current().orElseThrow().context().connection().mark(mark));
    }
}
