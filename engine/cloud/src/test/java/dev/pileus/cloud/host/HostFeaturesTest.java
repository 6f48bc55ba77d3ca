package dev.pileus.cloud.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Product;
import dev.pileus.cloud.HostReport.Feature;
import dev.pileus.cloud.Notice;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostFeaturesTest {
    private final FakeMachine machine;

    HostFeaturesTest(@TempDir Path root) {
        machine = new FakeMachine(root);
    }

    private String lacks(String feature) {
        return machine.host().inspect().lacks(feature).map(Notice::text).orElse("");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ID=linuxmint\\nID_LIKE="ubuntu debian"   | apt-get install btrfs-progs
                    ID="rocky"\\nID_LIKE="rhel centos"       | dnf install btrfs-progs
                    ID="opensuse-leap"\\nID_LIKE="suse"      | zypper install btrfsprogs
                    ID=arch                                  | pacman -S btrfs-progs
                    ID=alpine                                | apk add btrfs-progs
                    ID=nixos                                 | on your distribution.
                    """)
    void namesTheCommandThatInstallsWhatIsMissing(String release, String advice) {
        machine.write("/etc/os-release", release.replace("\\n", "\n"));
        machine.uninstalled.addAll(List.of("btrfs", "mkfs.btrfs"));

        assertThat(lacks("btrfs")).startsWith("Not installed: btrfs, mkfs.btrfs.").endsWith(advice);
    }

    @Test
    void aLocalDriverNeedsItsModuleAndTheDaemonsSupport() {
        machine.drivers = List.of("dir");
        machine.modules("btrfs zfs");

        assertThat(lacks("dir")).isEmpty();
        assertThat(lacks("zfs")).endsWith("modprobe zfs");
        assertThat(lacks("btrfs")).contains("restart the daemon");
        assertThat(lacks("lvm")).contains("no module dm_thin_pool");
        assertThat(lacks(Feature.MACVLAN)).contains("no module macvlan");
    }

    @Test
    void theFanDependsOnTheDaemon() {
        machine.product = Product.LXD;
        assertThat(lacks(Feature.FAN)).contains("Ubuntu’s kernel");
        machine.write("/proc/sys/net/fan/vxlan", "4");
        assertThat(lacks(Feature.FAN)).isEmpty();

        machine.product = Product.INCUS;
        assertThat(lacks(Feature.FAN)).contains("Only the Pileus engine and LXD");

        machine.product = Product.PILEUS;
        machine.uninstalled.addAll(List.of("dnsmasq", "nft"));
        assertThat(lacks(Feature.FAN)).endsWith("apt-get install dnsmasq-base nftables");
    }

    @Test
    void namesBothPackagesThatMayHoldTheStorageDaemon() {
        machine.modules("fuse");
        machine.uninstalled.add("qemu-storage-daemon");

        assertThat(lacks(Feature.CEPH)).endsWith("apt-get install qemu-utils qemu-system-common");
    }

    @Test
    void onlyOurEngineUsesCephWithoutKernelModules() {
        machine.modules("fuse");
        assertThat(lacks(Feature.CEPH) + lacks(Feature.CEPHFS)).isEmpty();

        machine.uninstalled.addAll(List.of("ceph-osd", "ceph-fuse"));
        machine.outputs.put("qemu-img", "Supported formats: raw vdi");
        assertThat(lacks(Feature.CEPH)).endsWith("apt-get install ceph-osd qemu-block-extra");
        assertThat(lacks(Feature.CEPHFS)).endsWith("apt-get install ceph-osd ceph-fuse");

        machine.product = Product.INCUS;
        assertThat(lacks(Feature.CEPH)).startsWith("Incus needs the kernel module rbd");
        assertThat(lacks(Feature.CEPHFS)).startsWith("Incus needs the kernel module ceph");
    }

    @Test
    void theSnapBringsItsProgramsButNeedsTheHostsCeph() {
        machine.product = Product.LXD;
        machine.snap = true;
        machine.uninstalled.addAll(List.of("dnsmasq", "btrfs"));

        assertThat(lacks(Feature.BRIDGE) + lacks("btrfs")).isEmpty();
        assertThat(lacks(Feature.CEPH)).contains("snap set lxd ceph.external=true");
        machine.outputs.put("snap", "true\n");
        assertThat(lacks(Feature.CEPH)).isEmpty();
    }

    @Test
    void cephNeedsSystemd() {
        machine.failing.add("systemctl");

        assertThat(lacks(Feature.CEPH)).contains("need systemd");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/etc/ceph/ceph.conf",
                "/var/lib/ceph/osd/ceph-0/fsid",
                "/var/lib/ceph/0b1c2d3e-0000-4000-8000-000000000001/config"
            })
    void beginningASetUpDoesNotAdoptAnotherCeph(String file) {
        machine.write(file, "x");
        machine.host().begin(FakeMachine.spec("one"));

        assertThat(lacks(Feature.CEPH)).contains("already belongs to a Ceph cluster");
    }

    @Test
    void theCephOfTheUnfinishedSetUpIsNoObstacle() {
        machine.host().begin(FakeMachine.spec("one"));
        machine.write("/etc/ceph/ceph.conf", "[global]");
        machine.host().begin(FakeMachine.spec("one"));
        assertThat(lacks(Feature.CEPH)).isEmpty();

        machine.host().begin(FakeMachine.spec("two"));
        assertThat(lacks(Feature.CEPH)).contains("/etc/ceph/ceph.conf");
    }

    @Test
    void onlyOurEngineNeedsZfsWithIdmappedMounts() {
        assertThat(lacks(Feature.ZFS_IDMAP)).contains("zfs-fuse");
        machine.write("/sys/module/zfs/version", "2.2.0-1\n");
        assertThat(lacks(Feature.ZFS_IDMAP)).isEmpty();
        machine.write("/sys/module/zfs/version", "2.1.11-1+deb12u1\n");
        assertThat(lacks(Feature.ZFS_IDMAP)).contains("OpenZFS 2.1.11");
        machine.product = Product.INCUS;
        assertThat(lacks(Feature.ZFS_IDMAP)).isEmpty();
    }

    @Test
    void namesWhatIsTooOldForCephFs() {
        machine.outputs.put("ceph-mds", "ceph version 16.2.15 (618f4408) pacific (stable)");
        assertThat(lacks(Feature.CEPHFS_IDMAP)).endsWith("here: Linux 6.1.0, Ceph 16.2.15.");
        boot("6.12.48");
        assertThat(lacks(Feature.CEPHFS_IDMAP)).endsWith("here: Ceph 16.2.15.");
        machine.outputs.put("ceph-mds", "ceph version 18.2.7");
        assertThat(lacks(Feature.CEPHFS_IDMAP)).isEmpty();
    }

    @Test
    void aKernelClientMustKnowTheCipherOfNewKeys() {
        machine.outputs.put("ceph-authtool", "AQBzZWNyZXQ=\n");
        assertThat(lacks(Feature.CREATES_AES_KEYS)).isEmpty();
        assertThat(lacks(Feature.USES_AES256K_KEYS)).contains("Its Ceph is too old");

        machine.outputs.put("ceph-authtool", "AgBzZWNyZXQ=\n");
        assertThat(lacks(Feature.CREATES_AES_KEYS)).isNotEmpty();
        assertThat(lacks(Feature.USES_AES256K_KEYS)).startsWith("Linux 6.1.0 cannot");

        machine.modules("fuse");
        assertThat(lacks(Feature.USES_AES256K_KEYS)).isEmpty();
        machine.write(
                "/lib/modules/6.1.0/modules.dep",
                "kernel/rbd.ko:\nkernel/net/ceph/libceph.ko.xz: kernel/crypto/krb5/krb5.ko.xz");
        assertThat(lacks(Feature.USES_AES256K_KEYS)).isEmpty();
        boot("7.0.1");
        assertThat(lacks(Feature.USES_AES256K_KEYS)).isEmpty();
    }

    private void boot(String release) {
        machine.write("/proc/sys/kernel/osrelease", release);
        machine.write(
                "/lib/modules/" + release + "/modules.dep", "kernel/rbd.ko:\nkernel/ceph.ko:");
    }
}
