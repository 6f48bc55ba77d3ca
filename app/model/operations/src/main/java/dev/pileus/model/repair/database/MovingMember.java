package dev.pileus.model.repair.database;

import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.hosts.CommandShell;
import dev.pileus.model.repair.RaftMembers.Holder;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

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

    /// Runs an action on all members concurrently, since the first daemon to start waits for the
    /// others.
    ///
    /// @throws FailedException with the failures of all members, after all have ended
    static void onEach(List<MovingMember> members, Consumer<MovingMember> work) {
        var failures = new ConcurrentLinkedQueue<Phrase>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            members.forEach(member ->
                    threads.execute(() -> {
                        try {
                            work.accept(member);
                        } catch (RuntimeException failure) {
                            failures.add(FailedException.wordsOf(failure));
                        }
                    }));
        }
        if (!failures.isEmpty()) {
            throw new FailedException(new Phrase.Joined("\n", List.copyOf(failures)));
        }
    }
}
