package dev.pileus.database.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.database.Batch;
import dev.pileus.database.Example;
import dev.pileus.database.raft.codec.ByteReader;
import dev.pileus.database.raft.codec.ByteWriter;
import dev.pileus.database.raft.wire.ChannelClients;
import dev.pileus.database.raft.wire.ChannelClients.Lane;
import dev.pileus.database.raft.wire.RequestKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What a member that has gone mad sends to the others.
class MemberRequestHandlerIT {
    private static final int TIMES = 5;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /// They need no sense: the first would be obeyed, the others waited for.
    private static final List<RequestKind> ANYTHING =
            List.of(RequestKind.START_REPLICA, RequestKind.CHANGES, RequestKind.QUERY);

    @TempDir Path folder;

    @Test
    void nonsenseStopsNobodyAndComesIntoNoLog() throws Exception {
        try (var group = TestGroup.voters(folder, 3)) {
            var random = new Random(20261221);
            var sender = group.followerId();
            try (var links = new ChannelClients(group.network.of(sender))) {
                for (var target : group.running().keySet()) {
                    for (var kind : RequestKind.values()) {
                        for (var i = 0; i < TIMES && target != sender; i++) {
                            send(links, target, kind, nonsense(random));
                            if (!ANYTHING.contains(kind)) {
                                send(links, target, kind, addressed(group, nonsense(random)));
                            }
                        }
                    }
                }
            }
            for (var member : group.running().entrySet()) {
                var row = Example.member(member.getKey(), "node" + member.getKey());
                member.getValue().write(Batch.of(row));
            }
            assertThat(group.member(sender).failure()).isEmpty();
            assertThat(group.running().values())
                    .allSatisfy(member -> {
                        member.catchUp(TIMEOUT);
                        assertThat(TestGroup.names(member))
                                .containsExactly("node1", "node2", "node3");
                    });
        }
    }

    @Test
    void keepsItsReplicaUnlessACurrentMembershipOmitsIt() throws Exception {
        try (var group = TestGroup.voters(folder, 3)) {
            long target = group.followerId();
            long sender = target % 3 + 1;
            group.member(target).catchUp(TIMEOUT);
            var outdated = new GroupConfiguration(0, Map.of(sender, RaftRole.VOTER));
            var listing = new GroupConfiguration(1_000, Map.of(target, RaftRole.VOTER));
            try (var links = new ChannelClients(group.network.of(sender))) {
                for (var membership : List.of(outdated, listing)) {
                    var proof = new ByteWriter();
                    membership.encode(proof);
                    links.call(
                            target,
                            Lane.CALLS,
                            RequestKind.STOP_REPLICA,
                            addressed(group, proof.toBytes()),
                            TIMEOUT);

                    var status =
                            links.call(
                                    target,
                                    Lane.CALLS,
                                    RequestKind.STATUS,
                                    addressed(group, new byte[0]),
                                    TIMEOUT);
                    assertThat(
                                    ReplicaStatus.decode(new ByteReader(status))
                                            .membership()
                                            .lists(target))
                            .isTrue();
                }
            }
        }
    }

    private static byte[] nonsense(Random random) {
        var content = new byte[random.nextInt(64)];
        random.nextBytes(content);
        return content;
    }

    /// As somebody would send it who belongs to the group.
    private static byte[] addressed(TestGroup group, byte[] content) {
        var id = group.awaitLeader().group();
        return new ByteWriter()
                .eight(id.getMostSignificantBits())
                .eight(id.getLeastSignificantBits())
                .bytes(content)
                .toBytes();
    }

    private static void send(ChannelClients links, long target, RequestKind kind, byte[] content) {
        try {
            assertThat(links.call(target, Lane.CALLS, kind, content, TIMEOUT)).isNotNull();
        } catch (IOException refused) {
            assertThat(refused).hasMessageNotContaining("did not answer");
        }
    }
}
