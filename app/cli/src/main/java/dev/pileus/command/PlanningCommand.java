package dev.pileus.command;

import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import picocli.CommandLine.Mixin;

/// The base of the subcommands of `pileus plan`: reads the cluster, prints the plan and saves it.
abstract class PlanningCommand extends ConsoleCommand {
    @Mixin private final ConnectOptions connect = new ConnectOptions();

    @Mixin private final PlanOutput output = new PlanOutput();

    /// Returns the change request that the command-line arguments describe.
    ///
    /// @throws CommandFailure if they name a member or instance that does not exist
    abstract PlanRequest request(ConnectedCluster cluster, ClusterImage image);

    /// Runs before the cluster is opened, as to check the arguments; does nothing by default.
    void prepare(ConnectOptions options, Invocation invocation) {}

    @Override
    protected final int run(Invocation invocation) throws InterruptedException {
        prepare(connect, invocation);
        try (var cluster = connect.openToRead(invocation)) {
            var read = ClusterReading.fresh(cluster, invocation);
            var request = request(cluster, read);
            var image = ClusterReading.withHosts(cluster, invocation, request, read);
            var facts = Planner.read(request, cluster.sources(invocation), image);
            return output.save(request, facts, cluster, invocation);
        }
    }
}
