package dev.pileus.model.fleet;

import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.backup.job.BackupJournal;
import dev.pileus.model.backup.job.BackupJournals;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.cluster.TimeLimit;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.Severity;
import dev.pileus.model.shutdown.ShutdownNote;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Checks the clusters that this computer knows. A check opens a read-only connection of its own
/// and closes it, and never asks the user. All methods block. Thread-safe.
public final class Fleet {
    /// How long one cluster's check may take by default.
    public static final Duration TIME_LIMIT = Duration.ofMinutes(2);

    /// Stays below the ten concurrent logins from which sshd drops some by default.
    private static final int LOGINS_AT_ONCE = 6;

    private static final Logger LOG = LoggerFactory.getLogger(Fleet.class);

    private final ConnectionBook book;
    private final Connector connector;
    private final InstantSource time;
    private final FleetCache cache;
    private final Map<String, Semaphore> bastions = new ConcurrentHashMap<>();

    /// The whole result of one cluster's check.
    ///
    /// @param unknownSince the first of the checks that have failed in a row
    /// @param notice why the mutes could not be used
    public record Report(
            ClusterSummary summary,
            HealthReport health,
            Optional<Instant> unknownSince,
            Optional<Phrase> notice) {}

    public Fleet(ConnectionBook book, Connector connector, InstantSource time) {
        this.book = book;
        this.connector = connector;
        this.time = time;
        this.cache = new FleetCache(book.directory());
    }

    /// Lists what there is to check, without contacting a server.
    ///
    /// @param sandbox the socket of the running sandbox
    public List<FleetEntry> entries(FoundRemotes remotes, Optional<Path> sandbox) {
        return FleetEntries.list(book, remotes, sandbox, connector::route);
    }

    /// Checks all entries at once, and returns one report for each cluster.
    public List<Report> checkAll(List<FleetEntry> entries, Duration limit, boolean ignoreMutes)
            throws InterruptedException {
        var checks =
                entries.stream()
                        .<Callable<Report>>map(entry -> () -> check(entry, limit, ignoreMutes))
                        .toList();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            return ClusterSummary.distinct(
                    threads.invokeAll(checks).stream().map(Future::resultNow).toList(),
                    Report::summary);
        }
    }

    /// Checks one entry. Every failure is reported as an unknown cluster.
    public Report check(FleetEntry entry, Duration limit, boolean ignoreMutes)
            throws InterruptedException {
        var start = time.instant();
        var report = attempt(entry, start, limit, ignoreMutes);
        cache.write(entry, report.summary().facts(), report.unknownSince());
        return report;
    }

    private Report attempt(FleetEntry entry, Instant start, Duration limit, boolean ignoreMutes)
            throws InterruptedException {
        try {
            return switch (entry) {
                case FleetEntry.Faulty(_, var fault) ->
                        unknown(entry, start, UnknownReason.of(fault));
                case FleetEntry.Usable usable ->
                        TimeLimit.call(limit, () -> read(usable, start, limit, ignoreMutes));
            };
        } catch (TimeoutException late) {
            return unknown(
                    entry,
                    start,
                    UnknownReason.of(Phrase.of("command.check.late", limit.toSeconds())));
        } catch (RuntimeException fault) {
            LOG.warn("The check of {} failed", entry.name(), fault);
            return unknown(entry, start, UnknownReason.of(ErrorTexts.of(fault)));
        }
    }

    private Report read(FleetEntry.Usable entry, Instant start, Duration limit, boolean ignoreMutes)
            throws InterruptedException {
        var opening = open(entry);
        if (!(opening instanceof Opening.Opened(var connection))) {
            var reason =
                    ShutdownNote.behind(opening, connector, book.directory())
                            .map(shutdown -> UnknownReason.of(shutdown, opening))
                            .orElseGet(() -> UnknownReason.of(opening));
            return unknown(entry, start, reason);
        }
        try (connection) {
            connection.mark(new SavedConnection.ConnectionMark(connection.mark().purpose(), true));
            var check = ClusterCheck.run(connection, book.directory(), ignoreMutes, limit, time);
            if (check.trouble().isPresent() && check.health().count(Severity.ERROR) == 0) {
                return unknown(
                        entry,
                        start,
                        UnknownReason.of(
                                new Opening.Failed(entry.connection(), check.trouble().get())));
            }
            return new Report(
                    ClusterSummary.of(entry, start, check.health(), check.facts()),
                    check.health(),
                    Optional.empty(),
                    check.notice());
        }
    }

    /// Spreads the logins to one bastion. A turn ends after a second at the latest, so that a
    /// hanging cluster does not keep it.
    private Opening open(FleetEntry.Usable entry) throws InterruptedException {
        var turn = new CompletableFuture<Boolean>();
        if (entry.route() instanceof Route.Bastion(var host)) {
            var logins = bastions.computeIfAbsent(host.host(), _ -> new Semaphore(LOGINS_AT_ONCE));
            logins.acquire();
            var _ = turn.completeOnTimeout(true, 1, TimeUnit.SECONDS).thenRun(logins::release);
        }
        try {
            return connector.open(entry.connection());
        } finally {
            turn.complete(true);
        }
    }

    private Optional<LastBackup> lastBackup(FleetEntry entry) {
        if (!(entry instanceof FleetEntry.Usable(_, var connection, _))) {
            return Optional.empty();
        }
        return new BackupJournals(book.directory())
                .find(connector.lastCluster(connection), connection.name())
                .map(BackupJournal::status)
                .flatMap(LastBackup::of);
    }

    private Report unknown(FleetEntry entry, Instant start, UnknownReason reason) {
        var last = cache.read(entry);
        var since = last.unknownSince().filter(start::isAfter).orElse(start);
        return new Report(
                ClusterSummary.unknown(
                        entry, start, since, reason, last.facts().with(lastBackup(entry))),
                ClusterCheck.unchecked(start, reason.detail()),
                Optional.of(since),
                Optional.empty());
    }
}
