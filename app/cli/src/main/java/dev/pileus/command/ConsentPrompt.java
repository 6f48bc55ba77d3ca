package dev.pileus.command;

import dev.pileus.model.text.Phrase;
import java.util.List;

/// A statement that the user confirms at the terminal or with an option.
record ConsentPrompt(Phrase text, String option, boolean given) {
    /// Returns the confirmation that a production cluster requires; it counts as given if the
    /// cluster is not marked as production.
    static ConsentPrompt production(ConnectedCluster cluster, boolean given) {
        return new ConsentPrompt(
                Phrase.of("plan.production", cluster.name()),
                "--production",
                given || !cluster.connection().mark().isProduction());
    }

    /// Prompts the user for each confirmation that no command-line option has given.
    ///
    /// @throws CommandFailure if one is declined, or there is no terminal to ask at
    static void confirm(Invocation invocation, List<ConsentPrompt> prompts) {
        var open = prompts.stream().filter(one -> !one.given()).toList();
        if (!open.isEmpty() && !invocation.isInteractive()) {
            var lines =
                    open.stream()
                            .map(one -> Phrase.of("command.confirm.option", one.option, one.text));
            throw new CommandFailure(
                    Phrase.of(
                            "command.confirm.noTerminal", new Phrase.Joined("\n", lines.toList())),
                    RunnerCommand.REFUSED);
        }
        if (!open.stream().allMatch(one -> invocation.confirm(one.text()))) {
            throw new CommandFailure(Phrase.of("command.confirm.declined"), RunnerCommand.REFUSED);
        }
    }
}
