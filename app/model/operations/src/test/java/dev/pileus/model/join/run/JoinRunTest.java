package dev.pileus.model.join.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.Instance;
import dev.pileus.base.DurableFiles;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.join.JoinScene;
import dev.pileus.model.join.data.DataReturn;
import dev.pileus.model.join.server.OwnKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JoinRunTest {
    private static final ClusterImage CLUSTER = JoinScene.cluster("dir");
    private static final Guest WEB =
            JoinScene.guest("web", "data")
                    .with("user.note", "saved")
                    .with("volatile.eth0.hwaddr", "00:16:3e:00:00:01")
                    .with("volatile.idmap.base", "1");

    @TempDir Path home;

    @Test
    void theJournalKeepsTheRecordsForItsUserAlone() throws IOException {
        var item = JoinScene.item(WEB);
        var intent =
                new JoinIntent(
                        JoinScene.target(),
                        true,
                        null,
                        "10.0.0.4:8443",
                        OwnKeys.NONE,
                        JoinScene.records("/srv/data", item),
                        List.of(),
                        List.of(new DataReturn(item, DataReturn.Origin.DISK, null, true, false)));
        journal().write(JoinJournal.Stage.REMOVED, intent);
        assertThat(JoinJournal.unfinished(home, CLUSTER))
                .containsExactly(
                        new JoinJournal.Entry(
                                2, JoinJournal.Stage.REMOVED, intent, Set.of(), null));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(journal().file())))
                .isEqualTo("rw-------");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "{\"version\":3}",
                "{\"version\":1}",
                "{\"version\":1,\"stage\":\"BEGUN\",\"intent\":{}}"
            })
    void aDamagedJournalIsNamedAndKept(String text) throws IOException {
        DurableFiles.writePrivate(journal().file(), text);
        assertThatThrownBy(journal()::read)
                .isInstanceOf(FailedException.class)
                .hasMessageContaining("joining.journal.foreign");
        assertThat(journal().file()).hasContent(text);
    }

    @Test
    void onlyOneConsoleWorksOnAMember() {
        assertThatThrownBy(() -> journal().exclusively(() -> journal().exclusively(() -> "second")))
                .hasMessageContaining("joining.journal.locked");
        assertThat(journal().exclusively(() -> "later")).isEqualTo("later");
    }

    @ParameterizedTest
    @CsvSource({
        "dir, /srv/data, true",
        "btrfs, '', true",
        "btrfs, /srv/subvolume, false",
        "zfs, tank, false",
        "lvm, /dev/sdb, false",
        "cephfs, '', false",
        "ceph, '', false",
        "future, '', false"
    })
    void aCleanupDeletesOnlyPoolsThatCanHoldNothingElse(
            String driver, String source, boolean deleted) {
        var pool = JoinScene.cluster(driver).definitions().pool("data").orElseThrow();
        assertThat(JoinCleanup.wasEmpty(pool, new OwnKeys(Map.of("pool:data:source", source))))
                .isEqualTo(deleted);
    }

    @Test
    void aRecoveredInstanceGetsItsSavedKeysAndIdRange() {
        var recovered =
                Guest.stopped("web")
                        .with("user.removed", "x")
                        .with("volatile.idmap.base", "2")
                        .with(Instance.LAST_POWER, "RUNNING");
        assertThat(
                        new ItemSettings(JoinScene.item(WEB), "m3")
                                .updateOf(recovered.instance())
                                .config())
                .isEqualTo(
                        Map.of(
                                "user.note",
                                "saved",
                                "volatile.eth0.hwaddr",
                                "00:16:3e:00:00:01",
                                "volatile.uuid",
                                "uuid-web",
                                "volatile.idmap.base",
                                "1",
                                Instance.LAST_POWER,
                                "STOPPED"));
    }

    private JoinJournal journal() {
        return JoinJournal.of(home, CLUSTER, "m3");
    }
}
