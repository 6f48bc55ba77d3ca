package dev.pileus.model.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.MemberRole;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.RealIncus;
import org.junit.jupiter.api.Test;

@RealIncus
class RoleEffectIT {
    /// Has a cluster of its own, since `database-client` changes the database's members.
    @Test
    void incusAcceptsTheOfferedRolesButNotOnlyClients(
            @OwnCluster({"m1", "m2"}) IncusCluster incus) {
        try (var client = Peers.overSocket(incus, "m1")) {
            var roles = Capabilities.of(client.server().get()).cluster().assignableRoles();
            incus.client("cluster", "role", "add", "m2", String.join(",", roles));

            assertThat(incus.clusterMember("m2").roles())
                    .containsAll(roles)
                    .contains(MemberRole.DATABASE_CLIENT);
            assertThatThrownBy(() ->
                            incus.client(
                                    "cluster", "role", "add", "m1", MemberRole.DATABASE_CLIENT))
                    .hasMessageContaining("to all nodes");
        }
    }
}
