package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.RealContainers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Containers start on every host that has the tools of liblxc, whatever else is there.
@RealContainers
class HostsIT {
    private static final int LONGEST_SOCKET = 106;

    @TempDir private static Path folder;
    private static DaemonOnHost daemon;

    @BeforeAll
    static void start() throws IOException {
        daemon = DaemonOnHost.start(folder, folder.resolve("state"), "");
    }

    @AfterAll
    static void stop() {
        daemon.close();
    }

    /// Entries of `/etc/subuid` and `/etc/subgid` are separated by blanks.
    @ParameterizedTest(name = "root has registered ids {0}")
    @CsvSource({
        "nowhere,                             '',                                                        0 1000000 1000000000",
        "by the package of Incus,             root:1000000:1000000000,                                   0 1000000 1000000000",
        "by the package of LXD,               _lxd:100000:10000001 root:100000:10000001,                 0 100000 10000001",
        "by both packages,                    root:1000000:1000000000 root:1001000000:10000001,          0 1000000 1000000000",
        "in a small range,                    alice:100000:65536 root:165536:65536,                      0 165536 65536",
        "for a single id,                     root:1000:1,                                               0 1000000 1000000000",
        "nowhere but others have,             alice:1000000:65536,                                       0 1065536 1000000000",
    })
    void usesTheIdsOfRoot(String host, String entries, String map) throws IOException {
        daemon.change("printf '%%s\\n' %s | tee /etc/subuid >/etc/subgid".formatted(entries));
        assertThat(daemon.startAndStop()).isEqualTo(map);
    }

    @Test
    void needsNoFilesOfSubordinateIds() throws IOException {
        daemon.change("rm -f /etc/subuid /etc/subgid");
        assertThat(daemon.startAndStop()).isEqualTo("0 1000000 1000000000");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "without newuidmap,        --bind /dev/null, /usr/bin/newuidmap",
        "without newgidmap,        --bind /dev/null, /usr/bin/newgidmap",
        "without seccomp profiles, -t tmpfs none,    /usr/share/lxc",
        "with control groups v2,   -t cgroup2 none,  /sys/fs/cgroup",
    })
    void startsContainers(String host, String mount, String place) throws IOException {
        daemon.change("[ ! -e %2$s ] || mount %1$s %2$s".formatted(mount, place));
        try {
            assertThat(daemon.startAndStop()).isNotEmpty();
        } finally {
            daemon.change("[ ! -e %1$s ] || umount %1$s".formatted(place));
        }
    }

    /// A container gets the lowest IDs that no process of the host uses, so the range is far from
    /// those of other tests' containers.
    @Test
    void givesIsolatedContainersIdsOfTheirOwn() throws IOException {
        daemon.change("echo root:2000000000:200000 | tee /etc/subuid >/etc/subgid");
        daemon.configure(Map.of("security.idmap.isolated", "true"));
        try {
            assertThat(daemon.startAndStop()).isEqualTo("0 2000065536 65536");
        } finally {
            daemon.configure(Map.of("security.idmap.isolated", ""));
        }
    }

    @Test
    void startsContainersInAChroot(@TempDir Path other) throws IOException {
        var chroot = "mkdir $0/root; mount --rbind / $0/root; set -- chroot $0/root \"$@\"";
        try (var inside = DaemonOnHost.start(other, other.resolve("state"), chroot)) {
            assertThat(inside.startAndStop()).isNotEmpty();
        }
    }

    /// In some containers, the first process is not in the uppermost control group that is seen.
    /// The kernel lets only privileged containers mount `/proc` while something covers a part of
    /// it.
    @Test
    void startsContainersBesideTheFirstProcess(@TempDir Path other) throws IOException {
        var groups =
                """
                find /sys/fs/cgroup/ -maxdepth 2 -name cgroup.procs -execdir sh -c '
                    mkdir -p outer
                    for f in cpuset.cpus cpuset.mems; do [ ! -e $f ] || cat $f >outer/$f; done' ';'
                sed 's,[^:]*$,/outer,' /proc/1/cgroup >$0/groups
                mount --bind $0/groups /proc/1/cgroup
                """;
        try (var inside = DaemonOnHost.start(other, other.resolve("state"), groups)) {
            inside.configure(Map.of("security.privileged", "true"));
            assertThat(inside.startAndStop()).isNotEmpty();
            inside.change("find /sys/fs/cgroup/ -path '*/outer*' -type d -delete");
        }
    }

    /// The state directory has the longest path that its socket allows.
    @ParameterizedTest
    @ValueSource(strings = {"000", "077"})
    void setsPermissionsWhateverTheUmaskIs(String umask, @TempDir Path other) throws IOException {
        var name =
                "s".repeat(LONGEST_SOCKET - other.resolve("unix.socket").toString().length() - 1);
        try (var strict = DaemonOnHost.start(other, other.resolve(name), "umask " + umask)) {
            assertThat(strict.startAndStop()).isNotEmpty();
            assertThat(strict.filesThatOthersMayChange()).isEmpty();
        }
    }
}
