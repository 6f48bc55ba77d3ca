package dev.pileus.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command.CommandFailedException;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The stock client gets the same answers about forwards from our engine as from Incus 7.
@RealIncus
@RealPileus
@RealContainers
class ForwardsLikeIncusIT {
    private static final String COMMANDS =
            """
            network create br0 ipv4.address=10.77.0.1/24 ipv6.address=fd42:77::1/64
            network create lan --type=macvlan parent=eth0
            network forward list lan
            network forward list nope
            network forward create br0 192.0.2.1 target_address=10.77.0.9 user.a=b
            network forward create br0 192.0.2.1
            network forward create br0 0.0.0.0
            network forward create br0 192.0.2.2 colour=red
            network forward create br0 192.0.2.2 target_address=10.78.0.9
            network forward port add br0 192.0.2.1 tcp 80,90-91 10.77.0.5 8080
            network forward port add br0 192.0.2.1 udp 90 10.77.0.5
            network forward port add br0 192.0.2.1 tcp 90 10.77.0.5
            network forward port add br0 192.0.2.1 tcp 1-3 10.77.0.5 1,2
            network forward port add br0 192.0.2.1 tcp 1 10.77.0.9
            network forward port add br0 192.0.2.1 icmp 1 10.77.0.5
            network forward show br0 192.0.2.1
            network forward port remove br0 192.0.2.1 udp 90
            network forward unset br0 192.0.2.1 target_address
            query -X PATCH /1.0/networks/br0/forwards/192.0.2.1 -d {"config":{"user.c":"d"}}
            network forward show br0 192.0.2.1 --target m1
            network forward delete br0 192.0.2.1
            network forward delete br0 192.0.2.1
            network forward create br0 2001:DB8:0::1 target_address=fd42:77:0::05
            query /1.0/networks/br0/forwards
            network forward list br0 -f yaml
            network list br0 -f csv -c nu
            network delete br0
            """;

    @Test
    void answersAsIncusDoes() {
        var options = ClusterOptions.size(1).inNamespaces();
        List<String> theirs;
        try (var incus = IncusCluster.start(options)) {
            theirs = transcript(incus);
        }
        assertThat(theirs).anyMatch(answer -> answer.contains("listen_port: 80,90-91"));
        try (var pileus = PileusCluster.start(options)) {
            assertThat(transcript(pileus)).containsExactlyElementsOf(theirs);
        }
    }

    private static List<String> transcript(RealCluster cluster) {
        return COMMANDS.lines()
                .map(command -> command + " -> " + answer(cluster, command))
                .toList();
    }

    /// Returns the output, or the error without the context that Incus puts before it.
    private static String answer(RealCluster cluster, String command) {
        try {
            return cluster.client(command.split(" ", -1));
        } catch (CommandFailedException e) {
            return e.errors().strip().replaceAll("Failed \\w+ (forward|network): ", "");
        }
    }
}
