package dev.pileus.model.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Product;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Runs the default commands with nothing but stand-in programs on `PATH`.
@EnabledOnOs(OS.LINUX)
class HostCommandsTest {
    private final HostCommands incus = HostCommands.usual(Product.INCUS);
    private final HostCommands snap = HostCommands.usual(Product.LXD);

    @TempDir Path programs;

    @BeforeEach
    void installTools() throws IOException {
        install("grep", "exec /bin/grep \"$@\"");
        install("seq", "echo 1 2 3");
        install("sleep", ":");
    }

    @Test
    void waitsForTheLockOfTheListsAndGivesUpInTheEnd() throws Exception {
        install(
                "apt-get",
                """
                [ -e "$PATH/free" ] && exit
                echo 'E: Could not get lock /var/lib/apt/lists/lock. It is held by process 780 (hold)' >&2
                exit 100\
                """);
        assertThat(run(incus.download()).exitCode()).isEqualTo(100);

        install("sleep", ": > \"$PATH/free\"");
        assertThat(run(incus.download()).isDone()).isTrue();
    }

    @Test
    void upgradesTheOtherPackagesOnlyIfTheDaemonStaysAsItIs() throws Exception {
        var upgrade = UpdateCommands.parse(incus.update()).otherPackages();
        var apt = "if [ $1 = -s ]; then echo 'Inst %s'; else echo \"$@\"; fi";
        install("apt-get", apt.replace("%s", "hello [2.10-5]"));
        assertThat(run(upgrade).output()).endsWith("--with-new-pkgs upgrade");

        install("apt-get", apt.replace("%s", "incus-base [6.0.4-2+deb13u12]"));
        var refused = run(upgrade);
        assertThat(refused.isDone()).isFalse();
        assertThat(refused.output()).endsWith("needs an update of all members");
    }

    @Test
    void upgradesOnlyTheDaemonAndWaitsForTheLock() throws Exception {
        install("apt-get", "echo suspend=$NEEDRESTART_SUSPEND \"$@\"");

        assertThat(run(incus.update()).output())
                .contains("suspend=1", "-o DPkg::Lock::Timeout=600")
                .endsWith("install --only-upgrade --no-remove ^incus(-.*)?$");
        assertThat(run(incus.download()).output())
                .contains("Error-Mode=any update", "--download-only install --only-upgrade");
    }

    @Test
    void dumpsTheLocalDatabase() throws Exception {
        install("incus", "echo $INCUS_REMOTE");

        assertThat(run(incus.backup()).output()).isEqualTo("local");
    }

    @Test
    void findsWhatWouldBlockASnapRefresh() throws Exception {
        install("cat", "echo 0::/system.slice/snap.lxd.daemon.service");
        install("snap", "echo '7   Doing   today'");
        assertThat(run(snap.download()).isDone()).isFalse();

        install("snap", "echo '7   Done   today'");
        assertThat(run(snap.download()).isDone()).isTrue();

        install("cat", "echo 0::/user.slice/snap.lxd.lxc-1234.scope");
        assertThat(run(snap.download()).isDone()).isFalse();
    }

    @Test
    void replacesOldDefaultsAndKeepsOtherCommands() {
        var old =
                incus.withBackup("incus admin sql global .dump")
                        .withDownload(
                                "apt-get update && apt-get -y --download-only --with-new-pkgs upgrade")
                        .withUpdate(
                                "DEBIAN_FRONTEND=noninteractive apt-get -y -o Dpkg::Options::=--force-confold --with-new-pkgs upgrade");

        assertThat(SavedCommands.withCurrentDefaults(old, Product.INCUS)).isEqualTo(incus);
        assertThat(SavedCommands.withCurrentDefaults(old.withUpdate("mine"), Product.INCUS))
                .isEqualTo(incus.withUpdate("mine"));
        assertThat(SavedCommands.withCurrentDefaults(snap.withDownload(""), Product.LXD))
                .isEqualTo(snap);
    }

    private void install(String name, String script) throws IOException {
        var file = Files.writeString(programs.resolve(name), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private record Result(int exitCode, String output) {
        boolean isDone() {
            return exitCode == 0;
        }
    }

    private Result run(String command) throws IOException, InterruptedException {
        var builder = new ProcessBuilder("/bin/sh", "-c", command).redirectErrorStream(true);
        builder.environment().put("PATH", programs.toString());
        var process = builder.start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Result(process.waitFor(), output.strip());
    }
}
