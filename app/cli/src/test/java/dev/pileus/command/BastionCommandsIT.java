package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.SshBastion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The commands on a cluster that only a real sshd reaches.
@RealIncus
class BastionCommandsIT {
    private static final String SSH = "ssh://" + SshBastion.HOST;

    @TempDir private Path home;
    private String target = "";

    @Test
    @Timeout(600)
    void savesTheRouteAndTakesItToTheHosts() throws Exception {
        try (var cluster = IncusCluster.start(ClusterOptions.size(3).inNamespaces());
                var bastion = new SshBastion(cluster)) {
            target = SSH + cluster.socket("m1");
            assertThat(run(0, "maintain", "versions")).contains("All members serve");
            assertThat(run(2, "maintain", "versions", "--via=direct"))
                    .contains("does not apply to a socket");

            target = "https://" + cluster.member("m1").hostAndPort();
            assertThat(run(3, "check", "--via=gate")).contains("ssh://USER@HOST");
            run(0, "maintain", "versions", "--via", SSH, "--token", cluster.issueTrustToken("cli"));
            runOnHosts(cluster);

            bastion.stop();
            assertThat(run(3, "check")).contains("ssh tunnel", "Connection refused", "is unknown");
            bastion.restart();
            cluster.members().forEach(member -> cluster.killDaemon(member.name()));
            assertThat(run(3, "check")).contains("works, but nothing listens");
        }
    }

    /// The bastion also plays the members' hosts, so a login through it comes from its own address.
    private void runOnHosts(RealCluster cluster) throws IOException {
        assertThat(
                        run(
                                0,
                                "maintain",
                                "hosts",
                                "--ssh=-p 22 " + SshBastion.HOST,
                                "--state-dir=" + cluster.root() + "/{member}"))
                .contains("Jump host");
        var logins = cluster.root().resolve("logins");

        run(
                0,
                "maintain",
                "run",
                "--all",
                "--in-place",
                "--yes",
                "--settle=0",
                "--backup-command=",
                "--command=echo $SSH_CONNECTION >> " + logins);

        assertThat(Files.readAllLines(logins))
                .hasSize(3)
                .allMatch(line -> line.matches("(\\S+) \\d+ \\1 22"));
    }

    private String run(int status, String... arguments) {
        var result =
                InProcessCommand.in(home)
                        .run(
                                Stream.concat(Stream.of(arguments), Stream.of("--connect", target))
                                        .toArray(String[]::new));
        assertThat(result.status()).as("%s", result).isEqualTo(status);
        return result.out() + result.err();
    }
}
