package dev.pileus.runtime.storage.ceph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class BlocklistTest {
    @Test
    void neverNamesAWholeHost() {
        assertThat(Blocklist.clientAddress("v1:10.0.0.1:0/42")).isEqualTo("10.0.0.1:0/42");
        assertThat(Blocklist.clientAddress("[fd00::1]:0/42")).isEqualTo("[fd00::1]:0/42");
        for (var address : List.of("10.0.0.1", "10.0.0.1:0/0", "10.0.0.0/24", "")) {
            assertThatThrownBy(() -> Blocklist.clientAddress(address))
                    .hasMessageContaining("one client");
        }
    }

    @Test
    void countsOnlyOsdsThatReportTheMap() {
        var statuses =
                """
                osd.0: {"whoami": 0, "state": "active", "oldest_map": 1, "newest_map": 24}
                osd.1: {"whoami": 1, "state": "booting"}
                osd.2: {
                    "whoami": 2,
                    "newest_map": 25
                }
                """;

        assertThat(Blocklist.osdsWithMap(statuses, 25)).containsExactly(2);
    }

    @Test
    void doesNotGuessTheHolderOfALockOfAnotherVersion() {
        var holder = new ImageHolder("member", "10.0.0.1:0/42");

        assertThat(ImageHolder.of(holder.cookie())).isEqualTo(holder);
        assertThatThrownBy(() -> ImageHolder.of("v2 member 10.0.0.1:0/42"))
                .hasMessageContaining("cannot read");
    }
}
