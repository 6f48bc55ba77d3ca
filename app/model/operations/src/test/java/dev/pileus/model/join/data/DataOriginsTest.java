package dev.pileus.model.join.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.backup.restore.BackupLocation;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.join.JoinScene;
import dev.pileus.model.join.server.RecoveryScan;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DataOriginsTest {
    private static final DataItem WEB = instance("web", "data");
    private static final DataReturn.Archive ARCHIVE =
            new DataReturn.Archive(
                    new BackupLocation("/backups", "", ""),
                    Instant.EPOCH,
                    "data",
                    "m3",
                    "0".repeat(64));

    @Test
    void prefersTheDiskToABackupAndListsTheWorstFirst() {
        var recorded =
                List.of(
                        WEB,
                        instance("queue", "remote"),
                        instance("mail", "data"),
                        instance("scratch", "data"));
        var data =
                new DataOrigins(
                                JoinScene.cluster("dir"),
                                List.of(WEB.withoutRecord()),
                                item ->
                                        Optional.of(ARCHIVE)
                                                .filter(_ -> !item.name().equals("scratch")))
                        .of(recorded);
        assertThat(data)
                .map(entry -> entry.item().name() + " " + entry.origin() + " " + entry.starts())
                .containsExactly(
                        "scratch NOWHERE false",
                        "mail BACKUP true",
                        "web DISK true",
                        "queue SHARED true");
        assertThat(DataReturn.summary(data).tone()).isEqualTo(Tone.DANGER);
        assertThat(JoinScene.ENGLISH.text(DataReturn.summary(data).headline()))
                .isEqualTo(
                        "2 of 4 come back as they were. 1 loses the changes since its backup. 1 is lost.");
    }

    @Test
    void startsNeitherTheUserOfALostVolumeNorWhatHasNoRecord() {
        var user =
                JoinScene.item(
                        JoinScene.guest("web", "data")
                                .device(
                                        "spool",
                                        "type=disk",
                                        "pool=other",
                                        "source=spool/in",
                                        "path=/in"));
        var spool = DataItem.of(new RecoveryScan.Volume("volume", "default", "other", "spool"));
        var data =
                new DataOrigins(
                                JoinScene.cluster("dir"),
                                List.of(user, instance("stray", "data").withoutRecord()),
                                _ -> Optional.empty())
                        .of(List.of(user, spool));
        assertThat(data).hasSize(3).noneMatch(DataReturn::starts);

        var whole =
                new DataOrigins(
                                JoinScene.cluster("dir"),
                                List.of(user, spool),
                                _ -> Optional.empty())
                        .of(List.of(user, spool));
        assertThat(whole).anyMatch(DataReturn::starts);
        var doubted = DataOrigins.doubting(whole, Set.of(spool.id()));
        assertThat(doubted).noneMatch(DataReturn::starts);
        assertThat(DataReturn.summary(doubted).tone()).isEqualTo(Tone.DANGER);
    }

    @Test
    void theBackupOfAnEarlierNamesakeIsNoCopy() {
        var same = JoinScene.guest("web", "data").on("m1");
        assertThat(MemberArchives.isCopyOf(WEB, saved(same), "m3")).isTrue();
        assertThat(MemberArchives.isCopyOf(WEB, saved(same.with("volatile.uuid", "earlier")), "m3"))
                .isFalse();
    }

    @Test
    void remembersWhatRanBeforeAnInterruptedJoinStoppedIt() {
        var now = JoinScene.records("", WEB.with(DataItem.Power.STOPPED));
        var saved = JoinScene.records("", WEB, instance("deleted", "data"));
        assertThat(now.completedBy(saved, _ -> false).items()).containsExactly(WEB);
    }

    private static DataItem instance(String name, String pool) {
        return JoinScene.item(JoinScene.guest(name, pool));
    }

    private static BackupItem saved(Guest guest) {
        return new BackupItem(
                BackupItem.Kind.INSTANCE,
                "default",
                guest.name(),
                "data",
                guest.location(),
                guest.instance().volatileKey("volatile.uuid"),
                "web.tar",
                1,
                "0".repeat(64),
                true,
                guest.instance(),
                null);
    }
}
