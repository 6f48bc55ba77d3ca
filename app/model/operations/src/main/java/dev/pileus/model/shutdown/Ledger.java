package dev.pileus.model.shutdown;

import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.base.Retry;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.work.ShutdownRecord;
import dev.pileus.model.cluster.work.WorkRecord;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Reads and writes the [ShutdownRecord] in the cluster, for a job that has the cluster's claim.
/// Methods block, and throw as a task does.
record Ledger(ServerApi server, ShutdownNote note) {
    private static final Retry ATTEMPTS = Retry.every(Duration.ofSeconds(1)).times(3);

    private WorkRecords records() {
        return WorkRecords.among(server.profiles().list(Project.DEFAULT));
    }

    ShutdownRecord read() {
        return records().shutdown().orElseThrow(() -> failure("shutdown.record.gone"));
    }

    /// Creates the record, or takes over that of an earlier job.
    void open(UnaryOperator<ShutdownRecord> change) {
        var records = records();
        var job =
                records.all().stream()
                        .filter(one ->
                                one.claim().kind().switchesCluster() && one.isOfThisProcess())
                        .reduce((_, newer) -> newer)
                        .orElseThrow(() -> failure("shutdown.record.unwritten"));
        if (records.shutdown().isEmpty()) {
            var description = "What the startup of the cluster has to bring back";
            var config = ShutdownRecord.of(job).config();
            server.profiles()
                    .create(
                            Project.DEFAULT,
                            new Profile.NewProfile(
                                    ShutdownRecord.PROFILE, description, config, Map.of()));
        }
        change(before -> change.apply(before.by(continuing(before, job))));
    }

    /// Keeps the time and the reason of a shutdown that is run again.
    private static WorkRecord continuing(ShutdownRecord before, WorkRecord job) {
        var earlier = before.work();
        if (!before.holds() || earlier.claim().kind() != job.claim().kind()) {
            return job;
        }
        var reason = job.reason().isEmpty() ? earlier.reason() : job.reason();
        return new WorkRecord(
                job.id(),
                job.claim(),
                job.console(),
                job.client(),
                reason,
                earlier.since(),
                job.until());
    }

    /// Writes a change and reads it back, since the record is the only memory of what ran. Uses
    /// `PATCH`, which works while a member is down.
    ShutdownRecord change(UnaryOperator<ShutdownRecord> change) {
        var before = read();
        var wanted = change.apply(before);
        if (!wanted.equals(before) && !ATTEMPTS.until(() -> store(wanted))) {
            throw failure("shutdown.record.unwritten");
        }
        note.keep(Optional.of(wanted));
        return wanted;
    }

    private boolean store(ShutdownRecord wanted) {
        var update = new Profile.ProfileUpdate("", wanted.config(), Map.of());
        server.profiles().change(Project.DEFAULT, ShutdownRecord.PROFILE, update);
        return read().equals(wanted);
    }

    void delete() {
        server.profiles().delete(Project.DEFAULT, ShutdownRecord.PROFILE);
        if (records().shutdown().isPresent()) {
            throw failure("shutdown.record.unwritten");
        }
        note.keep(Optional.empty());
    }

    private static FailedException failure(String key) {
        return new FailedException(Phrase.of(key));
    }
}
