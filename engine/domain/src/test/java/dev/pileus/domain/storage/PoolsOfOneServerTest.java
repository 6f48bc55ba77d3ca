package dev.pileus.domain.storage;

import static dev.pileus.domain.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.MemberConfigKey;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.domain.SlowReadsDatabase;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.peers.NoPeers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PoolsOfOneServerTest {
    @TempDir Path folder;
    private final FolderDriver host = new FolderDriver("/srv");
    private LocalDatabase database;
    private StoragePoolsService pools;

    @BeforeEach
    void open() {
        database = TestDatabase.standalone(folder);
        pools =
                new StoragePoolsService(
                        database,
                        ThisMember.standalone(),
                        new NoPeers(),
                        List.of(host),
                        List.of(),
                        TestDatabase.silence());
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void refusesADefaultScheduleThatNeverComes() {
        var never = Map.of("volume.snapshots.schedule", "0 0 31 2 *");
        assertThatThrownBy(() -> pools.create(new NewStoragePool("p", "dir", "", never)))
                .hasMessageContaining("never has");
        pools.create(new NewStoragePool("p", "dir", "", Map.of()));

        assertThatThrownBy(() -> pools.update("p", _ -> new ConfigUpdate("", never)))
                .hasMessageContaining("never has");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void noticesWhatChangesBetweenTwoQuestions(int moment) {
        pools.create(new NewStoragePool("p", "dir", "", Map.of("user.a", "1")));
        var slow = new SlowReadsDatabase(database, moment, () -> set(pools, "user.b"));
        var service =
                new StoragePoolsService(
                        slow,
                        ThisMember.standalone(),
                        new NoPeers(),
                        List.of(host),
                        List.of(),
                        TestDatabase.silence());
        set(service, "user.c");
        slow.change();
        assertThat(pools.get("p").config()).containsKeys("user.a", "user.b", "user.c");
    }

    private static void set(StoragePoolsService service, String key) {
        service.update("p", now -> SlowReadsDatabase.adding(now, key));
    }

    @Test
    void needsOneStepOnly() {
        pools.create(new NewStoragePool("p", "dir", "mine", Map.of("user.a", "b")));
        var pool = pools.get("p");
        assertThat(pool.status()).isEqualTo("Created");
        assertThat(pool.description()).isEqualTo("mine");
        assertThat(pool.locations()).containsExactly("none");
        assertThat(pool.config()).containsOnly(entry("user.a", "b"), entry("source", "/srv/p"));
        assertThat(pools.usages()).containsOnlyKeys("p");
    }

    @Test
    void forgetsAPoolThatTheHostCannotHave() {
        assertRefused(
                400,
                "Source path '/nonexist' doesn't exist",
                () ->
                        pools.create(
                                new NewStoragePool("p", "dir", "", Map.of("source", "/nonexist"))));
        assertThat(pools.list()).isEmpty();
    }

    @Test
    void aJoiningMemberCanSetOnlyItsOwnKeys() {
        pools.create(new NewStoragePool("p", "dir", "", Map.of("user.a", "cluster")));
        var pool = pools.get("p");

        pools.prepare(pool, Map.of("source", "/own", "driver", "dir", "user.a", "member"));

        assertThat(host.lastConfig)
                .containsOnly(entry("source", "/own"), entry("user.a", "cluster"));
        assertRefused(
                400,
                "Invalid option \"sorce\"",
                () -> pools.prepare(pool, Map.of("sorce", "/own")));
        assertRefused(
                400,
                "Requested storage pool driver \"zfs\" doesn't match driver in existing database record \"dir\"",
                () -> pools.prepare(pool, Map.of("driver", "zfs")));
    }

    @Test
    void changesAllKeysButThoseThatAreFixed() {
        pools.create(new NewStoragePool("p", "dir", "", Map.of()));
        pools.update(
                "p",
                present -> new ConfigUpdate("x", Map.of("source", "/srv/p", "user.speed", "5GB")));
        assertThat(pools.get("p").config())
                .containsOnly(entry("source", "/srv/p"), entry("user.speed", "5GB"));
        assertRefused(
                400,
                "Pool source cannot be changed when not in pending state",
                () -> pools.update("p", present -> new ConfigUpdate("x", Map.of())));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "``|dir|No name provided",
                "a/b|dir|Storage pool names may not contain slashes",
                "a b|dir|Storage name cannot contain white space",
                "..|dir|Invalid storage pool name \"..\"",
                "p|``|No driver provided",
                "p|zap|Unknown driver"
            })
    void refusesNamesAndDrivers(String name, String driver, String text) {
        assertRefused(
                400, text, () -> pools.create(new NewStoragePool(name, driver, "", Map.of())));
        assertThat(pools.list()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "size|5GB|Invalid option \"size\"",
                "volume.size|99EiB|Invalid size \"99EiB\"",
                "rsync.limit|5MB|Invalid option \"rsync.limit\"",
                "volume.initial.uid|5|Invalid value for option \"volume.initial.uid\": the key is not supported by this server",
                "rsync.bwlimit|5MB|Invalid value for option \"rsync.bwlimit\": \"5MB\" is not supported by this server: use 0 (no limit), and shape the traffic between members on the hosts, for example with tc"
            })
    void refusesKeysAndValues(String key, String value, String text) {
        assertRefused(
                400,
                text,
                () -> pools.create(new NewStoragePool("p", "dir", "", Map.of(key, value))));
    }

    @Test
    void aFailedJoinDoesNotUndoAPoolThatTheServerHad() {
        pools.create(new NewStoragePool("p", "dir", "", Map.of("source", "/own")));
        var hooks = new PoolMemberHooks(pools).beforeJoin();
        var undo = new ArrayList<Runnable>();

        for (var source : List.of("", "/own")) {
            var named = new MemberConfigKey("storage-pool", "p", "source", source, "");
            assertThat(hooks.prepare(List.of(named), undo::add))
                    .extracting(MemberConfigKey::value)
                    .containsExactly("/own");
        }

        assertThat(undo).isEmpty();
    }
}
