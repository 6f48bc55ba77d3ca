package dev.pileus.model.backup.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class BackupRoomTest {
    private static final Map<String, Long> SIZES = Map.of("a", 10L, "b", 20L, "c", 30L);

    @Test
    void aMemberNeedsRoomForItsTwoLargestArchives() {
        assertThat(verdicts(SIZES, Map.of("m1", 50L))).endsWith("backup.room.member.fits");
        assertThat(verdicts(SIZES, Map.of("m1", 49L))).endsWith("backup.room.member.short");
    }

    @Test
    void neverSaysThatSomethingUnknownFits() {
        assertThat(verdicts(SIZES, Map.of()))
                .containsExactly("backup.room.folder.fits", "backup.room.member.unknown");
        assertThat(verdicts(Map.of("a", 10L), Map.of("m1", 50L)))
                .containsExactly("backup.room.folder.unsized", "backup.room.member.unknown");
    }

    private static List<String> verdicts(Map<String, Long> sizes, Map<String, Long> free) {
        var room =
                new BackupRoom(
                        sizes,
                        3 - sizes.size(),
                        OptionalLong.of(60),
                        Map.of("m1", List.of("a", "b", "c")),
                        free);
        return room.remarks().stream().map(one -> ((Phrase.Keyed) one.headline()).key()).toList();
    }
}
