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
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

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
        return onAll(List.of(member), action, _ -> command);
    }

    /// Creates a step that runs a command on inspected members, all at once.
    static Step onAll(
            List<Inspection> members, String action, Function<AdminCommands, String> command) {
        var calls =
                members.stream()
                        .map(member -> new Call(member, command.apply(member.commands())))
                        .toList();
        var shown =
                calls.stream()
                        .map(call ->
                                (calls.size() == 1 ? "" : "# " + call.member().member() + "\n")
                                        + call.command())
                        .collect(Collectors.joining("\n"));
        return step(names(members), action, shown, new Command(calls));
    }

    static String names(List<Inspection> members) {
        return members.stream().map(Inspection::member).sorted().collect(Collectors.joining(", "));
    }

    /// Runs an action on all members concurrently, since the first daemon to start waits for the
    /// others.
    ///
    /// @throws FailedException with the failures of all members, after all have ended
    static <M> void onEach(List<M> members, Consumer<M> work) {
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

    /// Does work on a member, and puts the member's name before the message of its failure.
    static void naming(String member, Runnable work) {
        try {
            work.run();
        } catch (FailedException failure) {
            throw new FailedException(
                    new Phrase.Joined(": ", List.of(Phrase.verbatim(member), failure.words())));
        }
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

    /// Returns what to do with the lost members, which could otherwise elect a second leader.
    ///
    /// @param lost empty if their names are not known
    static Remark aftermath(List<String> lost) {
        return new Remark(
                Tone.CAUTION,
                lost.isEmpty()
                        ? Phrase.of("repair.lost.any")
                        : Phrase.of("repair.lost", String.join(", ", lost)),
                Phrase.of("repair.lost.detail"));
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
                case HostReply.Exited(_, var output) when !output.isEmpty() ->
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

    private record Call(Inspection member, String command) {

        void run() {
            output(member.shell(), command, "");
        }
    }

    private record Command(List<Call> calls) implements Task {

        @Override
        public void run(StepContext context) {
            if (calls.size() == 1) {
                calls.getFirst().run();
            } else {
                onEach(calls, call -> naming(call.member().member(), call::run));
            }
        }
    }

    /// Waits until the cluster can be read again and has an online leader. If the connection
    /// reaches no daemon, it suffices that `waitready` succeeds on the repaired member.
    ///
    /// @param addresses new addresses of members, which the client does not know yet
    /// @param member the member on which the repair ran, if it was a single one
    /// @param returning further members, which must be ready and not listed as offline
    record Verify(List<String> addresses, Optional<Inspection> member, List<Inspection> returning)
            implements Task {
        private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
        private static final int ATTEMPTS = 60;
        private static final Duration RETURN_TIMEOUT = Duration.ofMinutes(3);

        Verify(List<String> addresses, Optional<Inspection> member) {
            this(addresses, member, List.of());
        }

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
            var absent =
                    Retry.every(POLL_INTERVAL)
                            .within(RETURN_TIMEOUT)
                            .poll(
                                    () -> absent(server),
                                    left -> left.isEmpty() || context.isStopped());
            if (!absent.isEmpty()) {
                throw new FailedException(Phrase.of("repair.notBack", names(absent)));
            }
        }

        private List<Inspection> absent(ServerApi server) {
            return returning.stream()
                    .filter(other ->
                            isListedOffline(other, server)
                                    || !succeeds(other, other.commands().ready()))
                    .toList();
        }

        private static boolean isListedOffline(Inspection other, ServerApi server) {
            try {
                return server.members().list().stream()
                        .anyMatch(listed ->
                                listed.serverName().equals(other.member())
                                        && listed.condition() == MemberStatus.OFFLINE);
            } catch (ClientException unread) {
                return !unread.isUnreachable();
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
