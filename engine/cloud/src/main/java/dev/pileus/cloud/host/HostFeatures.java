package dev.pileus.cloud.host;

import dev.pileus.api.Product;
import dev.pileus.cloud.HostReport.Feature;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.host.KernelModules.KernelModule;
import dev.pileus.cloud.os.Programs;
import dev.pileus.cloud.os.Systemd;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds why a server cannot use a storage driver, a network type or Ceph in a cluster set-up. Of
/// several obstacles, it reports first the one that installing packages does not remove.
final class HostFeatures {
    private static final List<String> CEPH_PROGRAMS =
            List.of(
                    "ceph",
                    "rbd",
                    "rados",
                    "ceph-authtool",
                    "monmaptool",
                    "ceph-mon",
                    "ceph-mgr",
                    "ceph-osd",
                    "ceph-mds");

    private final Programs programs;
    private final SystemFiles files;
    private final DaemonInventory daemon;
    private final Product product;
    private final KernelModules kernel;
    private final Distribution distribution;

    HostFeatures(Programs programs, SystemFiles files, DaemonInventory daemon) {
        this.programs = programs;
        this.files = files;
        this.daemon = daemon;
        product = daemon.daemon().product();
        kernel = new KernelModules(files);
        distribution = Distribution.of(files);
    }

    /// Returns all storage and network features, each marked as unavailable for the given reason.
    static List<Feature> none(Notice obstacle) {
        var others =
                Stream.of(
                        Feature.BRIDGE, Feature.MACVLAN, Feature.FAN, Feature.CEPH, Feature.CEPHFS);
        return Stream.concat(Feature.LOCAL_DRIVERS.stream(), others)
                .map(name -> new Feature(name, Optional.of(obstacle)))
                .toList();
    }

    /// Returns the path of a file or folder which shows that the server belongs to a Ceph cluster;
    /// empty if there is none.
    static Optional<String> traceOfCeph(SystemFiles files) {
        var daemons =
                Stream.of("mon", "mgr", "osd", "mds")
                        .map(kind -> "/var/lib/ceph/" + kind)
                        .filter(folder -> !files.names(folder).isEmpty());
        // Detects a cephadm deployment, whose folder is named after the Ceph cluster's id.
        var containers =
                files.names("/var/lib/ceph").stream()
                        .filter(name -> name.matches("[0-9a-f-]{36}"))
                        .map(name -> "/var/lib/ceph/" + name);
        return Stream.of(
                        Stream.of("/etc/ceph/ceph.conf").filter(files::exists), daemons, containers)
                .flatMap(traces -> traces)
                .findFirst();
    }

    /// Returns each storage and network feature, with the reason if the server cannot use it.
    ///
    /// @param ownsCeph whether Ceph's files, if there are any, are those of the unfinished set-up
    List<Feature> report(boolean ownsCeph) {
        var cephHost = cephHost(ownsCeph);
        var installed =
                List.of(
                        new Feature("zfs", zfs()),
                        new Feature(
                                "btrfs",
                                driver("btrfs", KernelModule.BTRFS, "btrfs", "mkfs.btrfs")),
                        new Feature(
                                "lvm",
                                driver(
                                        "lvm",
                                        KernelModule.DM_THIN_POOL,
                                        "lvm",
                                        "thin_check",
                                        "mkfs.ext4")),
                        new Feature("dir", offered("dir")),
                        new Feature(Feature.BRIDGE, bridge()),
                        new Feature(Feature.MACVLAN, module(KernelModule.MACVLAN)),
                        new Feature(Feature.FAN, fan()),
                        new Feature(Feature.CEPH, cephHost.or(this::rbd)),
                        new Feature(Feature.CEPHFS, cephHost.or(this::cephfs)));
        var versions =
                new StorageVersions(programs, files, kernel).report(product == Product.PILEUS);
        return Stream.concat(installed.stream(), versions.stream()).toList();
    }

    /// Returns why ZFS pools cannot be used. Checks the programs before the kernel module, which
    /// comes with their packages, and trusts a daemon that lists the driver, since the Pileus
    /// engine also works with `zfs-fuse`.
    private Optional<Notice> zfs() {
        if (daemon.drivers().contains("zfs")) {
            return Optional.empty();
        }
        return daemonPrograms("zfs", "zpool")
                .or(() -> module(KernelModule.ZFS))
                .or(() ->
                        files.exists("/sys/module/zfs")
                                ? offered("zfs")
                                : Optional.of(Notice.error("host.needs.modprobe", "zfs")));
    }

    private Optional<Notice> driver(String name, KernelModule module, String... needed) {
        return module(module).or(() -> daemonPrograms(needed)).or(() -> offered(name));
    }

    private Optional<Notice> bridge() {
        var firewall = product != Product.PILEUS && programs.has("iptables") ? "iptables" : "nft";
        return module(KernelModule.BRIDGE).or(() -> daemonPrograms("dnsmasq", firewall));
    }

    private Optional<Notice> fan() {
        return switch (product) {
            case PILEUS -> module(KernelModule.VXLAN).or(this::bridge);
            case LXD ->
                    files.exists("/proc/sys/net/fan")
                            ? bridge()
                            : Optional.of(Notice.error("host.fan.kernel"));
            case INCUS, UNKNOWN -> Optional.of(Notice.error("host.fan.product"));
        };
    }

    private Optional<Notice> cephHost(boolean ownsCeph) {
        var trace = ownsCeph ? Optional.<String>empty() : traceOfCeph(files);
        if (trace.isPresent()) {
            return Optional.of(Notice.error("host.ceph.foreign", trace.get()));
        }
        return new Systemd(programs).isRunning()
                ? Optional.empty()
                : Optional.of(Notice.error("host.ceph.systemd"));
    }

    private Optional<Notice> rbd() {
        var missing = absent(Stream.concat(CEPH_PROGRAMS.stream(), Stream.of("mkfs.ext4")));
        if (product == Product.PILEUS && !kernel.has(KernelModule.RBD)) {
            missing.addAll(absent(Stream.of("qemu-storage-daemon")));
            if (!qemuReadsRbd()) {
                missing.add(Distribution.QEMU_RBD);
            }
        }
        return cephClient("ceph", KernelModule.RBD, missing);
    }

    /// Returns whether `qemu-img` supports RBD images. It lists a format only if it can load its
    /// driver.
    private boolean qemuReadsRbd() {
        return programs.has("qemu-img")
                && programs.run("qemu-img", "--help").output().matches("(?s).*\\srbd\\s.*");
    }

    private Optional<Notice> cephfs() {
        var missing = absent(CEPH_PROGRAMS.stream());
        if (product == Product.PILEUS) {
            missing.addAll(absent(Stream.of("getfattr", "setfattr")));
            if (!kernel.has(KernelModule.CEPH)) {
                missing.addAll(absent(Stream.of("ceph-fuse")));
            }
        }
        return cephClient("cephfs", KernelModule.CEPH, missing);
    }

    /// Returns why the daemon cannot use the `ceph` or `cephfs` driver. Ignores the driver list of
    /// Incus and LXD: it dates from their start, and they probe again when a pool is created.
    private Optional<Notice> cephClient(String driver, KernelModule module, List<String> missing) {
        if (product == Product.PILEUS) {
            return module(kernel.has(module) ? module : KernelModule.FUSE)
                    .or(() -> distribution.missing(missing))
                    .or(() -> offered(driver));
        }
        if (!kernel.has(module)) {
            return Optional.of(
                    Notice.error("host.ceph.module", product.title(), module.moduleName));
        }
        return distribution.missing(missing).or(this::snapUsesCeph);
    }

    private Optional<Notice> snapUsesCeph() {
        if (!daemon.snap()) {
            return Optional.empty();
        }
        var external =
                programs.has("snap")
                        && programs.run("snap", "get", "lxd", "ceph.external")
                                .output()
                                .strip()
                                .equals("true");
        return external ? Optional.empty() : Optional.of(Notice.error("host.ceph.snap"));
    }

    private Optional<Notice> module(KernelModule module) {
        return kernel.has(module)
                ? Optional.empty()
                : Optional.of(Notice.error("host.needs.module", module.moduleName));
    }

    private Optional<Notice> daemonPrograms(String... needed) {
        return daemon.snap() ? Optional.empty() : distribution.missing(absent(Stream.of(needed)));
    }

    private List<String> absent(Stream<String> needed) {
        return new ArrayList<>(needed.filter(program -> !programs.has(program)).toList());
    }

    private Optional<Notice> offered(String driver) {
        return daemon.refuses(driver)
                ? Optional.of(Notice.error("host.needs.restart", driver))
                : Optional.empty();
    }
}
