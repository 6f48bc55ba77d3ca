package dev.pileus.model.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.text.Remark;
import org.junit.jupiter.api.Test;

class AddressConflictsTest {
    @Test
    void aNameIsUniqueOnABridgeAcrossProjects() {
        var scene =
                Scene.of(Software.INCUS_NEWEST, "m1")
                        .network("br", "bridge")
                        .network("lan", "macvlan");
        var conflicts = new AddressConflicts(scene.image().definitions());
        conflicts.add(web("default", "br"));
        conflicts.add(web("green", "lan"));

        assertThat(conflicts.of(web("blue", "br")))
                .containsExactly(Remark.caution("plan.taken.dnsName", "web (blue)", "web", "web"));
        assertThat(conflicts.of(web("blue", "lan"))).isEmpty();
        assertThat(conflicts.of(web("default", "br"))).isEmpty();
    }

    private static ExpandedInstance web(String project, String network) {
        return ExpandedInstance.of(
                Guest.stopped("web")
                        .in(project)
                        .device("eth0", "type=nic", "network=" + network)
                        .instance());
    }
}
