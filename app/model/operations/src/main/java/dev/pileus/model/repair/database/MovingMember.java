package dev.pileus.model.repair.database;

import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.hosts.CommandShell;
import dev.pileus.model.repair.RaftMembers.Holder;
import dev.pileus.model.text.Phrase;
import java.util.List;

/// A member that takes part in a change of addresses.
///
/// @param before its Raft node before the change
/// @param address its new `host:port`
record MovingMember(Holder before, String address, CommandShell shell) {
    String name() {
        return before.label();
    }

    /// Runs a command on the member and returns its output.
    ///
    /// @throws FailedException with the member's name, if the command fails
    String run(String command, String input) {
        try {
            return RepairSteps.output(shell, command, input);
        } catch (FailedException failure) {
            throw failure(failure.words());
        }
    }

    String run(String command) {
        return run(command, "");
    }

    FailedException failure(Phrase words) {
        return new FailedException(
                new Phrase.Joined(": ", List.of(Phrase.verbatim(name()), words)));
    }
}
