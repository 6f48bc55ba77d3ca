package dev.pileus.command;

import dev.pileus.model.health.HealthChecks;
import dev.pileus.model.health.MuteBook;
import dev.pileus.model.services.internal.HostServices;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.internal.SubstitutingWriter;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pileus check`: runs the health checks once. Every failure, also wrong arguments, exits with 3,
/// which monitoring systems read as unknown.
@Command(
        name = "check",
        description = {
            "Checks the health of a cluster.",
            "Exits with 0 if it is fine, 1 for warnings, 2 for errors, and 3 if it could not be checked."
        },
        exitCodeOnInvalidInput = CheckResult.UNKNOWN,
        exitCodeOnExecutionException = CheckResult.UNKNOWN)
final class CheckCommand extends ConsoleCommand {
    enum Format {
        TEXT,
        JSON,
        JUNIT,
        PROMETHEUS
    }

    @Mixin private final ConnectOptions connect = new ConnectOptions();

    @Option(
            names = "--format",
            paramLabel = "text|json|junit|prometheus",
            description = "the format of the output (text)")
    Format format = Format.TEXT;

    @Option(
            names = "--ignore-mutes",
            description = "also count the findings that are muted in the window")
    boolean ignoreMutes;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "give up after so many seconds (else: when the requests time out)")
    long timeout;

    @Override
    protected int run(Invocation invocation) throws InterruptedException {
        if (timeout < 0) {
            throw new CommandFailure(Phrase.of("command.check.negative"));
        }
        return print(invocation, timeout == 0 ? check(invocation) : checkInTime(invocation));
    }

    /// Reports a failure as a complete health report in which every check is marked as not run.
    @Override
    protected int failed(Invocation invocation, CommandFailure failure) {
        if (format != Format.TEXT) {
            invocation.warn(failure.words());
        }
        return print(
                invocation,
                CheckResult.failed(target(), invocation.clock().instant(), failure.words()));
    }

    private CheckResult check(Invocation invocation) throws InterruptedException {
        try (var cluster = connect.openToRead(invocation)) {
            var report =
                    HealthChecks.assess(
                            cluster.connection(),
                            image ->
                                    cluster.hosts(invocation)
                                            .inform(
                                                    image,
                                                    HostServices.witness(image).stream().toList()),
                            invocation.clock());
            if (ignoreMutes) {
                return new CheckResult(target(), report);
            }
            var mutes = MuteBook.of(invocation.directory(), cluster.connection());
            var remaining = mutes.applyTo(report);
            mutes.notice().ifPresent(invocation::warn);
            return new CheckResult(target(), remaining);
        }
    }

    private CheckResult checkInTime(Invocation invocation) throws InterruptedException {
        var work = new FutureTask<>(() -> check(invocation));
        Thread.ofVirtual().name("check").start(work);
        try {
            return work.get(timeout, TimeUnit.SECONDS);
        } catch (TimeoutException late) {
            throw new CommandFailure(Phrase.of("command.check.late", timeout));
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(failed.getCause());
        } finally {
            work.cancel(true);
        }
    }

    private String target() {
        return connect.target().map(Object::toString).orElse("");
    }

    private int print(Invocation invocation, CheckResult result) {
        var messages = invocation.messages();
        switch (format) {
            case TEXT -> CheckText.lines(result, messages).forEach(invocation::println);
            case JSON ->
                    SubstitutingWriter.json(invocation.out()).print(CheckJson.of(result, messages));
            case JUNIT -> invocation.out().print(CheckJunit.of(result, messages));
            case PROMETHEUS -> invocation.out().print(CheckMetrics.of(result));
        }
        return result.status();
    }
}
