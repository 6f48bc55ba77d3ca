package dev.pileus.model.instances.iso;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Peers;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Uploads through m1 to m2. Booting and ejecting an ISO need a host with KVM.
@RealIncus
class IsoRequestIT {
    @Test
    void uploadsOnlyAnIsoAndEjectsNoDataDisk(IncusCluster cluster, @TempDir Path folder)
            throws Exception {
        var iso =
                Files.writeString(
                        folder.resolve("a.iso"),
                        "\0".repeat(32768) + "\1CD001" + "\0".repeat(32762));
        var page = Files.writeString(folder.resolve("b.iso"), "<html>Not found</html>");
        cluster.launch("web", "m2");
        try (var console = new LiveRequests(Peers.overSocket(cluster, "m1"))) {
            var pool =
                    IsoVolumes.pools(
                                    console.awaitImage(image -> !IsoVolumes.pools(image).isEmpty()))
                            .getFirst();
            var volume = new Entity.Volume(pool, "default", "debian", "m2");
            cluster.client("storage", "volume", "create", pool, "data", "--target", "m2");
            cluster.client("storage", "volume", "attach", pool, "data", "web", "data", "/mnt");

            assertThat(run(console, new IsoRequest.Upload(volume, page))).contains("not an ISO");
            assertThat(run(console, new IsoRequest.Upload(volume, folder))).contains("not a file");
            assertThat(run(console, new IsoRequest.Upload(volume, iso)))
                    .contains("Uploaded debian");
            assertThat(run(console, new IsoRequest.Upload(volume, iso))).contains("already in use");
            assertThat(IsoVolumes.list(console.client, "default", console.image()))
                    .containsExactly(volume);

            var web = new InstanceKey("default", "web");
            console.awaitImage(image ->
                    image.instance(web)
                            .filter(one -> one.devices().containsKey("data"))
                            .isPresent());
            assertThat(run(console, new IsoRequest.Eject(web, "data")))
                    .contains("does not hold an ISO");
            assertThat(cluster.client("config", "device", "list", "web")).contains("data");
        }
    }

    private static String run(LiveRequests console, IsoRequest request) {
        return LiveRequests.said(
                console.attempt(Planner.plan(request, PlanFacts.of(console.image(), "")))
                        .remarks());
    }
}
