package dev.pileus.domain.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.instances.SharedPoolCluster;
import dev.pileus.domain.peers.LocalPeers;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeSettings;
import dev.pileus.domain.volumes.internal.UnknownDataWarnings;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnknownDataWarningsTest {
    private SharedPoolCluster cluster;

    @BeforeEach
    void open(@TempDir Path folder) {
        cluster = new SharedPoolCluster(folder);
        cluster.on("m1").create("c1", "local");
        cluster.on("m2").create("c2", "rbd");
        cluster.on("m2").createVolume("fs", "data");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void ignoresKnownAndTemporaryData() throws InterruptedException {
        volume("m1", "local", ".incoming.7").create(VolumeSettings.DEFAULT);
        volume("m1", "local", "c1").snapshot(".pending-s");

        assertThat(warned()).isEmpty();
    }

    @Test
    void namesTheFilesOfAnotherMembersInstanceUntilTheyAreGone() {
        var unknown = volume("m2", "local", "c1");
        unknown.create(VolumeSettings.DEFAULT);
        assertThat(warned()).contains("c1 (" + unknown.path() + ")");

        unknown.delete();
        assertThat(warned()).isEmpty();
    }

    @Test
    void reportsASnapshotInASharedPoolOnce() throws InterruptedException {
        volume("m2", "rbd", "c2").snapshot("s");

        assertThat(warned()).containsOnlyOnce("c2/s (");
    }

    private PoolVolume volume(String member, String pool, String name) {
        return cluster.on(member).pools.volume(pool, VolumeName.container(name));
    }

    private String warned() {
        var peers = new LocalPeers(cluster.database, Set.of());
        for (var id = 1; id <= 3; id++) {
            var here = TestDatabase.member(id, "m" + id);
            new UnknownDataWarnings(
                            cluster.database,
                            here,
                            cluster.on(here.name()).pools,
                            peers.seenBy(here),
                            cluster.warnings,
                            List::of)
                    .reconcile();
        }
        return cluster.warned();
    }
}
