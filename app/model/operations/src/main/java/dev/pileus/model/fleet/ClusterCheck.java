package dev.pileus.model.fleet;

import dev.pileus.client.Timeouts;
import dev.pileus.model.backup.job.BackupJournals;
import dev.pileus.model.backup.job.BackupStatus;
import dev.pileus.model.backup.job.ScheduleStates;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.checks.HealthChecks;
import dev.pileus.model.health.mutes.MuteBook;
import dev.pileus.model.health.stops.UnaskedStopFile;
import dev.pileus.model.health.stops.UnaskedStops;
import dev.pileus.model.health.survey.CephSurvey;
import dev.pileus.model.hosts.SavedHosts;
import dev.pileus.model.hosts.services.HostInquiry;
import dev.pileus.model.hosts.services.HostServices;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// One run of the health checks on an open cluster, with what this computer has saved about it.
///
/// @param trouble why the cluster could not be read, although the connection has opened
/// @param notice why the mutes could not be used
public record ClusterCheck(
        HealthReport health, FleetFacts facts, Optional<Trouble> trouble, Optional<Phrase> notice) {

    /// Reads and checks a cluster, and keeps no image of it. Blocks.
    ///
    /// @param directory the console's configuration directory
    /// @param limit the caller's for the whole check, or zero; a slow listing gets half of it, and
    ///   what needs that listing is then unchecked
    public static ClusterCheck run(
            ClusterConnection connection,
            Path directory,
            boolean ignoreMutes,
            Duration limit,
            InstantSource time)
            throws InterruptedException {
        var api = connection.api();
        var timeouts =
                limit.isZero()
                        ? Timeouts.DEFAULT
                        : Timeouts.DEFAULT.withListing(limit.dividedBy(2));
        var read =
                FreshImage.read(
                        api.within(timeouts),
                        HealthChecks.PARTS,
                        HealthChecks.MEMBER_TIMEOUT,
                        time);
        if (read.isRead()) {
            var journal = new BackupJournals(directory).of(connection, read);
            var stops = UnaskedStopFile.of(directory, connection).read();
            read =
                    read.withObservation(ScheduleStates.ask(journal))
                            .withObservation(new UnaskedStops(stops, false));
        }
        var image =
                HostInquiry.inform(
                        new SavedHosts(connection, directory),
                        BackupStatus.inform(read, directory, connection),
                        HostServices.witness(read).stream().toList(),
                        time);
        var all =
                HealthChecks.check(
                        api, image, CephSurvey.take(connection.cephServices(), image, time), time);
        var mutes = MuteBook.of(directory, connection);
        var counted = ignoreMutes ? all : mutes.apply(all);
        return new ClusterCheck(
                counted,
                FleetFacts.of(connection.server(), image),
                image.link() instanceof Link.Interrupted lost
                        ? Optional.of(lost.trouble())
                        : Optional.empty(),
                mutes.notice());
    }

    /// Returns a report in which no check has run.
    public static HealthReport unchecked(Instant at, Phrase reason) {
        var unchecked =
                Stream.of(CheckCode.values())
                        .map(code -> new HealthReport.Skipped(code, reason))
                        .toList();
        return new HealthReport(
                at, List.of(), unchecked, List.of(), List.of(), List.of(), List.of(), List.of());
    }
}
