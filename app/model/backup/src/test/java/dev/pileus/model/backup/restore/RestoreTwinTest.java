package dev.pileus.model.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Profile;
import dev.pileus.model.forecast.Guest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RestoreTwinTest extends RestoreScene {
    private static final Guest WIRED = wired("web");
    private static final Map<String, String> PLAIN_NIC = Map.of("type", "nic", "network", "br0");

    @BeforeEach
    void selectWeb() {
        networks.add(bridge("br0"));
        selection = RestoreSelection.instance("default", "web");
    }

    @Test
    void takesFromATwinWhatWouldHarmItsOriginal() {
        backup.add(WIRED).newName = "twin";
        scene.add(WIRED);

        assertThat(config("twin"))
                .containsEntry("boot.autostart", "false")
                .containsEntry("user.pileus.autostart", "1:true");
        assertThat(devices("twin"))
                .containsEntry("eth0", PLAIN_NIC)
                .containsEntry("http", Map.of("type", "none"));
        assertThat(devices("twin").get("srv")).containsEntry("readonly", "true");
        assertThat(texts(plan().cautions()))
                .contains("eth0 (ipv4.address=10.0.0.5)", "cannot write to these disks")
                .doesNotContain("refuse to start", "uses too");
        assertThat(plan().acknowledgement()).isEmpty();
    }

    @Test
    void overridesTheAddressThatTheTargetsProfileHasNow() {
        backup.addInheriting(WIRED).newName = "twin";
        scene.add(WIRED);
        var nic = Map.of("type", "nic", "network", "br0", "ipv4.address", "10.0.0.6");
        profiles.add(
                new Profile("default", "", Map.of(), Map.of("lan", nic), List.of(), "default"));

        assertThat(devices("twin")).containsEntry("lan", PLAIN_NIC);
    }

    @Test
    void recognizesAnOriginalThatWasRenamed() {
        backup.add(WIRED);
        scene.add(wired("renamed"));

        assertThat(config("web"))
                .containsEntry("boot.autostart", "false")
                .doesNotContainEntry("volatile.uuid", "same");
        assertThat(devices("web")).containsEntry("eth0", PLAIN_NIC);
    }

    @Test
    void keepsTheAddressesOfATwinWithoutAnOriginal() {
        backup.add(WIRED).newName = "twin";

        assertThat(config("twin")).containsEntry("boot.autostart", "false");
        assertThat(devices("twin")).isEqualTo(WIRED.instance().expandedDevices());
    }

    @Test
    void changesNothingOfAnInstanceThatReplacesALostOne() {
        backup.add(WIRED);

        assertThat(config("web")).isEqualTo(WIRED.instance().expandedConfig());
        assertThat(devices("web")).isEqualTo(WIRED.instance().expandedDevices());
    }

    @Test
    void asksBeforeItTakesTheAddressOfAnotherInstance() {
        backup.add(WIRED);
        scene.add(wired("other").with("volatile.uuid", "different"));

        assertThat(plan().acknowledgement().map(ENGLISH::text))
                .hasValue("Instances that share an address may fail to start.");
    }

    private static Guest wired(String name) {
        return Guest.running(name)
                .on("m1")
                .with("volatile.uuid", "same")
                .with("boot.autostart", "true")
                .device("eth0", "type=nic", "network=br0", "ipv4.address=10.0.0.5")
                .device("http", "type=proxy", "listen=tcp:0.0.0.0:80")
                .device("srv", "type=disk", "source=/srv", "path=/srv");
    }

    private Map<String, String> config(String name) {
        var upload = (ArchiveImport.OfInstance) task(plan(), name).upload();
        return upload.rewrite().config(upload.source());
    }

    private Map<String, Map<String, String>> devices(String name) {
        var upload = (ArchiveImport.OfInstance) task(plan(), name).upload();
        return upload.rewrite().devices(upload.source().devices());
    }
}
