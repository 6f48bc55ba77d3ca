package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.runtime.FileModes;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.StockClients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Intercepted calls do the one allowed thing, with the caller's own view and rights.
@StockClients
@RealContainers
class InterceptionIT {
    private static final String OPAQUE = "trusted.overlay.opaque";

    @TempDir static Path folder;
    private static LoneServer server;

    @BeforeAll
    static void launch() throws IOException {
        server = LoneServer.start(folder);
        server.incus(
                "init",
                "busybox",
                "c1",
                "-q",
                "-c",
                "security.nesting=true",
                "-c",
                "security.syscalls.intercept.mknod=true",
                "-c",
                "security.syscalls.intercept.setxattr=true");
        var source = folder.resolve("syscall.c");
        try (var text =
                Objects.requireNonNull(InterceptionIT.class.getResourceAsStream("syscall.c"))) {
            Files.copy(text, source);
        }
        Command.of("gcc", "-static", "-o", server.rootfs("c1") + "/bin/syscall", source.toString())
                .output();
        var shared = folder.resolve("shared");
        Files.createDirectories(shared.resolve("closed/open"));
        FileModes.set(shared.resolve("closed/open"), "rwxrwxrwx");
        FileModes.set(shared.resolve("closed"), "rwxrwx---");
        server.incus(
                "config",
                "device",
                "add",
                "c1",
                "shared",
                "disk",
                "source=" + shared,
                "path=/shared");
        server.incus("start", "c1");
    }

    @AfterAll
    static void stop() {
        server.incus("delete", "c1", "--force");
        server.close();
    }

    @Test
    void createsWorkingNodesWithTheCallersOwnerAndUmask() {
        assertThat(
                        sh(
                                "cd /tmp; umask 027; mknod zero c 1 5; stat -c '%u %g %a' zero; head -c 3 zero | wc -c; rm zero"))
                .containsExactly("0 0 640", "3");
        assertThat(
                        sh(
                                "syscall mknodat /tmp ../root/a; syscall mknodat /tmp /root/a; syscall mknodat /none a; syscall mknodat / none/a"))
                .containsExactly("OK", "EEXIST", "EBADF", "ENOENT");
        assertThat(
                        sh(
                                "n=$(printf 'x\\377'); mknod $n c 1 3 && rm $n && mknod whiteout c 0 0 && echo done"))
                .containsExactly("done");
    }

    @Test
    void createsNoOtherDevices() {
        assertThat(sh("mknod /tmp/c c 60 3; mknod /tmp/b b 1 3"))
                .hasSize(2)
                .allMatch(line -> line.endsWith("Operation not permitted"));
    }

    @Test
    void opensNoOtherNodeOfTheRootDisk() {
        Command.of("mknod", server.rootfs("c1") + "/unassigned", "c", "60", "3").output();
        assertThat(sh("cat /unassigned"))
                .singleElement()
                .asString()
                .endsWith("Operation not permitted");
    }

    @Test
    void failsWhereTheNodeWouldNotWork() {
        assertThat(sh("syscall mknodat /dev other")).containsExactly("EPERM");
    }

    @Test
    void resolvesPathsInTheCallersRoot() {
        sh("mkdir -p /jail/in; cp /bin/syscall /jail; ln -s /in /jail/link; ln -s loop /jail/loop");
        assertThat(
                        sh(
                                "for p in ../../in/a link/b loop/c; do chroot /jail /syscall mknodat . $p; done; ls /jail/in"))
                .containsExactly("OK", "OK", "ELOOP", "a", "b");
    }

    @Test
    void respectsTheCallersMounts() {
        assertThat(
                        sh(
                                "mkdir /ro; unshare -m sh -c 'mount --bind /ro /ro; mount -o remount,bind,ro /ro; syscall mknodat / ro/a; syscall setxattr /ro %s y'"
                                        .formatted(OPAQUE)))
                .containsExactly("EROFS", "EROFS");
    }

    @Test
    void needsTheCapabilityInTheContainersNamespace() {
        assertThat(
                        sh(
                                "for as in 'env CAPS=6' 'unshare -r'; do $as syscall mknodat /tmp n; $as syscall setxattr /tmp %s y; done"
                                        .formatted(OPAQUE)))
                .containsExactly("EPERM", "EPERM", "EPERM", "EPERM");
    }

    @Test
    void overridesPermissionsOnlyWhereTheCallerCan() {
        sh("mkdir /theirs; chown 7:7 /theirs");
        assertThat(
                        sh(
                                "export CAPS=8200000; syscall mknodat /theirs a; syscall setxattr /theirs %s y; unset CAPS; syscall mknodat /theirs a"
                                        .formatted(OPAQUE)))
                .containsExactly("EACCES", "EACCES", "OK");
        assertThat(
                        sh(
                                "syscall mknodat /shared a; syscall mknodat /shared closed/open/a; syscall setxattr /shared %s y"
                                        .formatted(OPAQUE)))
                .containsExactly("EACCES", "EACCES", "EPERM");
    }

    @Test
    void setsOnlyTheOpaqueAttribute() {
        for (var call : List.of("setxattr", "lsetxattr", "fsetxattr")) {
            assertThat(
                            sh(
                                    "mkdir /%1$s; for a in '%2$s y' '%2$s x' 'trusted.other y' 'user.own y'; do syscall %1$s /%1$s $a; done"
                                            .formatted(call, OPAQUE)))
                    .containsExactly("OK", "EPERM", "EPERM", "OK");
            assertThat(
                            Command.of(
                                            "getfattr",
                                            "--only-values",
                                            "-n",
                                            OPAQUE,
                                            server.rootfs("c1") + "/" + call)
                                    .output())
                    .isEqualTo("y");
        }
    }

    @Test
    void survivesARestartOfTheDaemon() {
        server.member.restart();
        assertThat(sh("syscall mknodat /tmp later")).containsExactly("OK");
    }

    /// Repeats an attachment that has lost the race in `lxc-attach` (see `docs/host-access.md`).
    /// The tool then exits with 1 and the first intercepted call fails, so the script has not run.
    private static List<String> sh(String script) {
        var guard = "exec 2>&1; [ $(syscall mknodat /none a) != ENOSYS ] || exit 2; ";
        var command =
                server.home().incus("exec", "c1", "--", "sh", "-c", guard + script + "; true");
        var result = command.run();
        for (int left = 3; left > 0 && result.equals(new Command.Result(1, "", "")); left--) {
            result = command.run();
        }
        assertThat(result.exitCode()).as("%s", result).isZero();
        return result.output().lines().toList();
    }
}
