package dev.pileus.model.join.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DatabaseRecordsIT {
    @Test
    @RealIncus
    void aMembersNameIsNoSyntax() {
        try (var cluster = IncusCluster.start(ClusterOptions.size(2));
                var server = ServerClient.open(ClientSettings.unix(cluster.socket("m1")))) {
            cluster.client("init", RealCluster.IMAGE, "db", "--target=m2", "-c", "user.note=kept");
            server.members().rename("m2", "rack1;n3");

            assertThat(new DatabaseRecords(server, "rack1;n3").values("user.note"))
                    .contains(Map.of(new InstanceKey("default", "db"), "kept"));
        }
    }
}
