package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.base.ShellWords;
import dev.pileus.testkit.BareHost;
import dev.pileus.testkit.BareHosts;
import dev.pileus.testkit.RealHosts;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A real systemd runs the written units, after exactly the commands that were printed.
@RealHosts
class BackupScheduleIT {
    private static final String ODD = "/srv/R&D's 100%h $HOME 東京";

    @Test
    void systemdRunsTheJob() {
        try (var hosts = BareHosts.start(1)) {
            hosts.startIncus();
            var host = hosts.host("srv-a");
            host.write(
                    "/root/launcher",
                    "#!/bin/sh\nexec %s/bin/java -XX:TieredStopAtLevel=1 \"-Dpileus.door=$0\" -cp %s %s \"$@\"\n"
                            .formatted(
                                    System.getProperty("java.home"),
                                    ShellWords.quoted(System.getProperty("java.class.path")),
                                    CommandMain.class.getName()));
            shell(host, "install /root/launcher pileus; mkdir nas");
            host.incus("storage", "create", "p", "dir").output();
            host.incus("storage", "volume", "create", "p", "data").output();
            var pileus = "\"$PWD/pileus\" %s --connect unix:/var/lib/incus/unix.socket";

            var commands =
                    commands(
                            shell(
                                    host,
                                    pileus.formatted(
                                            "backup schedule --to nas --on sunday --at 3:05 --keep-last 1")));
            commands.forEach(command -> shell(host, command));
            shell(host, commands.getLast());

            assertThat(
                            shell(
                                    host,
                                    "systemd-analyze verify /etc/systemd/system/pileus-backup-* 2>&1"))
                    .doesNotContain("pileus-backup");
            assertThat(shell(host, "systemctl list-timers 'pileus-backup-*'"))
                    .containsPattern("Sun \\S+ 03:05:00");
            assertThat(shell(host, "find nas -name '*.tar.gz'")).hasLineCount(1).contains("data");
            assertThat(
                            shell(
                                    host,
                                    "mv nas away; mkdir nas; "
                                            + commands.getLast()
                                            + " || "
                                            + pileus.formatted("check")
                                            + " || true"))
                    .contains("Mount its disk", "when a scheduled run succeeds");

            commands(shell(host, pileus.formatted("backup schedule --remove")))
                    .forEach(command -> shell(host, command));
            assertThat(shell(host, "find /etc/systemd/system -name 'pileus-backup-*'")).isBlank();
        }
    }

    private static List<String> commands(String output) {
        return output.lines().filter(line -> line.matches(" {2}\\w.*")).toList();
    }

    private static String shell(BareHost host, String script) {
        return host.run(
                "sh",
                "-c",
                ShellWords.sshArgument(
                        "set -e +f; unset IFS; mkdir -p %1$s; cd %1$s; export LC_ALL=C.UTF-8 XDG_CONFIG_HOME=\"$PWD/config\"; %2$s"
                                .formatted(ShellWords.quoted(ODD), script)));
    }
}
