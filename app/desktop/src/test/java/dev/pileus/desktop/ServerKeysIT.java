package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.model.cluster.Entity;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Path;
import java.time.Duration;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// The forms offer the keys and roles that Incus 7 has.
@RealIncus
@ExtendWith(Desktop.class)
class ServerKeysIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir private Path settings;

    @Test
    void findsASettingAndAsksForInterfacesFirst(IncusCluster incus) throws Exception {
        try (var window = open(incus)) {
            window.run("network.create");
            window.type("#definition-name", "br7");
            window.click("#definition-add-key");
            window.awaitSaid("ipv4.address");
            window.photograph("setting-list");
            window.robot().push(KeyCode.ESCAPE);
            window.click("#definition-add-key");
            window.type("#setting-search", "dhcp expire");
            window.photograph("setting-search");
            window.robot().push(KeyCode.DOWN);
            window.robot().push(KeyCode.ENTER);
            awaitFocus(window, "#definition-settings");
            assertThat(((TextArea) window.node("#definition-settings")).getText())
                    .isEqualTo("ipv6.dhcp.expiry=");

            window.type("#definition-settings", "");
            window.click("#wizard-next");
            window.awaitClickable("#bridge-external_interfaces-m1");
            window.photograph("bridge-members");
            window.robot().write("lo");
            assertThat(((TextField) window.node("#bridge-external_interfaces-m1")).getText())
                    .isEqualTo("lo");
            var head = (Label) window.node("#head-bridge-external_interfaces");
            assertThat(FxThread.ask(() -> ((Text) head.lookup(".text")).getText()))
                    .isEqualTo("bridge.external_interfaces");

            window.click("#wizard-back");
            window.choose("#definition-type", "macvlan");
            window.click("#wizard-next");
            window.awaitSaid("needs an interface");
            window.photograph("macvlan-members");
            assertThat(window.shows("#member-grid .tone-danger")).isFalse();
            assertThat(window.shows("#member-grid *:danger")).isFalse();
            assertThat(window.node("#wizard-next").isDisabled()).isTrue();
        }
    }

    @Test
    void refusesAVolumeWithASizeThatTheServerCannotParse(IncusCluster incus) throws Exception {
        try (var window = open(incus)) {
            window.act("volume.create", new Entity.StoragePool("default"));
            window.type("#volume-name", "v");
            assertThat(window.node("#wizard-next").isDisabled()).isFalse();
            window.type("#volume-size", "1.5GiB");
            window.awaitSaid("A size such as 30GiB");
            assertThat(window.node("#wizard-next").isDisabled()).isTrue();
        }
    }

    @Test
    void warnsBeforeAVoterBecomesADatabaseClient(IncusCluster incus) throws Exception {
        try (var window = open(incus)) {
            window.act("member.edit", new Entity.Member("m3"));
            window.click("#member-role-database-client");
            window.awaitSaid("The database will move away from m3.");
            window.photograph("member-roles");

            window.click("#wizard-next");
            window.awaitClickable("#plan-run");
            window.awaitSaid("too few to survive a failure");
            assertThat(incus.clusterMember("m3").roles()).doesNotContain("database-client");
        }
    }

    private static void awaitFocus(LiveConsole window, String selector) {
        await(selector).atMost(TIMEOUT).until(() -> window.shows(selector + ":focused"));
    }

    private LiveConsole open(IncusCluster incus) throws Exception {
        return LiveConsole.on(incus, settings, image -> image.pending().isEmpty());
    }
}
