package dev.pileus.model.archives;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.StoragePool;
import dev.pileus.api.StorageVolume;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Peers;
import dev.pileus.model.definitions.ConfigOptions;
import dev.pileus.model.definitions.DefinitionChange;
import dev.pileus.model.definitions.DefinitionKeys;
import dev.pileus.model.definitions.DefinitionRequest;
import dev.pileus.model.definitions.DefinitionRequest.Kind;
import dev.pileus.model.definitions.DefinitionSurvey;
import dev.pileus.model.definitions.MemberDevices;
import dev.pileus.model.definitions.MemberValue;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.definitions.VolumeListing;
import dev.pileus.model.definitions.VolumeRequest;
import dev.pileus.testkit.CephCluster;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealCeph;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.RealZfs;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Creates a pool or network of each of our engine's drivers with the keys that the wizard offers.
@RealPileus
@RealBtrfs
@RealZfs
@RealCeph
class EngineDriversIT {
    private static final List<String> MEMBERS = List.of("m1", "m2");

    @Test
    void theEngineAcceptsWhatTheWizardsOffer() throws Exception {
        try (var ceph = CephCluster.reserve();
                var cluster =
                        PileusCluster.start(
                                ClusterOptions.size(2)
                                        .inNamespaces()
                                        .environment(ceph.environment()));
                var console = new LiveRequests(Peers.overSocket(cluster, "m1"))) {
            console.awaitImage(
                    image -> image.members().size() == 2 && !image.definitions().pools().isEmpty());
            assertThat(keys(console, Kind.POOL).types())
                    .startsWith("btrfs", "dir", "zfs", "lvm")
                    .contains("ceph", "cephfs");
            assertThat(keys(console, Kind.NETWORK).types())
                    .containsExactly("bridge", "macvlan", "physical");
            networks(console, cluster);
            localPools(console, cluster);
            sharedPools(console, ceph.startOn(cluster.hostAddress()));
        }
    }

    private static void networks(LiveRequests console, PileusCluster cluster) {
        MEMBERS.forEach(member ->
                cluster.inside(
                                member, "ip", "link", "add", "spare0", "type", "veth", "peer",
                                "name", "spare1")
                        .output());
        console.run(
                define(
                        console,
                        Kind.NETWORK,
                        "lan",
                        "macvlan",
                        Map.of("mtu", "1400"),
                        _ -> Map.of("parent", "eth0")));
        console.run(
                define(
                        console,
                        Kind.NETWORK,
                        "wire",
                        "physical",
                        Map.of(),
                        _ -> Map.of("parent", "spare0")));
        console.run(
                define(
                        console,
                        Kind.NETWORK,
                        "fan0",
                        "bridge",
                        Map.of("bridge.mode", "fan", "fan.underlay_subnet", cluster.subnet()),
                        _ -> Map.of()));
        assertThat(cluster.inside("m2", "ip", "address", "show", "fan0").output())
                .contains("240.12.0.1");
        assertThat(List.of("lan", "wire", "fan0"))
                .allMatch(name ->
                        console.client
                                .networks()
                                .getAt("default", "m2", name)
                                .status()
                                .equals("Created"));
    }

    private static void localPools(LiveRequests console, PileusCluster cluster) {
        console.run(
                define(
                        console,
                        Kind.POOL,
                        "fast",
                        "btrfs",
                        Map.of("btrfs.mount_options", "compress=zstd"),
                        _ -> Map.of("size", "256MiB")));
        sizesAVolume(console, "fast", "m2");
        assertThat(
                        console.image()
                                .definitions()
                                .pool("default")
                                .filter(console.image().capabilities().storage()::sizesVolumes))
                .isEmpty();
        assertThat(keys(console, Kind.POOL).perMember("btrfs"))
                .map(ConfigOptions.ConfigOption::key)
                .containsExactly("source", "size", "source.wipe");

        // the members share one zfs-fuse
        var prefix = "wizard" + ProcessHandle.current().pid();
        console.run(
                define(
                        console,
                        Kind.POOL,
                        "tank",
                        "zfs",
                        Map.of("zfs.clone_copy", "false"),
                        member -> Map.of("size", "256MiB", "zfs.pool_name", prefix + member)));
        assertThat(console.client.storagePools().getAt("m2", "tank").status()).isEqualTo("Created");
        cluster.client("storage", "delete", "tank");

        // creating it needs the device mapper, so the last step is left out
        var lvm =
                (StepPlan)
                        define(
                                console,
                                Kind.POOL,
                                "thin",
                                "lvm",
                                Map.of(),
                                member ->
                                        Map.of(
                                                "size",
                                                "1GiB",
                                                "lvm.vg_name",
                                                prefix + member,
                                                "lvm.thinpool_name",
                                                "thin"));
        lvm.steps()
                .subList(0, MEMBERS.size())
                .forEach(step -> step.task().run(StepContext.detached(console.client)));
        assertThat(console.client.storagePools().getAt("m2", "thin").config())
                .containsEntry("lvm.vg_name", prefix + "m2");
    }

    private static void sharedPools(LiveRequests console, CephCluster ceph) {
        console.run(
                define(
                        console,
                        Kind.POOL,
                        "remote",
                        "ceph",
                        Map.of("ceph.osd.pg_num", "4"),
                        _ -> Map.of()));
        ceph.createFileSystem("fs");
        console.run(
                define(
                        console,
                        Kind.POOL,
                        "files",
                        "cephfs",
                        Map.of(),
                        _ -> Map.of("source", "fs/wizard")));
        sizesAVolume(console, "files", "");
        var image = console.image();
        assertThat(image.definitions().pools())
                .filteredOn(image.capabilities().storage()::isShared)
                .map(StoragePool::name)
                .containsExactlyInAnyOrder("remote", "files");
        assertThat(ImportPlan.pools(image, false))
                .containsExactlyInAnyOrder("default", "fast", "remote");
        assertThat(MemberValue.check("cephfs", "source", "", Optional.empty(), false))
                .get()
                .matches(MemberValue::isRefused);
    }

    private static void sizesAVolume(LiveRequests console, String pool, String member) {
        var image = console.awaitImage(now -> ImportPlan.pools(now, true).contains(pool));
        console.run(
                new VolumeRequest.Create(
                        new Entity.Volume(pool, "default", "data", member),
                        "32MiB",
                        StorageVolume.FILESYSTEM));
        var volume = console.client.volumes().list("default", pool).getFirst();
        assertThat(VolumeChange.Kind.RESIZE.isPossible(pool, volume, image)).isTrue();
        var resize =
                new VolumeRequest.Resize(
                        new Entity.Volume(pool, "default", "data", volume.location()), "64MiB");
        console.run(Planner.plan(resize, VolumeListing.facts(image, pool, List.of(volume))));
        assertThat(console.client.volumes().list("default", pool).getFirst().config())
                .containsEntry("size", "64MiB");
        console.client.volumes().delete(pool, volume);
    }

    /// Plans a definition, after checking that the wizard offers and accepts each of its values.
    private static PlannedChange define(
            LiveRequests console,
            Kind kind,
            String name,
            String type,
            Map<String, String> common,
            Function<String, Map<String, String>> own) {
        var keys = keys(console, kind);
        var members = MEMBERS.stream().collect(Collectors.toMap(member -> member, own));
        var request =
                new DefinitionRequest(
                        kind,
                        kind == Kind.POOL ? "" : "default",
                        name,
                        type,
                        "",
                        common,
                        members,
                        false,
                        List.of());
        var columns = keys.perMember(type).stream().map(ConfigOptions.ConfigOption::key).toList();
        var devices = DefinitionSurvey.devices(request, console.client, console.image());
        assertThat(keys.check(type, common)).isEmpty();
        members.forEach((member, values) -> {
            assertThat(columns).containsAll(values.keySet());
            var known = Optional.ofNullable(devices.get(member)).map(MemberDevices::devices);
            assertThat(columns)
                    .noneMatch(key ->
                            MemberValue.check(type, key, values.getOrDefault(key, ""), known, false)
                                    .filter(MemberValue::isRefused)
                                    .isPresent());
        });
        return console.plan(new DefinitionChange.Define(request));
    }

    private static DefinitionKeys keys(LiveRequests console, Kind kind) {
        return DefinitionSurvey.read(kind, Optional.empty(), console.client, console.image())
                .keys();
    }
}
