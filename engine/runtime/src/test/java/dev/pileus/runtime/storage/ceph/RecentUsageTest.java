package dev.pileus.runtime.storage.ceph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.MemberState.PoolUsage;
import dev.pileus.api.MemberState.Usage;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class RecentUsageTest {
    private Instant now = Instant.parse("2030-01-01T00:00:00Z");
    private int reads;

    @Test
    void asksCephAgainOnlyAfterHalfAMinute() {
        var recent = new RecentUsage(() -> now);
        recent.get(this::read);

        now = now.plusSeconds(30);
        assertThat(recent.get(this::read).space().used()).isOne();

        now = now.plusSeconds(1);
        assertThat(recent.get(this::read).space().used()).isEqualTo(2);
    }

    private PoolUsage read() {
        reads++;
        return new PoolUsage(new Usage(reads, 100), new Usage(0, 0));
    }
}
