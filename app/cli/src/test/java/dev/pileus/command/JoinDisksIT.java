package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PartitionedDisk;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealZfs;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Gives a join a disk to wipe, while one thing after another uses it.
@RealIncus
@RealBtrfs
@RealZfs
class JoinDisksIT {
    @TempDir Path home;

    @Test
    void erasesADiskOnlyWhenNothingUsesIt() throws IOException {
        try (var disk = PartitionedDisk.in(home.resolve("disk.img"));
                var cluster = IncusCluster.start(ClusterOptions.size(1).inNamespaces())) {
            var site = new JoinSite(cluster, home);
            site.client("storage create fast btrfs size=200MiB --target m1");
            site.client("storage create fast btrfs");
            cluster.startNewcomer("m2");
            var request =
                    "join m2 --server %s --set pool:fast:source=%s --set pool:fast:source.wipe=true"
                            .formatted(site.socket("m2"), disk.device());
            var inUse = disk.device() + " is in use";
            var table = disk.table();

            try (var _ = disk.mountPrivately()) {
                assertThat(site.plan(4, request)).contains(inUse, "It holds ext4 “photos”");
            }
            try (var _ = disk.openForWriting()) {
                assertThat(site.plan(4, request)).contains(inUse, "It is used by cat");
            }
            Command.of("zpool", "create", "-m", "none", "tank", disk.partition(1)).output();
            assertThat(site.plan(4, request)).contains(inUse, "the zpool tank");

            Command.of("zpool", "export", "tank").output();
            assertThat(site.plan(0, request))
                    .contains(disk.device() + " holds the zpool tank, ext4 “photos”");
            try (var _ = disk.mountPrivately()) {
                assertThat(site.apply(3)).contains(inUse);
            }
            assertThat(disk.table()).isEqualTo(table).contains("gpt", "128M");

            site.apply(0);
            assertThat(Command.of("wipefs", disk.device()).output()).contains("btrfs");
        }
    }
}
