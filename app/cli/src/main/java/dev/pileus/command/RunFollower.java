package dev.pileus.command;

import dev.pileus.model.rolling.RollingControl;
import dev.pileus.model.rolling.report.RunChanges;
import dev.pileus.model.rolling.report.RunSummary;
import dev.pileus.model.rolling.report.RunWords;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.text.Phrase;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/// Prints the progress of a rolling maintenance run as plain lines until it ends, and prompts the
/// user at each pause. Without a terminal, a pause ends the command and leaves the run saved,
/// unless `--wait` applies to it.
final class RunFollower {
    static final String WAIT_HELP =
            "without a terminal, keep waiting for a member that is overdue or for a step by hand";

    private static final String STOP = "stop";
    private static final String QUIT = "quit";

    private final RollingControl runner;
    private final Invocation invocation;
    private final RunText text;
    private final boolean waits;
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();

    /// The pause that was printed last; empty once the run continues.
    private Optional<Hold> shown = Optional.empty();

    private Optional<Answer> prepared = Optional.empty();
    private boolean reading;
    private volatile boolean exiting;

    /// An answer to a pause that was given in advance on the command line; it applies once, and
    /// only to that pause.
    record Answer(Hold hold, Hold.Choice choice) {}

    private sealed interface Event {}

    private record Changed(RunState run) implements Event {}

    /// A line that the user typed in answer to a pause.
    ///
    /// @param asked the pause that was shown when the prompt began
    /// @param line empty at the end of the input
    private record Typed(Hold asked, Optional<String> line) implements Event {}

    /// Creates a follower that prints the progress of the runner's maintenance run.
    ///
    /// @param waits whether, without a terminal, to wait through pauses that can end without an
    ///   answer
    RunFollower(RollingControl runner, Invocation invocation, boolean waits) {
        this.runner = runner;
        this.invocation = invocation;
        this.text = new RunText(invocation);
        this.waits = waits;
    }

    /// Returns the exit status for a maintenance run that has ended.
    static int status(RunState run) {
        return new RunSummary(run).isComplete() ? 0 : RunnerCommand.INCOMPLETE;
    }

    /// Prints the progress of a maintenance run, and returns the exit status. If a signal ends the
    /// process, the run stays saved.
    ///
    /// @param begin starts or resumes the run
    int follow(Runnable begin, Optional<Answer> answer) throws InterruptedException {
        prepared = answer;
        var before = runner.state().filter(run -> !run.hasEnded());
        var hook = new Thread(this::exit, "save the run");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            begin.run();
            var changes = new RunChanges(before.or(runner::state).orElseThrow());
            try (var _ = runner.subscribe(run -> events.add(new Changed(run)))) {
                var status = OptionalInt.empty();
                while (status.isEmpty()) {
                    status =
                            switch (events.take()) {
                                case Changed(var run) -> see(run, changes);
                                case Typed(var asked, var line) -> read(asked, line);
                            };
                }
                return status.getAsInt();
            }
        } finally {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException shuttingDown) {
                // The JVM is shutting down, so the shutdown hook is running and cannot be removed.
            }
        }
    }

    private void exit() {
        exiting = true;
        runner.close();
        if (runner.state().filter(run -> !run.hasEnded()).isPresent()) {
            invocation.println("");
            text.printHowToResume(Optional.empty());
        }
    }

    private OptionalInt see(RunState run, RunChanges changes) {
        if (exiting) {
            return OptionalInt.empty();
        }
        var now = invocation.clock().instant();
        var time = invocation.messages().moments().secondOf(now);
        changes.next(run, now)
                .forEach(line -> invocation.println(time + " " + invocation.messages().text(line)));
        if (run.hasEnded()) {
            text.printRemarks(run);
            return OptionalInt.of(status(run));
        }
        if (run.status() == RunState.Status.INTERRUPTED) {
            text.printRemarks(run);
            text.printHowToResume(Optional.empty());
            return OptionalInt.of(CommandFailure.FAILED);
        }
        var earlier = shown;
        shown = run.hold();
        return shown.filter(hold -> earlier.filter(hold::asksTheSame).isEmpty())
                .map(this::paused)
                .orElseGet(OptionalInt::empty);
    }

    private OptionalInt paused(Hold hold) {
        var answer = prepared.filter(given -> given.hold().asksTheSame(hold));
        prepared = Optional.empty();
        if (answer.isPresent()) {
            invocation.println(
                    Phrase.of(
                            "rolling.cli.answered",
                            hold.reason().headline(),
                            RunWords.choice(hold, answer.get().choice())));
            runner.choose(hold, answer.get().choice());
            return OptionalInt.empty();
        }
        text.printHold(hold);
        if (invocation.isInteractive()) {
            ask(hold);
            return OptionalInt.empty();
        }
        return waits && hold.isWatching() ? OptionalInt.empty() : leave();
    }

    private OptionalInt leave() {
        runner.close();
        text.printHowToResume(shown);
        return OptionalInt.of(RunnerCommand.PAUSED);
    }

    /// Prints the choices of a pause and reads the answer on another thread, since the run may
    /// continue without an answer.
    private void ask(Hold hold) {
        var messages = invocation.messages();
        var rows = new ArrayList<List<String>>();
        hold.choices()
                .forEach(choice ->
                        rows.add(
                                List.of(
                                        "  " + RunWords.word(choice),
                                        messages.text(RunWords.choice(hold, choice)))));
        rows.add(List.of("  " + QUIT, messages.text("rolling.cli.quit")));
        rows.add(List.of("  " + STOP, messages.text("rolling.stop.do")));
        text.table(rows);
        if (!reading) {
            reading = true;
            Thread.ofPlatform().daemon().name("keyboard").start(() -> readLine(hold));
        }
    }

    private void readLine(Hold hold) {
        Optional<String> line = Optional.empty();
        try {
            line = invocation.ask(Phrase.of("rolling.cli.answer"));
        } finally {
            events.add(new Typed(hold, line));
        }
    }

    private OptionalInt read(Hold asked, Optional<String> line) {
        reading = false;
        if (shown.isEmpty()) {
            return OptionalInt.empty();
        }
        var hold = shown.get();
        // Normalizes the full-width letters that a Japanese input method types.
        var word =
                line.map(typed ->
                                Normalizer.normalize(typed, Normalizer.Form.NFKC)
                                        .toLowerCase(Locale.ROOT))
                        .orElse(QUIT);
        var choice =
                hold.choices().stream().filter(one -> RunWords.word(one).equals(word)).findFirst();
        if (word.equals(QUIT)) {
            return leave();
        } else if (!hold.asksTheSame(asked)) {
            invocation.println(Phrase.of("rolling.outdated"));
            text.printHold(hold);
            ask(hold);
        } else if (word.equals(STOP)) {
            return stop(hold);
        } else if (choice.isEmpty()) {
            ask(hold);
        } else if (!runner.choose(hold, choice.get())) {
            invocation.println(Phrase.of("rolling.outdated"));
        }
        return OptionalInt.empty();
    }

    private OptionalInt stop(Hold hold) {
        invocation.println(Phrase.of("rolling.stop.explanation"));
        runner.state().map(RunState::leftBehind).ifPresent(text::print);
        if (!invocation.confirm(Phrase.of("rolling.stop.title"))) {
            ask(hold);
            return OptionalInt.empty();
        }
        runner.stop();
        var run = runner.state().orElseThrow();
        text.print(run.notes());
        text.printRemarks(run);
        return OptionalInt.of(status(run));
    }
}
