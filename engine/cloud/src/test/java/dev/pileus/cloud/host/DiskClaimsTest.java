package dev.pileus.cloud.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.HostReport.Disk;
import dev.pileus.cloud.HostReport.Disk.State;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskClaimsTest {
    private static final String SDB = "/dev/sdb";

    private final FakeMachine machine;
    private final FakeMachine.Device disk;

    DiskClaimsTest(@TempDir Path root) {
        machine = new FakeMachine(root);
        disk = machine.disk("sdb");
        machine.host().begin(FakeMachine.spec("one"));
    }

    private DiskChoice choose(boolean wipe) {
        return DiskChoice.of(machine.inspect(SDB), wipe);
    }

    private String claim(DiskChoice choice) {
        return machine.host().claimDisk("one", choice);
    }

    private void assertRefused(DiskChoice choice, String message) {
        machine.erased.clear();
        assertThatThrownBy(() -> claim(choice))
                .isInstanceOf(CloudException.class)
                .hasMessageContaining(message);
        assertThat(machine.erased).isEmpty();
    }

    private DiskChoice cutOffErase() {
        disk.signed("gpt t1").under(machine.device("sdb1", "part").signed("ext4 u1"));
        var choice = choose(true);
        machine.failing.add("wipefs --all " + SDB);
        assertThatThrownBy(() -> claim(choice)).hasMessageContaining("Input/output error");
        machine.failing.clear();
        return choice;
    }

    @Test
    void erasesThePartitionsBeforeTheDisk() {
        disk.signed("gpt").under(machine.device("sdb1", "part").signed("ext4"));

        assertThat(claim(choose(true))).isEqualTo(SDB);

        assertThat(machine.erased).containsExactly("/dev/sdb1", SDB);
    }

    @Test
    void zeroesTheLabelsOfAnOldOsd() throws IOException {
        try (var file = new RandomAccessFile(machine.files.path(SDB).toFile(), "rw")) {
            var offsets = List.of(60L, 1L << 30);
            for (long offset : offsets) {
                file.seek(offset);
                file.write(7);
            }

            claim(choose(false));

            for (long offset : offsets) {
                file.seek(offset);
                assertThat(file.read()).isZero();
            }
            assertThat(file.length()).isEqualTo(FakeMachine.SIZE);
        }
    }

    @Test
    void refusesDataWithoutConsent() {
        disk.signed("ext4");

        assertRefused(choose(false), "holds data");
        assertThat(machine.inspect(SDB).state()).isEqualTo(State.HOLDS_DATA);
    }

    @Test
    void refusesADiskThatWasFormattedAgain() {
        disk.signed("ext4 u1");
        var choice = choose(true);
        disk.signatures.set(0, "ext4 u2");

        assertRefused(choice, "content has changed");
    }

    @Test
    void refusesAnotherDiskUnderTheSameName() {
        var choice = choose(true);
        disk.with("serial", "other");

        assertRefused(choice, "is not the disk that was chosen");
    }

    @Test
    void refusesADiskThatWasMountedOrRemovedSince() {
        var choice = choose(true);

        disk.with("mountpoint", "/srv");
        assertRefused(choice, "is in use");
        machine.disks.clear();
        assertRefused(choice, "no longer there");
    }

    @Test
    void refusesASetUpThatHasNotBegunOrHasEnded() {
        var choice = choose(true);

        machine.host().finish("one");
        assertRefused(choice, "not in progress");
        machine.host().begin(FakeMachine.spec("two"));
        assertRefused(choice, "not in progress");
    }

    @Test
    void neverErasesAClaimedDiskAgainEvenUnderAnotherName() {
        disk.signed("ext4");
        var choice = choose(true);
        machine.host()
                .begin(
                        FakeMachine.spec("one")
                                .with(
                                        "srv-a",
                                        one -> one.withDisks(Optional.empty(), List.of(choice))));
        claim(choice);
        machine.device("sdc", "disk");
        disk.with("name", "/dev/sdc").signed("ceph_bluestore");
        machine.held.add("/dev/sdc");
        machine.disk("sdb");

        var spec = machine.host().inspect().unfinished().orElseThrow();
        machine.host().begin(spec);

        assertThat(spec.members().getFirst().osds())
                .extracting(DiskChoice::path)
                .containsExactly("/dev/sdc");
        assertThat(machine.inspect("/dev/sdc"))
                .extracting(Disk::state, Disk::identity)
                .containsExactly(State.CLAIMED, choice.identity());
        assertThat(machine.inspect(SDB).state()).isEqualTo(State.FREE);
        assertThat(claim(choice)).isEqualTo("/dev/sdc");
        assertThat(machine.erased).containsExactly(SDB);
    }

    @Test
    void finishesAnEraseThatWasCutOff() {
        var choice = cutOffErase();
        disk.children.getFirst().signatures.clear();

        assertThat(machine.inspect(SDB))
                .extracting(Disk::state, Disk::identity)
                .containsExactly(State.CLAIMED, choice.identity());
        claim(choice);

        assertThat(disk.signatures).isEmpty();
    }

    @Test
    void doesNotFinishAnEraseOverNewData() {
        var choice = cutOffErase();
        disk.children.getFirst().signatures.set(0, "ext4 u2");

        assertRefused(choice, "content has changed");
        assertThat(machine.inspect(SDB).state()).isEqualTo(State.HOLDS_DATA);
    }

    @Test
    void doesNotFinishAnEraseOfADiskThatIsMountedNow() {
        var choice = cutOffErase();
        disk.children.getFirst().with("mountpoint", "/srv");

        assertRefused(choice, "is in use");
        assertThat(machine.inspect(SDB).state()).isEqualTo(State.UNUSABLE);
    }

    @Test
    void aClaimedDiskThatWasPutToAnotherUseNeedsNewConsent() {
        var choice = choose(false);
        claim(choice);
        disk.signed("ext4");

        assertRefused(choice, "content has changed");
        assertRefused(choose(false), "holds data");
        claim(choose(true));

        assertThat(machine.inspect(SDB).state()).isEqualTo(State.CLAIMED);
    }

    @ParameterizedTest
    @CsvSource({
        "gpt, vfat ext4 btrfs, HOLDS_DATA",
        "gpt, btrfs, HOLDS_DATA",
        "dos, LVM2_member, HOLDS_DATA",
        "gpt, zfs_member ext4, HOLDS_DATA",
        "gpt, zfs_member btrfs, HOLDS_DATA",
        "gpt btrfs, '', HOLDS_DATA",
        "ext4 btrfs, '', HOLDS_DATA",
        "gpt PMBR, zfs_member, CLAIMED",
        "zfs_member, '', CLAIMED",
        "btrfs, '', CLAIMED",
        "LVM2_member, '', CLAIMED"
    })
    void aClaimCoversOnlyWhatAPoolOrOsdWrites(String whole, String partitions, State state) {
        claim(choose(false));
        disk.signed(whole.split(" ", -1));
        for (var type : partitions.split(" ", -1)) {
            if (!type.isEmpty()) {
                disk.under(machine.device("sdb" + (disk.children.size() + 1), "part").signed(type));
            }
        }

        assertThat(machine.inspect(SDB).state()).isEqualTo(state);
    }

    @Test
    void returnsALinkThatOutlivesRebootAndErase() throws IOException {
        var folder = Files.createDirectories(machine.files.path("/dev/disk/by-id"));
        for (var name : List.of("lvm-pv-uuid-x", "wwn-0x5")) {
            Files.createSymbolicLink(folder.resolve(name), Path.of("../../sdb"));
        }

        assertThat(claim(choose(false))).isEqualTo("/dev/disk/by-id/wwn-0x5");
    }
}
