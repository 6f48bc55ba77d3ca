package dev.pileus.command;

import dev.pileus.model.cluster.TimeLimit;
import dev.pileus.model.connections.CommandLineLogin;
import dev.pileus.model.fleet.ClusterCheck;
import dev.pileus.model.fleet.Fleet;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.SubstitutingWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pileus check`: runs the health checks once. Every failure, also wrong arguments, exits with 3,
/// which monitoring systems read as unknown.
@Command(
        name = "check",
        description = {
            "Checks the health of a cluster, or of all.",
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
            names = "--all",
            description =
                    "check all saved connections, remotes and a running sandbox; 3 outranks 1")
    boolean all;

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
            description =
                    "give up after so many seconds (else: when the requests time out; --all: 120)")
    long timeout;

    @Override
    protected int run(Invocation invocation) throws InterruptedException {
        if (timeout < 0) {
            throw new CommandFailure(Phrase.of("command.check.negative"));
        }
        if (all) {
            return print(invocation, checkAll(invocation));
        }
        return print(invocation, timeout == 0 ? check(invocation) : checkInTime(invocation));
    }

    /// Reports a failure as a complete health report in which every check is marked as not run.
    @Override
    protected int failed(Invocation invocation, CommandFailure failure) {
        if (format != Format.TEXT) {
            invocation.warn(failure.words());
        }
        var result =
                CheckResult.failed(
                        all ? "" : target(), invocation.clock().instant(), failure.words());
        return all
                ? print(invocation, new FleetResult(List.of(), Optional.of(result)))
                : print(invocation, result);
    }

    private CheckResult check(Invocation invocation) throws InterruptedException {
        try (var cluster = connect.openToRead(invocation)) {
            var check =
                    ClusterCheck.run(
                            cluster.connection(),
                            invocation.directory(),
                            ignoreMutes,
                            Duration.ofSeconds(timeout),
                            invocation.clock());
            check.notice().ifPresent(invocation::warn);
            return new CheckResult(target(), check.health());
        }
    }

    private CheckResult checkInTime(Invocation invocation) throws InterruptedException {
        try {
            return TimeLimit.call(Duration.ofSeconds(timeout), () -> check(invocation));
        } catch (TimeoutException late) {
            throw new CommandFailure(Phrase.of("command.check.late", timeout));
        }
    }

    private FleetResult checkAll(Invocation invocation) throws InterruptedException {
        if (connect.concernsOneCluster()) {
            throw new CommandFailure(Phrase.of("fleet.command.conflict"));
        }
        var book = ConnectOptions.book(invocation);
        var connector = ConnectOptions.connector(invocation, book);
        var fleet = new Fleet(book, connector, invocation.clock());
        var environment = invocation.environment();
        var entries = fleet.entries(environment.remotes().get(), environment.sandbox().get());
        if (entries.isEmpty()) {
            throw new CommandFailure(Phrase.of("fleet.none"));
        }
        connect.unlock(new CommandLineLogin(connector, book), entries);
        var reports =
                fleet.checkAll(
                        entries,
                        timeout == 0 ? Fleet.TIME_LIMIT : Duration.ofSeconds(timeout),
                        ignoreMutes);
        reports.forEach(report -> report.notice().ifPresent(invocation::warn));
        return new FleetResult(reports, Optional.empty());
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

    private int print(Invocation invocation, FleetResult result) {
        var messages = invocation.messages();
        switch (format) {
            case TEXT -> CheckText.lines(result, messages).forEach(invocation::println);
            case JSON ->
                    SubstitutingWriter.json(invocation.out()).print(CheckJson.of(result, messages));
            case JUNIT -> invocation.out().print(CheckJunit.of(result.results(), messages));
            case PROMETHEUS -> invocation.out().print(CheckMetrics.of(result.results()));
        }
        return result.status();
    }
}
