package dev.pileus.model.join.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.base.PackagedText;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.hosts.HostShell;
import dev.pileus.model.hosts.HostView;
import dev.pileus.model.join.JoinScene;
import dev.pileus.model.join.data.MemberRecords;
import dev.pileus.model.join.server.OwnKeys;
import dev.pileus.model.join.server.RecoveryScan;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealZfs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reads real datasets for a replacement whose old source the cluster does not tell. Incus has no
/// driver for zfs-fuse, so its scans are only counted.
@RealIncus
@RealZfs
class DatasetScanIT {
    private final List<NewStoragePool> scanned = new ArrayList<>();

    @Test
    void scansOnlyTheDatasetThatIsAPool(IncusCluster incus, @TempDir Path folder) {
        var file = folder.resolve("tank.img").toString();
        Command.of("truncate", "--size=128M", file).output();
        Command.of("zpool", "create", "-m", "none", "tank", file).output();
        try {
            for (var name : List.of("lxd", "lxd/containers", "lxd/custom", "home", "spare")) {
                Command.of("zfs", "create", "tank/" + name).output();
            }
            Command.of("zfs", "snapshot", "tank/home@monday").output();

            assertThat(finding(incus, "tank"))
                    .startsWith("OBSTACLE The dataset tank is not the old pool");
            assertThat(finding(incus, "tank/home"))
                    .startsWith("OBSTACLE The dataset tank/home is not");
            assertThat(finding(incus, "other/lxd"))
                    .contains("OBSTACLE", "zpool import -f -N other");
            assertThat(check(incus, "tank/spare").way()).isEqualTo(PoolSetup.Way.CREATED);
            assertThat(scanned).isEmpty();

            assertThat(check(incus, "tank/lxd").way()).isEqualTo(PoolSetup.Way.ADOPTED);
        } finally {
            Command.of("zpool", "destroy", "tank").output();
        }
    }

    private String finding(IncusCluster incus, String source) {
        return JoinScene.text(check(incus, source).check());
    }

    private PoolSetup check(IncusCluster incus, String source) {
        var cluster = JoinScene.cluster("zfs");
        var web = JoinScene.item(JoinScene.guest("web", "data"));
        var former =
                new MemberRecords(
                        "",
                        JoinScene.PLACEMENT,
                        OwnKeys.NONE,
                        false,
                        List.of(web),
                        true,
                        List.of());
        var keys =
                KeyChoice.of(
                        cluster, OwnKeys.NONE, new OwnKeys(Map.of("pool:data:source", source)));
        var server = JoinScene.server(true, Map.of(), hostLines(incus, source));
        return new PoolChecks(cluster, server, keys, Optional.of(former), this::scan)
                .all()
                .getFirst();
    }

    private static String[] hostLines(IncusCluster incus, String dataset) {
        try (var client = Peers.overSocket(incus, "m1")) {
            var daemon = client.server().get().environment();
            return Command.of(
                            "sh",
                            "-c",
                            PackagedText.read(HostShell.class, "host-view.sh"),
                            "sh",
                            Long.toString(daemon.serverPid()),
                            daemon.certificate().replaceAll("\\s", ""),
                            "",
                            HostView.dataset(dataset))
                    .output()
                    .lines()
                    .map(line -> line.replaceFirst("^pileus:", ""))
                    .toArray(String[]::new);
        }
    }

    private RecoveryScan scan(NewStoragePool pool) {
        scanned.add(pool);
        return RecoveryScan.EMPTY;
    }
}
