package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.StockClients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Configuration keys that are accepted start an instance, with the least that is accepted; the
/// others are refused on every way into the server.
@StockClients
@RealContainers
class InstanceKeysIT {
    private static final List<String> ACCEPTED =
            List.of(
                    "boot.autostart=true",
                    "boot.autostart.delay=1",
                    "boot.autostart.priority=1",
                    "boot.host_shutdown_action=force-stop",
                    "boot.host_shutdown_timeout=1",
                    "boot.stop.priority=1",
                    "cloud-init.user-data=#cloud-config",
                    "cluster.evacuate=stop",
                    "environment.NAME=two words",
                    "limits.cpu=1",
                    "limits.cpu.allowance=1%",
                    "limits.kernel.as=67108864",
                    "limits.kernel.core=0",
                    "limits.kernel.cpu=1",
                    "limits.kernel.data=16777216",
                    "limits.kernel.fsize=1048576",
                    "limits.kernel.locks=0",
                    "limits.kernel.memlock=0",
                    "limits.kernel.msgqueue=0",
                    "limits.kernel.nice=0",
                    "limits.kernel.nofile=64",
                    "limits.kernel.nproc=16",
                    "limits.kernel.rss=0",
                    "limits.kernel.rtprio=0",
                    "limits.kernel.sigpending=0",
                    "limits.kernel.stack=1048576",
                    "limits.memory=4MiB",
                    "limits.memory.swap=false",
                    "limits.processes=8",
                    "linux.sysctl.kernel.shmmni=1",
                    "linux.sysctl.net.ipv4.ip_forward=0",
                    "raw.lxc=lxc.tty.max = 1",
                    "security.devlxd=true",
                    "security.guestapi=true",
                    "security.idmap.isolated=true",
                    "security.idmap.size=65536",
                    "security.nesting=true",
                    "security.protection.delete=false",
                    "snapshots.expiry=1M",
                    "snapshots.pattern=before",
                    "user.note=anything");

    @TempDir static Path folder;
    private static LoneServer server;

    @BeforeAll
    static void startMember() throws IOException {
        server = LoneServer.start(folder);
    }

    @AfterAll
    static void stopMember() {
        server.close();
    }

    @AfterEach
    void deleteAll() {
        server.incus("list", "-f", "csv", "-c", "n")
                .lines()
                .forEach(name -> server.incus("delete", name, "--force"));
    }

    @Test
    void theLeastThatIsAcceptedStartsAnInstance() {
        server.incus(
                Stream.concat(
                                Stream.of("launch", "busybox", "least", "-q"),
                                ACCEPTED.stream().flatMap(key -> Stream.of("-c", key)))
                        .toArray(String[]::new));
        assertThat(server.status("least")).isEqualTo("RUNNING");
        server.incus("launch", "busybox", "rooted", "-q", "-c", "security.privileged=true");
        assertThat(server.status("rooted")).isEqualTo("RUNNING");
    }

    @Test
    void keysOfOtherObjectsAreAcceptedOnlyWhenTheyAskForNothing() {
        incus("storage volume create default keys");
        for (var set :
                List.of(
                        "config set acme.agree_tos=",
                        "storage set default rsync.compression=",
                        "storage volume set default keys security.shared=")) {
            incus(set + "false");
            refuses("not supported", set + "true");
        }
        refuses("not supported", "project set default network.hwaddr_pattern=x");
        refuses("not supported", "network create unmade ipv6.ra=false");
    }

    @Test
    void manualSnapshotsOfVolumesExpire() {
        incus("storage volume create default brief snapshots.expiry.manual=500y");
        incus("storage volume snapshot create default brief s");
        assertThat(incus("storage volume snapshot show default brief s"))
                .contains("expires_at: 25");
    }

    @Test
    void aMappedUserOwnsItsFilesOnTheHost() throws IOException {
        var home = Files.createDirectory(folder.resolve("mapped"));
        Files.setAttribute(home, "unix:uid", 1234);
        Files.setAttribute(home, "unix:gid", 1234);
        server.incus("launch", "busybox", "c1", "-q", "-c", "raw.idmap=both 1234 1000");
        incus("config device add c1 home disk path=/mnt source=" + home);
        incus("exec c1 --user 1000 --group 1000 -- busybox touch /mnt/a");
        assertThat(Files.getAttribute(home.resolve("a"), "unix:uid")).isEqualTo(1234);
        server.incus("config", "set", "c1", "raw.idmap=both 1234 0");
        incus("restart c1 -f");
        assertThat(sh("stat -c %u /mnt/a /bin /dev/incus/sock | uniq")).isEqualTo("0");
    }

    /// No driver has the major number 60, so opening it tells whether the cgroup allows it.
    @Test
    void deviceNodesComeAndGoWhileRunning() {
        incus("init busybox c1 -q");
        incus(
                "config device add c1 z unix-char source=/dev/zero path=/dev/sub/z uid=5 gid=6 mode=0640");
        incus("config device add c1 a unix-block path=/dev/a major=60 minor=300");
        incus("config device add c1 absent unix-char path=/dev/absent required=false");
        incus("start c1");
        assertThat(sh("stat -c '%u %g %a' /dev/sub/z; head -c 3 /dev/sub/z | wc -c"))
                .isEqualTo("5 6 640\n3");
        incus("config device add c1 b unix-block path=/dev/b major=60 minor=300");
        incus("config device add c1 c unix-char path=/dev/c major=60 minor=301");
        assertThat(sh("cat /dev/c")).contains("No such device");
        sh("touch /kept; mount --bind /dev/a /kept");
        server.member.restart();
        incus("config device remove c1 a z absent");
        assertThat(sh("cat /kept")).contains("No such device");
        assertThat(sh("ls /dev/sub; head -c 3 /dev/zero | wc -c")).isEqualTo("3");
        incus("config device set c1 b minor=302");
        assertThat(sh("cat /kept")).contains("not permitted");
        refuses("has no block device", "config device set c1 b minor= source=/dev/zero");
        assertThat(sh("stat -c %T /dev/b; cat /dev/b"))
                .startsWith("12e")
                .contains("No such device");
    }

    @Test
    void aMissingKernelModuleFailsTheChangeAndTheStart() {
        var refusal = "Failed to load kernel module \"pileus_none\"";
        incus("launch busybox c1 -q");
        refuses(refusal, "config set c1 linux.kernel_modules=pileus_none");
        refuses(refusal, "launch busybox c2 -c linux.kernel_modules=pileus_none");
    }

    @Test
    void aRestrictedProjectRefusesMoreRightsOnEveryWay() {
        var key = "security.syscalls.intercept.mknod";
        var refusal = "interception is forbidden";
        var archive = folder.resolve("wide.tar");
        incus(
                "project create tight -c features.images=false -c restricted=true -c restricted.snapshots=allow");
        incus("profile device add default root disk path=/ pool=default --project tight");
        refuses(refusal, "profile set default " + key + "=true --project tight");
        incus("init --empty wide -q -c " + key + "=true");
        incus("snapshot create wide s");
        incus("export wide " + archive);
        refuses(refusal, "import " + archive + " --project tight");
        refuses(refusal, "copy wide wide --target-project tight");
        refuses(refusal, "move wide wide --target-project tight");
        incus("config unset wide " + key);
        incus("copy wide wide --target-project tight");
        refuses(refusal, "snapshot restore wide s --project tight");
        refuses(refusal, "copy wide/s other --project tight");
    }

    private static String incus(String words) {
        return server.incus(words.split(" ", -1));
    }

    private static void refuses(String text, String words) {
        server.refuses(text, words.split(" ", -1));
    }

    private static String sh(String script) {
        return server.incus("exec", "c1", "--", "sh", "-c", "exec 2>&1; " + script + "; true");
    }

    @Test
    void theOthersAreRefusedOnEveryWay() {
        var key = "raw.seccomp=2";
        var refusal = "Configuration key \"raw.seccomp\" is not supported by this server";
        server.incus("init", "busybox", "plain", "-q");
        server.refuses(refusal, "init", "busybox", "other", "-c", key);
        server.refuses(refusal, "copy", "plain", "other", "-c", key);
        server.refuses(refusal, "config", "set", "plain", key);
        server.refuses(refusal, "profile", "set", "default", key);
        assertThat(server.incus("list", "-f", "csv", "-c", "n")).isEqualTo("plain");
    }
}
