package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/// Copies of a running container on `dir`, asked for through another member than its own.
@RealPileus
@RealContainers
class BusyCopiesIT {

    /// Holds the next reader of a file with a lease, until it has printed the given command's
    /// output.
    private static final String GATE =
            """
            alarm 300; $| = 1; $SIG{IO} = sub { system(@ARGV[1 .. $#ARGV]); exit };
            open($f, "<", $ARGV[0]) && fcntl($f, 1024, 1) or die "lease: $!";
            print "."; sleep 1 while 1
            """;

    @Test
    void freezesTheSourceUnlessInconsistencyIsAllowed(PileusCluster cluster) throws Exception {
        cluster.launch("c1", "m2");

        assertThat(statusDuring(cluster, "copy c1 c2 --target m2")).contains("\"Frozen\"");
        assertThat(statusDuring(cluster, "copy c1 c3 --target m3 --allow-inconsistent"))
                .contains("\"Running\"");
        assertThat(statusDuring(cluster, "copy c1 c3 --refresh")).contains("\"Frozen\"");
        assertThat(statusDuring(cluster, "copy c1 c3 --refresh --allow-inconsistent"))
                .contains("\"Running\"");
    }

    private static String statusDuring(PileusCluster cluster, String copy) throws Exception {
        // A refresh opens only the files that have changed.
        cluster.incus("exec", "c1", "--", "sh", "-c", "echo x >>/gate");
        var home = cluster.member("m2").stateDir();
        var file = home.resolve("storage-pools/default/containers/c1/rootfs/gate");
        var builder =
                new ProcessBuilder(
                                "perl",
                                "-e",
                                GATE,
                                file.toString(),
                                cluster.clientProgram().toString(),
                                "query",
                                "/1.0/instances/c1/state")
                        .redirectErrorStream(true);
        builder.environment().put("INCUS_DIR", home.toString());
        builder.environment().put("INCUS_CONF", cluster.root().resolve("gate-client").toString());
        var gate = builder.start();
        try {
            assertThat(gate.getInputStream().read()).isEqualTo('.');
            cluster.clientAt("m1", (copy + " --stateless").split(" ", -1));
            assertThat(cluster.incus("list", "c1", "-f", "csv", "-c", "s")).isEqualTo("RUNNING");
            return new String(gate.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } finally {
            gate.destroyForcibly();
        }
    }
}
