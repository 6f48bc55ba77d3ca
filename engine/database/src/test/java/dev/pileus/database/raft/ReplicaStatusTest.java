package dev.pileus.database.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.database.raft.codec.ByteReader;
import java.util.Arrays;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ReplicaStatusTest {
    @Test
    void makesNoMemberWaitForAMembershipThatIsOnlyLogged() {
        assertThat(sent(status(40, 39).encode()).catchUpIndex()).isEqualTo(39);
    }

    @Test
    void makesNoMemberWaitBeyondTheMembership() {
        assertThat(sent(status(40, 55).encode()).catchUpIndex()).isEqualTo(40);
    }

    @Test
    void waitsForAReleaseWithoutTheAppliedIndexOnlyIfThatHasALeader() {
        var voters = status(40, 39).membership();
        var led = new ReplicaStatus(false, true, OptionalLong.of(2), voters, 1, 39);

        assertThat(sentByOldRelease(led).catchUpIndex()).isEqualTo(40);
        assertThat(sentByOldRelease(status(40, 39)).catchUpIndex()).isNegative();
    }

    private static ReplicaStatus sentByOldRelease(ReplicaStatus status) {
        var bytes = status.encode();
        return sent(Arrays.copyOf(bytes, bytes.length - 1));
    }

    private static ReplicaStatus status(long membership, long applied) {
        var voters = new GroupConfiguration(membership, Map.of(1L, RaftRole.VOTER));
        return new ReplicaStatus(false, true, OptionalLong.empty(), voters, 1, applied);
    }

    private static ReplicaStatus sent(byte[] bytes) {
        return ReplicaStatus.decode(new ByteReader(bytes));
    }
}
