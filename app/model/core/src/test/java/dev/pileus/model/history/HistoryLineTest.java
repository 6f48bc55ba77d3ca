package dev.pileus.model.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.history.History.HistoryEntry;
import dev.pileus.model.history.History.Occurrence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HistoryLineTest {
    private static final String POOL = "/1.0/storage-pools/fast";
    private final List<HistoryEntry> entries = new ArrayList<>();

    @Test
    void takesTheEventsOfAllMembersTogether() {
        hear(0, "storage-pool-created", POOL, "m1");
        hear(1, "storage-pool-created", POOL, "m2");
        hear(2, "storage-pool-created", POOL, "m1");

        assertThat(locations()).containsExactly(List.of("m1", "m2"));
    }

    @Test
    void keepsSeparateChangesApart() {
        hear(0, "storage-pool-updated", POOL, "m1");
        hear(1, "storage-pool-updated", POOL, "m1");
        hear(60, "storage-pool-updated", POOL, "m2");
        hear(61, "storage-pool-deleted", POOL, "m3");

        assertThat(HistoryLine.of(entries)).extracting(HistoryLine::entry).isEqualTo(entries);
    }

    @Test
    void listsEveryEventOfAnInstanceWithItsMember() {
        hear(0, "instance-started", "/1.0/instances/web", "m1");
        hear(1, "instance-started", "/1.0/instances/web", "m2");

        assertThat(locations()).containsExactly(List.of("m2"), List.of("m1"));
    }

    @Test
    void doesNotPlaceAMemberOnTheOneThatTookTheRequest() {
        hear(0, "cluster-member-updated", "/1.0/cluster/members/m4", "m1");

        assertThat(locations()).containsExactly(List.of());
    }

    private void hear(int second, String action, String source, String member) {
        entries.addFirst(
                new HistoryEntry(
                        entries.size(),
                        Instant.ofEpochSecond(second),
                        HistoryEntry.Severity.INFO,
                        new Occurrence.Told(action),
                        HistorySubject.of(source, "default"),
                        member,
                        Optional.empty()));
    }

    private List<List<String>> locations() {
        return HistoryLine.of(entries).stream().map(HistoryLine::locations).toList();
    }
}
