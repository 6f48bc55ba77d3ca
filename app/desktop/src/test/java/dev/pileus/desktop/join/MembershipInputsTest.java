package dev.pileus.desktop.join;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.desktop.SampleCluster;
import dev.pileus.model.backup.restore.BackupLocation;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.join.MembershipRequest;
import dev.pileus.model.join.server.JoinTarget;
import dev.pileus.model.join.server.JoiningServer;
import dev.pileus.model.join.server.OwnKeys;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MembershipInputsTest {
    private static final JoiningServer SERVER = new JoiningServer("ssh://root@node3", "ab");
    private final ClusterImage image =
            Scene.of(Software.INCUS_NEWEST, "node1", "node2", "node3")
                    .pool("data", "btrfs")
                    .image();
    private final String pool = "pool:" + OwnKeys.pools(image).getFirst().name();

    @TempDir private Path configuration;

    @Test
    void anUntouchedFormNamesNoSource() {
        var request = MembershipInputs.replacing(image, configuration, "node3").request(SERVER);

        assertThat(request.target().settings()).isEmpty();
    }

    @Test
    void aContinuedReplacementKeepsEmptyValuesAndItsChoiceOfBackups() {
        var settings = Map.of(pool + ":source", "", "network:lan:bridge.external_interfaces", "");
        var request =
                new MembershipRequest.Replace(
                        new JoinTarget("node3", SERVER, "10.0.0.3", settings),
                        Optional.of(new BackupLocation("/backups", "", "tokyo")));

        var inputs = MembershipInputs.continuing(image, configuration, request);
        inputs.useStore("/backups");

        assertThat(inputs.request(SERVER)).isEqualTo(request);
    }

    @Test
    void aJoinContinuesAlthoughItsMemberIsListed() {
        var settings = Map.of(pool + ":source", "/dev/sdb", pool + ":source.wipe", "true");
        var request =
                new MembershipRequest.Join(
                        new JoinTarget("node3", SERVER, "", settings),
                        "rack-b",
                        List.of("default"));
        var grouped = SampleCluster.image();

        var inputs = MembershipInputs.continuing(grouped, configuration, request);

        assertThat(inputs.request(SERVER)).isEqualTo(request);
        assertThat(inputs.describeServer(grouped)).isTrue();
        inputs.member.name.set("node2");
        assertThat(inputs.describeServer(grouped)).isFalse();
    }
}
