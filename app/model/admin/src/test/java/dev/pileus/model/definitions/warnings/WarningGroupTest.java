package dev.pileus.model.definitions.warnings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Warning;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class WarningGroupTest {
    @Test
    void joinsRepeatsButNotOtherMessagesOrStates() {
        var groups =
                WarningGroup.of(
                        List.of(
                                warning("m10", "new", "low", "a"),
                                warning("m2", "new", "low", "a"),
                                warning("m3", "new", "low", "b"),
                                warning("m1", "resolved", "low", "a")));

        assertThat(groups)
                .extracting(WarningGroup::locations)
                .containsExactly(List.of("m2", "m10"), List.of("m3"), List.of("m1"));
        assertThat(groups.getFirst().count()).isEqualTo(4);
    }

    @Test
    void listsWhatNeedsAttentionFirst() {
        var groups =
                WarningGroup.of(
                        List.of(
                                warning("m1", "acknowledged", "high", "a"),
                                warning("m2", "new", "low", "a"),
                                warning("m3", "new", "moderate", "a"),
                                warning("m4", "new", "critical", "a")));

        assertThat(groups)
                .flatExtracting(WarningGroup::locations)
                .containsExactly("m4", "m3", "m2", "m1");
        assertThat(groups)
                .extracting(WarningGroup::needsAttention)
                .containsExactly(true, true, false, false);
    }

    private static Warning warning(String member, String status, String severity, String message) {
        return new Warning(
                member,
                "Type",
                status,
                severity,
                member,
                "",
                "",
                2,
                Instant.EPOCH,
                Instant.EPOCH,
                message);
    }
}
