package dev.pileus.model.archives.twins;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.InstanceSource;
import dev.pileus.api.Json;
import dev.pileus.api.NewInstance;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.model.archives.ImportRequest;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.instances.copies.CopyRequest;
import dev.pileus.model.instances.copies.SnapshotCopy;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Copies and imports an instance with a fixed address and autostart beside itself.
@RealContainers
class TwinsIT {
    @TempDir Path folder;

    @Test
    @RealIncus
    void spareTheOriginalOnIncus() throws InterruptedException {
        try (var cluster = IncusCluster.start(ClusterOptions.size(1))) {
            spareTheOriginal(cluster, 64);
        }
    }

    @Test
    @RealLxd
    void spareTheOriginalOnLxd() throws InterruptedException {
        try (var cluster = LxdCluster.start(ClusterOptions.size(1))) {
            spareTheOriginal(cluster, 65);
        }
    }

    @Test
    @RealPileus
    void spareTheOriginalOnOurEngine() throws InterruptedException {
        try (var cluster = PileusCluster.start(ClusterOptions.size(1))) {
            spareTheOriginal(cluster, 66);
        }
    }

    /// Runs the scene on a bridge of its own, since all tests share the host.
    private void spareTheOriginal(RealCluster cluster, int subnet) throws InterruptedException {
        var archive = folder.resolve("web.tar.gz");
        """
        network create BR ipv4.address=NET.1/24 ipv6.address=none
        profile create fixed
        profile device add fixed eth0 nic network=BR ipv4.address=NET.5
        init busybox web -p default -p fixed -c boot.autostart=true
        query --wait -X POST -d {"name":"before"} /1.0/instances/web/snapshots
        """
                .replace("BR", "tw" + subnet + "-" + ProcessHandle.current().pid())
                .replace("NET", "10.249." + subnet)
                .lines()
                .forEach(line -> cluster.client(line.split(" ", -1)));
        cluster.client("export", "web", archive.toString());
        var client = ServerClient.open(ClientSettings.unix(cluster.socket("m1")));
        try (var console = new LiveRequests(client)) {
            var copy = Map.of("name", "copy", "source", InstanceSource.copy("web", "default"));
            var wanted = Json.mapper().convertValue(copy, NewInstance.class);
            console.run(new InstanceRequest.Create("default", wanted, "", false));
            var devices =
                    client.instances().snapshots("default", "web").getFirst().expandedDevices();
            var earlier = new SnapshotCopy("before", "earlier", "", devices);
            console.run(
                    new CopyRequest.FromSnapshot(
                            new InstanceKey("default", "web"), earlier, false));
            var twins = new ArrayList<>(List.of("copy", "earlier"));
            if (cluster instanceof PileusCluster) {
                var refused = console.attempt(console.plan(importAs("imported", archive)));
                assertThat(LiveRequests.said(refused.remarks())).contains("already defined");
            } else {
                console.run(importAs("imported", archive));
                twins.add("imported");
            }

            for (var twin : twins) {
                assertThat(client.instances().get("default", twin).value().config())
                        .containsEntry("boot.autostart", "false")
                        .containsEntry("user.pileus.autostart", "1:true");
                cluster.client("start", twin);
            }
            cluster.client("start", "web");

            cluster.client("delete", "-f", "web");
            console.run(importAs("heir", archive));
            var heir = client.instances().get("default", "heir").value();
            assertThat(heir.config()).containsEntry("boot.autostart", "true");
            assertThat(heir.expandedDevices().get("eth0")).containsKey("ipv4.address");
        }
    }

    private static PlanRequest importAs(String name, Path archive) {
        return new ImportRequest.OfInstance(new Entity.Instance("default", name), archive, "", "");
    }
}
