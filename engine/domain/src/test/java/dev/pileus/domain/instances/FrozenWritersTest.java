package dev.pileus.domain.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ApiException;
import dev.pileus.api.VolumeSnapshot.NewVolumeSnapshot;
import dev.pileus.domain.volumes.StoredVolume;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Snapshots of a volume that instances on several members write to.
class FrozenWritersTest {
    private final List<String> frozenMeanwhile = new CopyOnWriteArrayList<>();
    private SharedPoolCluster cluster;
    private StoredVolume volume;

    @BeforeEach
    void start(@TempDir Path folder) {
        cluster = new SharedPoolCluster(folder);
        volume = cluster.on("m2").createVolume("fs", "v");
        for (var member : List.of("m1", "m2", "m3")) {
            cluster.on(member).launch("writer-" + member, "rbd", "fs/v");
            cluster.on(member).launch("other-" + member, "rbd");
        }
        cluster.fs.whileSnapshotting = () -> frozenMeanwhile.addAll(frozen());
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void freezesTheWritersOnEveryMember() {
        assertThat(snapshot()).isEmpty();

        assertThat(frozenMeanwhile).containsExactly("writer-m1", "writer-m2", "writer-m3");
        assertThat(frozen()).isEmpty();
    }

    @Test
    void resumesAllButAPausedWriterAfterAFailure() {
        assertThat(cluster.on("m3").change("writer-m3", "freeze")).isEmpty();
        cluster.fs.whileSnapshotting =
                () -> {
                    throw new ApiException(500, "No space left");
                };

        assertThat(snapshot()).contains("No space left");

        assertThat(frozen()).containsExactly("writer-m3");
    }

    @Test
    void doesNotWaitForAnOfflineMember() {
        cluster.cutOff("m1");

        assertThat(snapshot()).isEmpty();

        assertThat(frozenMeanwhile).containsExactly("writer-m2", "writer-m3");
    }

    // records of requests take null for what a client leaves out
    @SuppressWarnings("NullAway")
    private String snapshot() {
        var holder = cluster.on("m2");
        return holder.end(holder.snapshots.create(volume, new NewVolumeSnapshot("s", "", null)));
    }

    private List<String> frozen() {
        return Stream.of("m1", "m2", "m3").flatMap(this::frozenOn).toList();
    }

    private Stream<String> frozenOn(String member) {
        return Stream.of("writer-" + member, "other-" + member)
                .filter(cluster.on(member)::isFrozen);
    }
}
