package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.MemberStatus;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.DataWorkload;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.RealCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/// Gives `m3` busy instances on `dir` and `btrfs`, loses its host, and compares what comes back.
final class ReplaceDrill {
    private final JoinSite site;
    private final RealCluster cluster;
    private final List<DataWorkload> workloads;
    private final List<List<String>> trees;
    private final Map<String, String> settings;
    private int losses;

    ReplaceDrill(JoinSite site) {
        this.site = site;
        cluster = site.cluster();
        site.createPools();
        site.createNetwork("lan", "", "ipv4.address=10.77.0.1/24 ipv6.address=none");
        site.client("cluster set m3 user.rack=7 scheduler.instance=group");
        site.client("cluster role add m3 event-hub");
        site.client("project create team -c features.images=false");
        site.client("profile create web --project team");
        site.client("profile set web security.privileged=true --project team");
        site.client("profile device add web root disk path=/ pool=files --project team");
        site.client("profile device add web eth0 nic network=lan --project team");
        site.client("launch busybox web -p web --project team --target m3 -c user.owner=team");
        site.client("init busybox idle -s fast --target m3");
        site.client("network forward create lan 192.0.2.10 target_address=10.77.0.9 --target m3");
        workloads =
                List.of(
                        DataWorkload.of(cluster, "ondir").create("files", "m3"),
                        DataWorkload.of(cluster, "onbtrfs").create("fast", "m3"));
        site.client("storage volume set files ondir-data user.kept=yes --target m3");
        var expiring =
                "query --wait -X POST -d {\"name\":\"weekly\",\"expires_at\":\"2099-01-02T03:04:05Z\"} ";
        site.client(expiring + "/1.0/instances/web/snapshots?project=team");
        site.client(
                expiring
                        + "/1.0/storage-pools/fast/volumes/custom/onbtrfs-data/snapshots?target=m3");
        trees = workloads.stream().map(DataWorkload::tree).toList();
        settings = settings();
    }

    static ClusterOptions options() {
        return ClusterOptions.size(3)
                .inNamespaces()
                .failureDomain("m3", "rack-c")
                .group("gpu", "m3");
    }

    /// Cuts the power while the workloads write, and starts an empty daemon on the host.
    void loseHost() {
        losses++;
        for (var workload : workloads) {
            workload.startWriting()
                    .shell("echo %d | tee srv/late mnt/volume/late".formatted(losses));
        }
        cluster.reinstall("m3");
        cluster.awaitStatus("m3", MemberStatus.OFFLINE);
    }

    void assertWhole() {
        assertThat(settings()).containsExactlyInAnyOrderEntriesOf(settings);
        assertThat(workloads.stream().map(DataWorkload::tree)).containsExactlyElementsOf(trees);
        for (var workload : workloads) {
            assertThat(workload.shell("cat srv/late mnt/volume/late"))
                    .isEqualTo(losses + "\n" + losses);
            assertThat(workload.integrity()).isEqualTo("ok");
        }
        assertThat(site.trust()).containsOnlyOnce("m3").noneMatch(line -> line.contains(","));
    }

    /// Rolls the workloads back, which shows that their snapshots hold the trees.
    void assertSnapshotsRestore() {
        var restore = "query --wait -X PUT -d {\"restore\":\"snap0\"} /1.0/";
        for (var workload : workloads) {
            workload.shell("rm -r srv/tree mnt/volume/tree");
            site.client("stop -f " + workload.name());
            // The engine restores no attached volume. The instance's snapshot has the device.
            site.client("config device remove " + workload.name() + " data");
            site.client(
                    "storage volume %s %s %s snap0 --target m3"
                            .formatted(
                                    cluster instanceof LxdCluster ? "restore" : "snapshot restore",
                                    workload.name().equals("ondir") ? "files" : "fast",
                                    workload.volume()));
            site.client(restore + "instances/" + workload.name());
        }
        var onDir = new ArrayList<>(trees.getFirst());
        if (cluster instanceof IncusCluster) {
            // Incus 7.0 leaves this attribute out of every snapshot on dir.
            onDir.removeIf(line -> line.contains("security.NTACL"));
        }
        assertThat(workloads.stream().map(workload -> workload.start().tree()))
                .containsExactlyElementsOf(List.of(onDir, trees.getLast()));
    }

    private Map<String, String> settings() {
        var all = new TreeMap<String, String>();
        var member = cluster.clusterMember("m3");
        all.put(
                "member",
                List.of(
                                member.url(),
                                member.failureDomain(),
                                new TreeSet<>(member.groups()),
                                new TreeMap<>(member.config()),
                                member.roles().contains("event-hub"))
                        .toString());
        var paths =
                new ArrayList<>(
                        List.of(
                                "networks/lan/forwards?recursion=1",
                                "storage-pools/files?target=m3",
                                "storage-pools/fast?target=m3"));
        for (var owner :
                List.of(
                        "instances/web%s?project=team",
                        "instances/idle%s?",
                        "instances/ondir%s?",
                        "instances/onbtrfs%s?",
                        "storage-pools/files/volumes/custom/ondir-data%s?target=m3",
                        "storage-pools/fast/volumes/custom/onbtrfs-data%s?target=m3")) {
            paths.add(owner.formatted(""));
            paths.add(owner.formatted("/snapshots") + "&recursion=1");
        }
        paths.forEach(path -> flatten(path, site.query("/1.0/" + path), all));
        // These change with each start, or as the guide says with a recovery.
        all.keySet()
                .removeIf(key ->
                        key.matches(
                                ".* (volatile\\.(?!uuid$|idmap.base$|eth0.hwaddr$).*|last_used_at|used_by.*|locations.*)|instances/\\S+ \\S+ size|.*/snapshots.* volatile.idmap.base|.*/volumes/.* created_at|.*/volumes/.*/snapshots.* config .*"));
        all.values().removeIf(value -> value.matches("|null|0001-01-01.*"));
        return all;
    }

    private static void flatten(String path, JsonNode node, Map<String, String> into) {
        if (node.isObject()) {
            node.forEachEntry((key, value) -> flatten(path + " " + key, value, into));
        } else if (node.isArray()) {
            node.forEach(item ->
                    flatten(
                            path + " " + item.path("name").asString(item.asString("-")),
                            item,
                            into));
        } else {
            into.put(path, node.asString(""));
        }
    }
}
