package dev.pileus.cloud.host;

import dev.pileus.cloud.Notice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A family of Linux distributions, with its command and its packages for the programs that a
/// set-up needs.
enum Distribution {
    APT("apt-get install", "debian ubuntu"),
    DNF("dnf install", "fedora rhel centos"),
    ZYPPER("zypper install", "suse opensuse sles"),
    PACMAN("pacman -S", "arch"),
    APK("apk add", "alpine"),
    UNKNOWN("", "");

    /// Stands for QEMU's driver for RBD images, which is a package but no program.
    static final String QEMU_RBD = "block-rbd.so";

    /// The package that provides each program: one word per distribution family, in the order of
    /// the constants. `-` means that the distribution's own repositories have none, or that its
    /// name varies. A comma joins packages between which the program has moved.
    private static final Map<String, String> PACKAGES =
            Map.ofEntries(
                    Map.entry("lsblk", "util-linux util-linux util-linux-systemd util-linux lsblk"),
                    Map.entry("wipefs", "util-linux util-linux util-linux util-linux wipefs"),
                    Map.entry("ip", "iproute2 iproute iproute2 iproute2 iproute2"),
                    Map.entry("dnsmasq", "dnsmasq-base dnsmasq dnsmasq dnsmasq dnsmasq"),
                    Map.entry("nft", "nftables nftables nftables nftables nftables"),
                    Map.entry("zfs zpool", "zfsutils-linux - - - zfs"),
                    Map.entry(
                            "btrfs mkfs.btrfs",
                            "btrfs-progs btrfs-progs btrfsprogs btrfs-progs btrfs-progs"),
                    Map.entry("lvm", "lvm2 lvm2 lvm2 lvm2 lvm2"),
                    Map.entry(
                            "thin_check",
                            "thin-provisioning-tools device-mapper-persistent-data"
                                    + " thin-provisioning-tools thin-provisioning-tools"
                                    + " thin-provisioning-tools"),
                    Map.entry("mkfs.ext4", "e2fsprogs e2fsprogs e2fsprogs e2fsprogs e2fsprogs"),
                    Map.entry("getfattr setfattr", "attr attr attr attr attr"),
                    Map.entry(
                            "ceph rbd rados ceph-authtool",
                            "ceph-common ceph-common ceph-common - -"),
                    Map.entry("monmaptool", "ceph-base ceph-base ceph-base - -"),
                    Map.entry("ceph-mon", "ceph-mon ceph-mon ceph-mon - -"),
                    Map.entry("ceph-mgr", "ceph-mgr ceph-mgr ceph-mgr - -"),
                    Map.entry("ceph-osd", "ceph-osd ceph-osd ceph-osd - -"),
                    Map.entry("ceph-mds", "ceph-mds ceph-mds ceph-mds - -"),
                    Map.entry("ceph-fuse", "ceph-fuse ceph-fuse ceph-fuse - -"),
                    Map.entry(
                            "qemu-storage-daemon",
                            "qemu-utils,qemu-system-common qemu-img qemu-tools qemu-img qemu-img"),
                    Map.entry(QEMU_RBD, "qemu-block-extra qemu-block-rbd qemu-block-rbd - -"));

    private final String command;
    private final String ids;

    Distribution(String command, String ids) {
        this.command = command;
        this.ids = ids;
    }

    /// Returns the distribution family named by `ID` and `ID_LIKE` in `os-release`.
    static Distribution of(SystemFiles files) {
        var file = files.exists("/etc/os-release") ? "/etc/os-release" : "/usr/lib/os-release";
        var own =
                files.text(file)
                        .lines()
                        .filter(line -> line.matches("ID(_LIKE)?=.*"))
                        .flatMap(line -> words(line.replaceAll("^\\w+=|[\"']", "")).stream())
                        .toList();
        return Stream.of(values())
                .filter(family -> words(family.ids).stream().anyMatch(own::contains))
                .findFirst()
                .orElse(UNKNOWN);
    }

    /// Returns an error that names the missing programs, with the install command if all their
    /// packages are known; empty if no program is missing.
    Optional<Notice> missing(List<String> programs) {
        if (programs.isEmpty()) {
            return Optional.empty();
        }
        var names = String.join(", ", programs);
        var packages = programs.stream().map(this::packageOf).distinct().toList();
        return Optional.of(
                packages.contains("-")
                        ? Notice.error("host.needs.programs", names)
                        : Notice.error(
                                "host.needs.packages",
                                names,
                                command + " " + String.join(" ", packages)));
    }

    @SuppressWarnings("EnumOrdinal") // the columns of the table
    private String packageOf(String program) {
        return PACKAGES.entrySet().stream()
                .filter(row -> this != UNKNOWN && words(row.getKey()).contains(program))
                .map(row -> words(row.getValue()).get(ordinal()).replace(',', ' '))
                .findFirst()
                .orElse("-");
    }

    private static List<String> words(String text) {
        return List.of(text.split(" "));
    }
}
