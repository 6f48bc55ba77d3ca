package dev.pileus.command;

import dev.pileus.model.rolling.RollingControl;
import dev.pileus.model.rolling.RollingRunner;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.RefusedException;
import dev.pileus.model.text.Remark;
import java.util.List;
import picocli.CommandLine.Mixin;

/// The base class of the `pileus maintain` subcommands: opens the cluster and its rolling
/// maintenance runner, and turns the runner's refusals into an exit status.
abstract class RunnerCommand extends ConsoleCommand {
    /// The exit status when a maintenance run has not ended, and can be resumed.
    static final int PAUSED = 3;

    /// The exit status when a safety check refuses the command or the user does not confirm it.
    static final int REFUSED = 4;

    /// The exit status when a maintenance run has ended without completing every step.
    static final int INCOMPLETE = 5;

    @Mixin private final ConnectOptions connect = new ConnectOptions();

    abstract int run(RollingControl runner, ConnectedCluster cluster, Invocation invocation)
            throws InterruptedException;

    @Override
    protected final int run(Invocation invocation) throws InterruptedException {
        try (var cluster = connect.open(invocation);
                var runner =
                        RollingRunner.of(
                                cluster.connection(), invocation.directory(), invocation.clock())) {
            return run(runner, cluster, invocation);
        } catch (RefusedException refused) {
            throw refusal(refused.remarks());
        }
    }

    static CommandFailure refusal(List<Remark> reasons) {
        return new CommandFailure(
                new Phrase.Joined("\n", reasons.stream().map(Remark::sentences).toList()), REFUSED);
    }

    static void requireWritable(ConnectedCluster cluster) {
        if (cluster.connection().mark().readOnly()) {
            throw new CommandFailure(Phrase.of("plan.readOnly"), REFUSED);
        }
    }
}
