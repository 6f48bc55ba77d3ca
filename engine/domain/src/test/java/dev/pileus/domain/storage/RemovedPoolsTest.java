package dev.pileus.domain.storage;

import static dev.pileus.domain.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.peers.NoPeers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A pool leaves the host before it leaves the database, and may be asked for in between.
class RemovedPoolsTest {
    private static final NewStoragePool POOL = new NewStoragePool("p", "dir", "", Map.of());

    @TempDir Path folder;
    private final FolderDriver host = new FolderDriver("/srv");
    private LocalDatabase database;
    private StoragePoolsService pools;

    @BeforeEach
    void createPool() {
        database = TestDatabase.standalone(folder);
        pools =
                new StoragePoolsService(
                        database,
                        ThisMember.standalone(),
                        new NoPeers(),
                        List.of(host),
                        List.of(),
                        TestDatabase.silence());
        pools.create(POOL);
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void aLateUseDoesNotBringThePoolBack() {
        pools.leave();

        assertThat(pools.usages()).isEmpty();
        assertRefused(
                400,
                "Storage pool \"p\" has been removed from this member",
                () -> pools.volumes("p"));
        assertThat(host.pools).isEmpty();
    }

    @Test
    void worksAgainAfterAJoin() {
        pools.leave();
        pools.prepare(pools.get("p"), Map.of());

        assertThat(pools.usages()).containsOnlyKeys("p");
    }

    @Test
    void aNewPoolCanHaveTheSameName() {
        pools.delete("p");
        pools.create(POOL);

        assertThat(pools.usages()).containsOnlyKeys("p");
    }

    @Test
    void staysUsableAfterARefusedDeletion() {
        host.busy = true;
        assertRefused(409, "Still mounted", () -> pools.delete("p"));

        assertThat(pools.usages()).containsOnlyKeys("p");
    }
}
