package dev.pileus.model.rolling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Product;
import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.rolling.plan.RollingPlanner;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.rolling.state.RunFile;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Drives a run on a [FakeCluster] step by step, without threads. The run is saved in its real
/// format, and the console can be killed at any save.
public final class FakeConsole {
    static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    private final FakeCluster cluster;
    private final int fatalSave;
    private final boolean diesAfterWriting;
    private String file = "";
    private int saves;
    private RunContext context;
    private RunMachine machine;

    private static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    FakeConsole(FakeCluster cluster, RollingRequest request) {
        this(cluster, request, 0, false);
    }

    /// @param fatalSave the number of the save at which the console is killed and opened again
    FakeConsole(
            FakeCluster cluster, RollingRequest request, int fatalSave, boolean diesAfterWriting) {
        this.cluster = cluster;
        this.fatalSave = fatalSave;
        this.diesAfterWriting = diesAfterWriting;
        context = newContext();
        machine = new RunMachine(context);
        var plan = new RollingPlanner(request, cluster.survey()).plan();
        assertThat(texts(plan.obstacles())).isEmpty();
        context.journal().begin(context.newRun(plan, false));
    }

    /// The commands are never run.
    public static RollingRequest request(Job job, List<String> members) {
        return RollingRequest.of(job, members, Product.INCUS)
                .with(
                        new HostCommands(
                                "/state",
                                "dump",
                                "download",
                                "update",
                                "restart {member}",
                                "boot-id",
                                "work"));
    }

    public static String texts(List<Remark> remarks) {
        return remarks.stream()
                .map(Remark::sentences)
                .map(ENGLISH::text)
                .collect(Collectors.joining("\n"));
    }

    private RunContext newContext() {
        return new RunContext(
                new RunJournal(this::save), cluster, cluster, cluster, () -> "me@here");
    }

    private void save(RunState state) {
        boolean fatal = ++saves == fatalSave;
        if (!fatal || diesAfterWriting) {
            file = RunFile.FORMAT.text(state);
        }
        if (fatal) {
            throw new Killed();
        }
    }

    /// Continues with the run in another console's file.
    void open(String saved) {
        file = saved;
        reopen();
    }

    void reopen() {
        context = newContext();
        machine = new RunMachine(context);
        var saved = parse();
        context.journal().reset(Optional.of(saved.hasEnded() ? saved : Decisions.resumed(saved)));
    }

    private RunState parse() {
        try {
            return RunFile.FORMAT.parse("run.json", file.getBytes(StandardCharsets.UTF_8));
        } catch (IOException unusable) {
            throw new UncheckedIOException(unusable);
        }
    }

    int saves() {
        return saves;
    }

    RunContext context() {
        return context;
    }

    RunState run() {
        return context.run();
    }

    RunState until(Predicate<RunState> reached) {
        for (int steps = 0; !reached.test(run()); steps++) {
            assertThat(steps)
                    .as(() ->
                            "stuck: "
                                    + run().hold().map(hold -> texts(hold.remarks()))
                                    + cluster.actions)
                    .isLessThan(2000);
            step();
        }
        assertThat(cluster.violations).isEmpty();
        return run();
    }

    /// Lets an hour pass.
    void idle() {
        IntStream.range(0, 360).forEach(_ -> step());
    }

    private void step() {
        try {
            if (!machine.step()) {
                cluster.tick();
            }
        } catch (Killed killed) {
            cluster.tick();
            reopen();
        }
    }

    RunState finish() {
        return until(RunState::hasEnded);
    }

    Hold paused() {
        return until(run -> run.hold().isPresent()).hold().orElseThrow();
    }

    String reason() {
        return texts(paused().remarks());
    }

    void answer(Choice choice) {
        var hold = paused();
        assertThat(hold.choices()).contains(choice);
        assertThat(Decisions.answer(context, hold, choice)).isTrue();
    }
}
