package dev.pileus.command;

import dev.pileus.api.MemberStatus;
import dev.pileus.base.Retry;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.connections.Troubles;
import dev.pileus.model.shutdown.ShutdownRequest;
import dev.pileus.model.shutdown.StartupRequest;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/// `pileus plan shutdown` and `pileus plan startup`.
final class PlanPowerCommand {
    private PlanPowerCommand() {}

    @Command(
            name = "shutdown",
            description = "Plans stopping all instances, and powering all hosts off.")
    static final class Shutdown extends PlanningCommand {
        @Option(
                names = "--force",
                description =
                        "stop an instance by force once its time for a clean shutdown is over")
        boolean force;

        @Override
        PlanRequest request(ConnectedCluster cluster, ClusterImage image) {
            return new ShutdownRequest(force);
        }
    }

    @Command(
            name = "startup",
            description = "Waits for a cluster that was shut down, and plans starting what ran.")
    static final class Startup extends PlanningCommand {
        @Option(
                names = "--wait",
                paramLabel = "SECONDS",
                converter = Seconds.class,
                description =
                        "how long to wait for the quorum, and then for other members and storage (300)")
        int seconds = StartupRequest.USUAL.waitSeconds();

        /// Waits for a cluster that does not answer yet, and leaves the last error to the caller.
        @Override
        void prepare(ConnectOptions connect, Invocation invocation) {
            if (connect.hasToken()) {
                return; // only a cluster that works has issued it, and it is valid once
            }
            try (var cluster = connect.openUnanswered(invocation)) {
                var api = cluster.connection().api();
                if (!isReady(api)) {
                    invocation.warn(Phrase.of("shutdown.waiting", Duration.ofSeconds(seconds)));
                    Retry.every(Duration.ofSeconds(2))
                            .within(Duration.ofSeconds(seconds))
                            .until(() -> isReady(api));
                }
            }
        }

        /// Returns whether the database works, or waiting cannot help.
        private static boolean isReady(ServerApi api) {
            try {
                return api.members().list().stream()
                        .anyMatch(one -> one.isLeader() && one.condition() != MemberStatus.OFFLINE);
            } catch (ClientException failed) {
                return failed.isNotClustered() || !Troubles.mayNeedRepair(Trouble.of(failed));
            }
        }

        @Override
        PlanRequest request(ConnectedCluster cluster, ClusterImage image) {
            return new StartupRequest(seconds);
        }
    }

    static final class Seconds implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String typed) {
            if (!typed.matches("[0-9]{1,5}")) {
                throw new TypeConversionException(
                        "'" + typed + "' is not a number from 0 to 99999");
            }
            return Integer.valueOf(typed);
        }
    }
}
