package dev.pileus.model.repair.database;

import dev.pileus.api.MemberStatus;
import dev.pileus.base.Retry;
import dev.pileus.client.ClientException;
import dev.pileus.client.Endpoint;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.change.Task;
import dev.pileus.model.hosts.AdminCommands;
import dev.pileus.model.hosts.CommandShell;
import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The steps and cautions that the repair plans share.
final class RepairSteps {
    private RepairSteps() {}

    /// Creates a step whose action is the message `repair.step.ACTION`.
    static Step step(String subject, String action, String command, Task task) {
        return new Step(
                subject, Phrase.of("repair.step." + action), Phrase.verbatim(""), command, task);
    }

    /// Creates a step that runs a command on an inspected member.
    static Step on(Inspection member, String action, String command) {
        return step(member.member(), action, command, new Command(member.shell(), command));
    }

    /// Returns a warning that stopping these members' daemons stops their instances; none if the
    /// product keeps them running.
    static List<Remark> instancesStop(AdminCommands commands, Phrase members) {
        return commands.stopsInstances()
                ? List.of(
                        new Remark(
                                Tone.CAUTION,
                                Phrase.of("repair.instancesStop", members),
                                Phrase.of("repair.instancesStop.detail")))
                : List.of();
    }

    /// Returns a warning if the inspected member's name was given by the user and not confirmed by
    /// its database.
    static List<Remark> unverified(Inspection member) {
        return member.isVerified()
                ? List.of()
                : List.of(
                        new Remark(
                                Tone.CAUTION,
                                Phrase.of("repair.unverified", member.member()),
                                Phrase.of(
                                        "repair.unverified.detail",
                                        member.commands().stateDirectory())));
    }

    /// Runs a command and returns its output.
    ///
    /// @throws FailedException if the command cannot be run, or fails
    static String output(CommandShell shell, String command, String input) {
        try {
            return switch (shell.run(command, input)) {
                case HostReply.Succeeded(var output) -> output;
                case HostReply.Exited(_, var output) ->
                        throw new FailedException(Phrase.verbatim(output));
                case HostReply.NotConnected(var host, var output) ->
                        throw new FailedException(Phrase.of("repair.noConnection", host, output));
                case HostReply.Failure failure -> throw new FailedException(failure.reason());
            };
        } catch (IOException impossible) {
            throw new FailedException(Phrase.verbatim(String.valueOf(impossible.getMessage())));
        } catch (InterruptedException givenUp) {
            Thread.currentThread().interrupt();
            throw new FailedException(Phrase.of("plan.result.interrupted"));
        }
    }

    private record Command(CommandShell shell, String command) implements Task {
        @Override
        public void run(StepContext context) {
            output(shell, command, "");
        }
    }

    /// Waits until the cluster can be read again and has an online leader. If the connection
    /// reaches no daemon, it suffices that `waitready` succeeds on the repaired member.
    ///
    /// @param addresses new addresses of members, which the client does not know yet
    /// @param member the member on which the repair ran, if it was a single one
    record Verify(List<String> addresses, Optional<Inspection> member) implements Task {
        private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
        private static final int ATTEMPTS = 60;

        @Override
        public void run(StepContext context) {
            var server = context.server();
            if (!addresses.isEmpty()) {
                server.members().expectAt(addresses.stream().map(Endpoint::parse).toList());
            }
            if (!Retry.every(POLL_INTERVAL)
                    .times(ATTEMPTS)
                    .poll(() -> works(server), works -> works || context.isStopped())) {
                throw new FailedException(Phrase.of("repair.notYet"));
            }
        }

        private boolean works(ServerApi server) {
            try {
                return server.members().list().stream()
                        .anyMatch(one -> one.isLeader() && one.condition() == MemberStatus.ONLINE);
            } catch (ClientException notYet) {
                return notYet.isUnreachable()
                        && member.filter(one -> succeeds(one, one.commands().ready())).isPresent();
            }
        }
    }

    /// Runs a command on a member and returns whether it has succeeded.
    static boolean succeeds(Inspection member, String command) {
        try {
            output(member.shell(), command, "");
            return true;
        } catch (FailedException failed) {
            return false;
        }
    }

    /// Returns whether none of the connection's addresses leads to a daemon.
    static boolean isUnreachable(ServerApi server) {
        try {
            server.members().list();
            return false;
        } catch (ClientException failed) {
            return failed.isUnreachable();
        }
    }
}
