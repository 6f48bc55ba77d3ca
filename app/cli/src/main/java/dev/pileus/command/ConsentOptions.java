package dev.pileus.command;

import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.internal.transfer.CrossClusterPlan;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/// The options that confirm a plan, as a picocli mixin.
final class ConsentOptions {
    @Option(
            names = {"-y", "--yes"},
            description = "accept the plan with its cautions without being asked")
    boolean yes;

    @Option(
            names = "--acknowledge",
            description = "confirm the plan's statement, such as that data will be lost")
    boolean acknowledge;

    @Option(names = "--production", description = "confirm that a production cluster is meant")
    boolean production;

    /// Asks for what no option has confirmed.
    ///
    /// @throws CommandFailure if the user declines, or there is no terminal
    Consent obtain(PlannedChange plan, ConnectedCluster cluster, Invocation invocation) {
        ConsentPrompt.confirm(invocation, questions(plan, cluster));
        return cluster.connection().mark().isProduction()
                ? Consent.to(plan).onProduction()
                : Consent.to(plan);
    }

    /// Asks likewise for a plan whose second cluster may be marked as production too.
    void confirm(CrossClusterPlan plan, ConnectedCluster source, Invocation invocation) {
        var target =
                plan.production().map(text -> new ConsentPrompt(text, "--production", production));
        ConsentPrompt.confirm(
                invocation,
                Stream.concat(target.stream(), questions(plan.losses().stream(), source).stream())
                        .toList());
    }

    /// Returns whether [#obtain] waits for the user.
    boolean asks(PlannedChange plan, ConnectedCluster cluster) {
        return !questions(plan, cluster).stream().allMatch(ConsentPrompt::given);
    }

    private List<ConsentPrompt> questions(PlannedChange plan, ConnectedCluster cluster) {
        return questions(plan.acknowledgement().stream(), cluster);
    }

    private List<ConsentPrompt> questions(Stream<Phrase> statements, ConnectedCluster cluster) {
        var first = statements.map(text -> new ConsentPrompt(text, "--acknowledge", acknowledge));
        var marked = ConsentPrompt.production(cluster, production);
        var last = new ConsentPrompt(Phrase.of("command.apply.question"), "--yes", yes);
        return Stream.concat(first, Stream.of(marked, last)).toList();
    }
}
