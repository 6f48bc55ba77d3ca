package dev.pileus.domain.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.database.Batch;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.instances.SharedPoolCluster;
import dev.pileus.domain.peers.LocalPeers;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.VolumeName;
import dev.pileus.domain.storage.VolumeSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnknownDataWarningsTest {
    private final List<String> unknownImages = new ArrayList<>();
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

    @Test
    void stopsNamingALocationThatIsInUseAgain() {
        var reporter = reporter(1);
        var unknown = volume("m1", "local", "c3");
        unknown.create(VolumeSettings.DEFAULT);
        reporter.reconcile();
        unknown.delete();
        reporter.reconcileIfOutdated();
        assertThat(cluster.warned()).as("no search without a new row").contains("c3 (");

        cluster.on("m1").create("c3", "local");
        reporter.reconcileIfOutdated();

        assertThat(cluster.warned()).isEmpty();
    }

    @Test
    void stopsNamingAnImageThatWasImportedAgain() {
        var reporter = reporter(1);
        unknownImages.add("/images/abc");
        reporter.reconcile();
        assertThat(cluster.warned()).contains("/images/abc");

        unknownImages.clear();
        reporter.reconcileIfOutdated();

        assertThat(cluster.warned()).isEmpty();
    }

    @Test
    void namesTheFilesThatARefusedCreationHidFromTheSearch() {
        var reporter = reporter(1);
        cluster.database.change(_ -> Batch.one("UPDATE instances SET whole = 0 WHERE name = 'c1'"));
        reporter.reconcile();
        assertThat(cluster.warned()).isEmpty();

        cluster.database.change(_ -> Batch.one("DELETE FROM instances WHERE name = 'c1'"));
        reporter.reconcileIfOutdated();

        assertThat(cluster.warned()).contains("c1 (");
    }

    private PoolVolume volume(String member, String pool, String name) {
        return cluster.on(member).pools.volume(pool, VolumeName.container(name));
    }

    private UnknownDataWarnings reporter(int member) {
        var here = TestDatabase.member(member, "m" + member);
        return new UnknownDataWarnings(
                cluster.database,
                here,
                cluster.on(here.name()).pools,
                new LocalPeers(cluster.database, Set.of()).seenBy(here),
                cluster.warnings,
                () -> unknownImages);
    }

    private String warned() {
        for (var id = 1; id <= 3; id++) {
            reporter(id).reconcile();
        }
        return cluster.warned();
    }
}
