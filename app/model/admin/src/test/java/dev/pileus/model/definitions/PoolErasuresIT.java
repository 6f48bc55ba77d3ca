package dev.pileus.model.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.definitions.DefinitionRequest.Kind;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Another client sets `source.wipe` on a pending pool after the console has planned its creation.
class PoolErasuresIT {
    @Test
    @RealIncus
    void stopsOnIncus(IncusCluster incus, @TempDir Path folder) throws Exception {
        stopsBeforeAnUnplannedErasure(incus, folder.resolve("absent/disk"));
    }

    @Test
    @RealPileus
    void stopsOnPileus(PileusCluster pileus, @TempDir Path folder) throws Exception {
        stopsBeforeAnUnplannedErasure(pileus, folder.resolve("absent/disk"));
    }

    private static void stopsBeforeAnUnplannedErasure(RealCluster cluster, Path disk)
            throws Exception {
        for (var member : cluster.members()) {
            cluster.client(
                    "storage",
                    "create",
                    "late",
                    "btrfs",
                    "source=" + disk,
                    "--target",
                    member.name());
        }
        try (var console = new LiveRequests(Peers.overSocket(cluster, "m1"))) {
            var plan =
                    console.plan(
                            new DefinitionChange.Define(
                                    DefinitionRequest.begun(Kind.POOL, "", "late", "btrfs")));
            cluster.client("storage", "set", "late", "source.wipe=true", "--target", "m2");

            assertThat(LiveRequests.said(console.attempt(plan).remarks()))
                    .contains("now erase m2:" + disk);
            assertThat(cluster.client("storage", "show", "late")).contains("status: Pending");
        } finally {
            cluster.client("storage", "delete", "late");
        }
    }
}
