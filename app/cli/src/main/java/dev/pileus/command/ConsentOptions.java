package dev.pileus.command;

import dev.pileus.model.change.Consent;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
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

    /// Returns whether [#obtain] waits for the user.
    boolean asks(PlannedChange plan, ConnectedCluster cluster) {
        return !questions(plan, cluster).stream().allMatch(ConsentPrompt::given);
    }

    private List<ConsentPrompt> questions(PlannedChange plan, ConnectedCluster cluster) {
        var all = new ArrayList<ConsentPrompt>();
        // The other cluster may be marked as production too, which --acknowledge must not confirm.
        plan.otherProduction()
                .ifPresent(text -> all.add(new ConsentPrompt(text, "--production", production)));
        plan.statements()
                .forEach(text -> all.add(new ConsentPrompt(text, "--acknowledge", acknowledge)));
        all.add(ConsentPrompt.production(cluster, production));
        all.add(new ConsentPrompt(Phrase.of("command.apply.question"), "--yes", yes));
        return all;
    }
}
