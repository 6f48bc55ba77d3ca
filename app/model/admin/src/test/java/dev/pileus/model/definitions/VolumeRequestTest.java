package dev.pileus.model.definitions;

import static dev.pileus.model.change.PlanCase.planning;
import static dev.pileus.model.change.SampleImages.incus;
import static dev.pileus.model.change.SampleImages.lxd;

import dev.pileus.api.StorageVolume;
import dev.pileus.model.change.PlanCase;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class VolumeRequestTest {
    private static final Entity.Volume DATA = new Entity.Volume("fast", "default", "data", "m1");
    private static final Entity.Volume USED = new Entity.Volume("fast", "default", "data", "m2");
    private static final InstanceKey WEB = new InstanceKey("shop", "web");
    private static final ClusterImage INCUS = incus().image();
    private static final ClusterImage LXD = lxd().image();
    private static final PlanFacts KNOWN =
            VolumeListing.facts(
                    INCUS, "fast", List.of(data("m1"), data("m2", "/1.0/instances/web")));

    private static StorageVolume data(String member, String... usedBy) {
        return new StorageVolume(
                Map.of(),
                "",
                "data",
                StorageVolume.CUSTOM,
                List.of(usedBy),
                member,
                StorageVolume.FILESYSTEM,
                "default",
                Instant.EPOCH);
    }

    static Stream<PlanCase> plans() {
        return Stream.of(
                planning(
                                new VolumeRequest.Create(
                                        new Entity.Volume("fast", "default", "-d", "m1"),
                                        "1GiB",
                                        StorageVolume.BLOCK),
                                INCUS)
                        .steps("-d | Create | m1")
                        .commands(
                                "incus storage volume create --type block --target m1 -- fast -d size=1GiB")
                        .result("Created the volume “-d”."),
                planning(new VolumeRequest.Attach(DATA, WEB, "/mnt"), INCUS)
                        .in(KNOWN)
                        .steps("data | Attach | shop/web")
                        .commands(
                                "incus storage volume attach fast data web data /mnt --project shop")
                        .result("Attached “data” to shop/web."),
                planning(new VolumeRequest.Detach(USED, WEB), INCUS)
                        .in(KNOWN)
                        .steps("data | Detach | shop/web")
                        .commands("incus storage volume detach fast data web --project shop")
                        .result("Detached “data” from shop/web."),
                planning(new VolumeRequest.Resize(DATA, "2GiB"), INCUS)
                        .in(KNOWN)
                        .steps("data | Resize | 2GiB")
                        .commands("incus storage volume set fast data size=2GiB --target m1")
                        .result("Resized “data” to 2GiB."),
                planning(new VolumeRequest.Snapshot(DATA, "s1"), LXD)
                        .in(KNOWN)
                        .steps("data | Snapshot | s1")
                        .commands("lxc storage volume snapshot fast data s1 --target m1")
                        .result("Took the snapshot “s1” of data."),
                planning(new VolumeRequest.Revert(DATA, "s1"), INCUS)
                        .in(KNOWN)
                        .steps("data | Restore a snapshot | s1")
                        .commands("incus storage volume snapshot restore fast data s1 --target m1")
                        .destructive()
                        .result("Restored “data” to the snapshot “s1”."),
                planning(new VolumeRequest.DeleteSnapshot(DATA, "s1"), LXD)
                        .in(KNOWN)
                        .steps("data | Delete a snapshot | s1")
                        .commands("lxc storage volume delete fast data/s1 --target m1")
                        .destructive()
                        .result("The snapshot “s1” of data is deleted."),
                planning(new VolumeRequest.Copy(DATA, "slow", "twin", "m3"), INCUS)
                        .in(KNOWN)
                        .steps("data | Copy | m3")
                        .commands(
                                "incus storage volume copy fast/data slow/twin --target m1 --destination-target m3")
                        .result("Copied “data” to slow/twin."),
                planning(new VolumeRequest.Move(DATA, "m3"), INCUS)
                        .in(KNOWN)
                        .steps("data | Move | m3")
                        .commands(
                                "incus storage volume move fast/data fast/data --target m1 --destination-target m3")
                        .result("Moved “data” to m3."),
                planning(new VolumeRequest.Delete(USED), INCUS)
                        .in(KNOWN)
                        .steps("data | Delete")
                        .commands("incus storage volume delete fast data --target m2")
                        .destructive()
                        .cautions("data is in use by 1 item.")
                        .result("“data” is deleted."),
                planning(new VolumeRequest.Delete(DATA), INCUS).obstacles("“data” was not found."),
                planning(
                                new VolumeRequest.Batch(
                                        VolumeChange.Kind.MOVE, List.of(DATA, USED), "m2"),
                                INCUS)
                        .in(KNOWN)
                        .steps("data · m1 | Move | m2")
                        .commands(
                                "incus storage volume move fast/data fast/data --target m1 --destination-target m2")
                        .result("Moved 1 volume."),
                planning(
                                new VolumeRequest.Batch(
                                        VolumeChange.Kind.SNAPSHOT, List.of(DATA), "s1"),
                                INCUS)
                        .in(KNOWN)
                        .steps("data · m1 | Snapshot | s1")
                        .commands("incus storage volume snapshot create fast data s1 --target m1")
                        .result("Took snapshots of 1 volume."),
                planning(
                                new VolumeRequest.Batch(
                                        VolumeChange.Kind.DELETE, List.of(DATA, USED), ""),
                                INCUS)
                        .in(KNOWN)
                        .steps("data · m1 | Delete", "data · m2 | Delete")
                        .commands(
                                "incus storage volume delete fast data --target m1",
                                "incus storage volume delete fast data --target m2")
                        .destructive()
                        .cautions("data is in use by 1 item.")
                        .result("Deleted 2 volumes."));
    }

    @ParameterizedTest
    @MethodSource("plans")
    void showsWhatWillHappen(PlanCase row) {
        row.check();
    }
}
