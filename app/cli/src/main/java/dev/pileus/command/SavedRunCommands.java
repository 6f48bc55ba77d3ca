package dev.pileus.command;

import dev.pileus.model.rolling.RollingControl;
import dev.pileus.model.rolling.report.RunWords;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.RunMarker;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The `pileus maintain` subcommands for a maintenance run that was started earlier: `status`,
/// `resume`, `stop` and `release`.
final class SavedRunCommands {
    /// The exit status of `pileus maintain status` while a console is executing a maintenance run.
    static final int UNDER_WAY = 6;

    private SavedRunCommands() {}

    /// Returns the saved, unfinished maintenance run; fails if there is none or another console is
    /// executing it.
    private static RunState interrupted(RollingControl runner) {
        var run =
                runner.load()
                        .filter(one -> !one.hasEnded())
                        .orElseThrow(() ->
                                new CommandFailure(
                                        Phrase.of("rolling.cli.noRun"), RunnerCommand.REFUSED));
        if (run.status() == RunState.Status.ELSEWHERE) {
            throw new CommandFailure(
                    new Phrase.Joined(
                            " ",
                            List.of(
                                    Phrase.of("rolling.elsewhere"),
                                    Phrase.of("rolling.elsewhere.detail"))),
                    RunnerCommand.REFUSED);
        }
        return run;
    }

    @Command(
            name = "status",
            description = {
                "Prints the newest run of this computer, and the run of another if it holds the cluster.",
                "Exits with 6 while a run is under way, and otherwise as the run did."
            })
    static final class Status extends RunnerCommand {
        @Override
        int run(RollingControl runner, ConnectedCluster cluster, Invocation invocation) {
            var text = new RunText(invocation);
            var run = runner.load();
            var hold = run.filter(one -> !one.hasEnded()).flatMap(_ -> runner.savedHold());
            run.ifPresent(text::printState);
            hold.ifPresent(text::printHold);
            if (run.filter(one -> !one.hasEnded()).isPresent()) {
                boolean driven = run.get().status() == RunState.Status.ELSEWHERE;
                if (!driven) {
                    text.printHowToResume(hold);
                }
                return driven && hold.isEmpty() ? UNDER_WAY : PAUSED;
            }
            var marker = runner.marker();
            if (marker.isPresent()) {
                text.print(List.of(marker.get().remark()));
                return UNDER_WAY;
            }
            if (run.isEmpty()) {
                invocation.println(Phrase.of("rolling.cli.noRun"));
            }
            return run.map(RunFollower::status).orElse(0);
        }
    }

    @Command(
            name = "resume",
            description = "Goes on with the saved run, and repeats nothing that is done.")
    static final class Resume extends RunnerCommand {
        @Option(
                names = "--answer",
                paramLabel = "approve|confirm|retry|skip",
                description = "the answer to the pause that status prints, and to no other")
        private Hold.@Nullable Choice answer;

        @Option(names = "--wait", description = RunFollower.WAIT_HELP)
        boolean wait;

        @Mixin private final HostOptions hosts = new HostOptions();

        @Option(
                names = "--command",
                paramLabel = "COMMAND",
                order = 117,
                description = "replaces the command of maintain run")
        private @Nullable String command;

        @Override
        int run(RollingControl runner, ConnectedCluster cluster, Invocation invocation)
                throws InterruptedException {
            requireWritable(cluster);
            var run = interrupted(runner);
            var hold = runner.savedHold();
            var given = answer(hold);
            var request = run.request();
            var access = hosts.access(request.access());
            var changed = hosts.commands(request.commands());
            var commands = command == null ? changed : changed.withCommand(command);
            boolean amends =
                    !access.equals(request.access()) || !commands.equals(request.commands());
            // Accepts new host settings only while the run waits for an answer; otherwise it would
            // continue with the old commands before they are replaced.
            if (amends && hold.filter(one -> !one.isWatching()).isEmpty()) {
                throw new CommandFailure(Phrase.of("rolling.cli.notPaused"), REFUSED);
            }
            new RunText(invocation).printMembers(run);
            return new RunFollower(runner, invocation, wait)
                    .follow(
                            () -> {
                                runner.attach();
                                if (amends) {
                                    runner.amend(access, commands);
                                }
                            },
                            given);
        }

        /// Returns the answer to the pause of a saved rolling run: that of `--answer`, which the
        /// pause must offer, or else `RESUME`; empty if it does not offer that either.
        private Optional<RunFollower.Answer> answer(Optional<Hold> hold) {
            var choice = answer == null ? Hold.Choice.RESUME : answer;
            var offered = hold.filter(one -> one.choices().contains(choice));
            if (answer != null && offered.isEmpty()) {
                throw new CommandFailure(
                        Phrase.of("rolling.cli.notOffered", RunWords.word(choice)), REFUSED);
            }
            return offered.map(one -> new RunFollower.Answer(one, choice));
        }
    }

    @Command(name = "stop", description = "Ends the saved run for good. Nothing is undone.")
    static final class Stop extends RunnerCommand {
        @Option(
                names = {"-y", "--yes"},
                description = "do not ask")
        boolean yes;

        @Override
        int run(RollingControl runner, ConnectedCluster cluster, Invocation invocation) {
            requireWritable(cluster);
            var run = interrupted(runner);
            var text = new RunText(invocation);
            if (!yes) {
                invocation.println(Phrase.of("rolling.stop.explanation"));
                text.print(run.leftBehind());
            }
            ConsentPrompt.confirm(
                    invocation,
                    List.of(new ConsentPrompt(Phrase.of("rolling.stop.title"), "--yes", yes)));
            runner.stop();
            runner.state().ifPresent(text::printState);
            return 0;
        }
    }

    @Command(
            name = "release",
            description = "Frees the cluster from the run of a console that is gone.")
    static final class Release extends RunnerCommand {
        @Option(
                names = {"-y", "--yes"},
                description = "do not ask")
        boolean yes;

        @Option(names = "--production", description = "confirm that a production cluster is meant")
        boolean production;

        @Override
        int run(RollingControl runner, ConnectedCluster cluster, Invocation invocation) {
            requireWritable(cluster);
            var own = runner.load().filter(run -> !run.hasEnded()).map(RunState::id);
            var marker = runner.marker();
            if (marker.isEmpty()) {
                invocation.println(Phrase.of("rolling.cli.notHeld"));
                return 0;
            }
            if (own.equals(marker.map(RunMarker::run))) {
                throw new CommandFailure(Phrase.of("rolling.cli.unfinished"), REFUSED);
            }
            invocation.println(Phrase.of("rolling.release.explanation", marker.get().holder()));
            ConsentPrompt.confirm(
                    invocation,
                    List.of(
                            ConsentPrompt.production(cluster, production),
                            new ConsentPrompt(Phrase.of("rolling.release.title"), "--yes", yes)));
            runner.release(marker.get(), cluster.connection().mark().isProduction());
            invocation.println(Phrase.of("rolling.cli.released"));
            return 0;
        }
    }
}
