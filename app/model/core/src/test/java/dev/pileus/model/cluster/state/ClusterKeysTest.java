package dev.pileus.model.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.ServerClient;
import dev.pileus.model.cluster.Script;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Reads the keys through m2, which still has a key from before its join.
class ClusterKeysTest {
    private final Script server = Script.start();
    private final ServerClient client = server.client();

    ClusterKeysTest() throws Exception {}

    @AfterEach
    void close() {
        client.close();
        server.close();
    }

    @Test
    void takesTheClustersKeysFromTheOldestMemberAndKeepsTheOwnAddress() {
        server.answers("GET /1.0@m1", member("m1", "5.0.2", ",\"user.a\":\"1\""));

        var keys = read("5.0.2", "Online");

        assertThat(keys.known()).isTrue();
        assertThat(keys.server().config())
                .containsOnlyKeys("cluster.https_address", "user.a")
                .containsEntry("cluster.https_address", "m2:8443");
    }

    @Test
    void keepsTheOwnKeysIfTheOldestMemberHasNone() {
        server.answers("GET /1.0@m1", member("m1", "5.0.2", ""));

        assertThat(read("5.0.2", "Online").server().config()).containsKey("user.before");
    }

    @Test
    void theKeysAreUnknownIfTheOldestMemberFails() {
        server.refuses("GET /1.0@m1", 500, "connection refused");

        assertThat(read("5.0.2", "Evacuated").known()).isFalse();
    }

    @Test
    void doesNotWaitForAnOfflineMember() {
        assertThat(read("5.0.2", "Offline").known()).isFalse();
        assertThat(server.requests()).hasSize(2);
    }

    @Test
    void asksNoOtherMemberOfALaterVersion() {
        assertThat(read("5.21.3", "Offline").known()).isTrue();
        assertThat(server.requests()).hasSize(1);
    }

    private ClusterKeys read(String version, String oldest) {
        server.answers("GET /1.0", member("m2", version, ",\"user.before\":\"join\""));
        server.answers(
                "/1.0/cluster/members",
                "[{\"server_name\":\"m1\",\"status\":\"%s\"},{\"server_name\":\"m2\"}]"
                        .formatted(oldest));
        return ClusterKeys.read(client, "");
    }

    private static String member(String name, String version, String keys) {
        return """
        {"auth":"trusted","config":{"cluster.https_address":"%s:8443"%s},"environment":
        {"server":"lxd","server_name":"%s","server_version":"%s","server_clustered":true}}\
        """
                .formatted(name, keys, name, version);
    }
}
