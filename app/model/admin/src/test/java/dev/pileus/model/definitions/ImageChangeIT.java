package dev.pileus.model.definitions;

import static dev.pileus.model.change.LiveRequests.said;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Image;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Peers;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.GuestImage;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Imports and names images on LXD and on our engine. The window's `OtherClustersIT` and
/// `DefinitionsIT` do so on Incus.
class ImageChangeIT {
    @TempDir private Path folder;

    @Test
    @RealLxd
    void importsAnImageInTwoFilesOnLxd(LxdCluster lxd) throws Exception {
        importsAnImageInTwoFiles(lxd);
    }

    @Test
    @RealPileus
    @RealContainers
    void importsAnImageInTwoFilesOnPileus(PileusCluster pileus) throws Exception {
        importsAnImageInTwoFiles(pileus);
    }

    private void importsAnImageInTwoFiles(RealCluster cluster) throws Exception {
        Command.of(
                        "sh",
                        "-c",
                        "cd \"$0\" && mkdir parts && tar -C parts -xf \"$1\""
                                + " && tar -C parts -cf meta.tar metadata.yaml"
                                + " && tar -C parts/rootfs -cf rootfs.tar .",
                        folder.toString(),
                        GuestImage.write(folder).toString())
                .output();
        try (var console = new LiveRequests(Peers.overSocket(cluster, "m1"))) {
            awaitAliases(console, RealCluster.IMAGE);
            var upload =
                    new ImageChange.Upload(
                            "default",
                            folder.resolve("meta.tar"),
                            Optional.of(folder.resolve("rootfs.tar")),
                            "two");
            assertThat(said(console.run(upload).remarks()))
                    .contains("Imported the image meta.tar.");
        }
        cluster.client("launch", "two", "w2", "-q");
        assertThat(cluster.client("list", "w2", "-f", "csv", "-c", "s")).isEqualTo("RUNNING");
    }

    @Test
    @RealPileus
    void locatesAnImageAndChangesItsAliasesOnPileus(PileusCluster pileus) throws Exception {
        try (var console = new LiveRequests(Peers.overSocket(pileus, "m1"))) {
            var image = awaitAliases(console, RealCluster.IMAGE);
            console.awaitImage(
                    now -> now.definitions().holders(image).equals(List.of("m1", "m2", "m3")));
            var subject = new Entity.Image(image.project(), image.fingerprint());

            console.run(new ImageChange.AddAlias(subject, "second"));
            awaitAliases(console, RealCluster.IMAGE, "second");
            var removed = console.run(new ImageChange.RemoveAlias(subject, "second"));
            assertThat(said(removed.remarks())).contains("Removed the alias “second”");
            awaitAliases(console, RealCluster.IMAGE);
        }
    }

    /// Waits until the cluster's only image has exactly these aliases, and returns it.
    private static Image awaitAliases(LiveRequests console, String... aliases) {
        return console.awaitImage(now ->
                        now.definitions().images().stream()
                                .flatMap(image -> image.aliases().stream())
                                .map(Image.Alias::name)
                                .sorted()
                                .toList()
                                .equals(List.of(aliases)))
                .definitions()
                .images()
                .getFirst();
    }
}
