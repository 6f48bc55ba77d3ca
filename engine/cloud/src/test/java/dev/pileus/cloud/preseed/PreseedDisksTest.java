package dev.pileus.cloud.preseed;

import static dev.pileus.cloud.preseed.PreseedSamples.disk;
import static dev.pileus.cloud.preseed.PreseedSamples.free;
import static dev.pileus.cloud.preseed.PreseedSamples.host;
import static dev.pileus.cloud.preseed.PreseedSamples.partitioned;
import static dev.pileus.cloud.preseed.PreseedSamples.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.Json;
import dev.pileus.cloud.CloudSpec.Member;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.HostReport.Disk;
import dev.pileus.cloud.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class PreseedDisksTest {
    private static final Disk FREE = free("sdb", "ssd", 100);
    private static final Disk LARGE = free("sdc", "hdd", 4000);
    private static final Disk FORMATTED =
            disk("sdd", Disk.State.HOLDS_DATA, "host.disk.fileSystem");
    private static final Disk PARTITIONED = partitioned("sde", "host.disk.partitions");
    private static final Disk MOUNTED = disk("sdf", Disk.State.UNUSABLE, "host.disk.mounted");
    private static final Disk CLAIMED = disk("sdg", Disk.State.CLAIMED, "host.disk.claimed");

    private final List<Notice> notices = new ArrayList<>();
    private boolean resumes;
    private Member proposed =
            new Member(
                    "a",
                    "192.0.2.5",
                    "",
                    Optional.empty(),
                    List.of(DiskChoice.of(FREE, false)),
                    "");

    @Test
    void choosesNoDiskThatIsOnlyProposed() {
        assertThat(choose("systems: [{name: a}]", FREE).disks()).isEmpty();
        assertThat(notices).isEmpty();
    }

    @Test
    void erasesDataOnlyWithWipe() {
        assertThat(named("{path: /dev/sde}", PARTITIONED).osds()).isEmpty();
        assertThat(keys()).containsExactly("preseed.disk.data");
        assertThat(named("{path: /dev/disk/by-id/wwn-sde, wipe: true}", PARTITIONED).osds())
                .containsExactly(DiskChoice.of(PARTITIONED, true));
    }

    @Test
    void refusesDisksThatAreUnknownInUseOrNamedTwice() {
        named(
                "{path: /dev/sdz}, {path: /dev/sdf, wipe: true}, {path: /dev/sdb}, {path: /dev/disk/by-id/wwn-sdb}",
                FREE,
                MOUNTED);

        assertThat(keys())
                .containsExactly(
                        "preseed.disk.unknown", "preseed.disk.unusable", "preseed.disk.twice");
    }

    @Test
    void aFilterSaysWhichDataItSpares() {
        var chosen = filtered("ceph: [{find: type == ssd}]", FREE, LARGE, FORMATTED, MOUNTED);

        assertThat(chosen.osds()).containsExactly(DiskChoice.of(FREE, false));
        assertThat(keys()).containsExactly("preseed.filter.data");
    }

    @Test
    void aFilterSparesPartitionsEvenWithWipe() {
        var chosen = filtered("ceph: [{find: type == ssd, wipe: true}]", FORMATTED, PARTITIONED);

        assertThat(chosen.osds()).containsExactly(DiskChoice.of(FORMATTED, true));
        assertThat(keys()).containsExactly("preseed.filter.partitions");
    }

    @Test
    void aFilterSparesAPartitionTableThatTheKernelHasNotRead() {
        var table = partitioned("sdt", "host.disk.table");

        var chosen = filtered("ceph: [{find: type == ssd, wipe: true}]", FREE, table);

        assertThat(chosen.osds()).containsExactly(DiskChoice.of(FREE, false));
        assertThat(keys()).containsExactly("preseed.filter.partitions");
    }

    @Test
    void theLocalPoolGetsOneDiskOfThoseThatCephLeaves() {
        var chosen =
                filtered(
                        "local: [{find: size > 1GiB}], ceph: [{find: type == hdd}]",
                        LARGE,
                        FREE,
                        free("sdx", "ssd", 100));

        assertThat(chosen.osds()).containsExactly(DiskChoice.of(LARGE, false));
        assertThat(chosen.local()).contains(DiskChoice.of(FREE, false));
        assertThat(notices).isEmpty();
    }

    @Test
    void refusesTooFewOrTooManyMatches() {
        filtered("ceph: [{find: type == nvme}, {find: size > 1GiB, find_max: 1}]", FREE, LARGE);

        assertThat(keys()).containsExactly("preseed.filter.few", "preseed.filter.many");
    }

    @Test
    void aSecondRunKeepsTheRecordedChoiceOfAClaimedDisk() {
        var recorded = new DiskChoice("/dev/sdx", CLAIMED.identity(), CLAIMED.size(), true);
        resumes = true;
        proposed = proposed.withDisks(Optional.empty(), List.of(recorded));

        assertThat(filtered("ceph: [{find: type == ssd}]", CLAIMED).osds())
                .containsExactly(recorded);
        assertThat(named("{path: /dev/sdg}", CLAIMED).osds()).containsExactly(recorded);
        assertThat(notices).isEmpty();

        choose("systems: [{name: a, storage: {local: {path: /dev/sdg}}}]", CLAIMED);
        choose("systems: [{name: a}]", CLAIMED);
        assertThat(keys()).containsExactly("preseed.disk.claimed", "preseed.disk.claimed");
    }

    @Test
    void aSecondRunErasesOtherDataIfItIsAddedOrNamedByItsId() {
        resumes = true;
        var byId =
                new Disk(
                        "/dev/sdh",
                        List.of("/dev/disk/by-id/wwn-sdh"),
                        "",
                        "ssd",
                        FREE.size(),
                        "identity-sdh",
                        true,
                        Disk.State.HOLDS_DATA,
                        Optional.empty());

        named("{path: /dev/sdb}, {path: /dev/sdh, wipe: true}", FREE, byId);
        named("{path: /dev/disk/by-id/wwn-sdh, wipe: true}", FREE, byId);
        assertThat(notices).isEmpty();

        // Its first link is by path, as for a disk without a unique serial number.
        named("{path: /dev/disk/by-id/wwn-sdd, wipe: true}", FREE, FORMATTED);
        assertThat(keys()).containsExactly("preseed.disk.replaced");
    }

    @ParameterizedTest
    @CsvSource({"'local: {path: /dev/sdb}', ceph", "'ceph: [{path: /dev/sdc}]', local"})
    void filtersThePurposeWithoutANamedDisk(String named, String filtered) {
        var chosen =
                choose(
                        "systems: [{name: a, storage: {%s}}]\nstorage: {%s: [{find: size > 1GB}]}"
                                .formatted(named, filtered),
                        LARGE,
                        FREE);

        assertThat(chosen.local()).contains(DiskChoice.of(FREE, false));
        assertThat(chosen.osds()).containsExactly(DiskChoice.of(LARGE, false));
        assertThat(notices).isEmpty();
    }

    @Test
    void refusesFiltersThatNoSystemUses() {
        choose(
                """
                systems: [{name: a, storage: {local: {path: /dev/sdb}, ceph: [{path: /dev/sdc}]}}]
                storage: {local: [{find: size > 1GB}], ceph: [{find: size > 1GB}]}
                """,
                FREE,
                LARGE);

        assertThat(keys()).containsExactly("preseed.filter.unused", "preseed.filter.unused");
    }

    @Test
    void refusesAFieldThatAnOlderServerDoesNotReport() {
        ObjectNode sent = Json.mapper().valueToTree(FREE);
        sent.remove("attributes");
        var old = Json.mapper().treeToValue(sent, Disk.class);

        assertThatThrownBy(() -> filtered("ceph: [{find: serial != KEEP}]", old))
                .hasMessageStartingWith("a: Its Pileus is too old");
    }

    private Member named(String osds, Disk... disks) {
        return choose("systems: [{name: a, storage: {ceph: [" + osds + "]}}]", disks);
    }

    private Member filtered(String filters, Disk... disks) {
        return choose("systems: [{name: a}]\nstorage: {" + filters + "}", disks);
    }

    private Member choose(String text, Disk... disks) {
        var preseed = read(text);
        var choice = new PreseedDisks(preseed.filters(), resumes, notices);
        var member = choice.choose(preseed.systems().getFirst(), host("a", disks), proposed);
        choice.checkUsed(preseed.systems());
        choice.checkCounts();
        return member;
    }

    private List<String> keys() {
        return notices.stream().map(Notice::key).toList();
    }
}
