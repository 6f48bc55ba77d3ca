package dev.pileus.model.change;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.base.Retry;
import dev.pileus.client.ClientException;
import dev.pileus.client.Failure;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Timeouts;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.Repeater;
import dev.pileus.model.cluster.state.RunProgress;
import dev.pileus.model.cluster.work.ConsoleProcess;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.cluster.work.WorkClaim.Kind;
import dev.pileus.model.cluster.work.WorkRecord;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the record of one job in the cluster while the job runs. The record is written first, and
/// all records are read afterwards, so that of two conflicting jobs at least one sees the other.
/// Methods block. Use it once.
final class WorkLease implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WorkLease.class);
    private static final Duration TERM = Duration.ofMinutes(10);
    private static final Duration RENEWAL = Duration.ofMinutes(1);
    private static final Timeouts BRIEF =
            new Timeouts(Duration.ofSeconds(5), Duration.ofSeconds(15), Duration.ofSeconds(30));

    /// How long a job that began at the same moment may take to give way.
    private static final Retry GIVING_WAY =
            Retry.every(Duration.ofMillis(200)).within(Duration.ofSeconds(3));

    private static final Retry WAITING = Retry.every(Duration.ofSeconds(2));
    private static final Retry UNREADABLE = WAITING.within(TERM);

    private final ServerApi server;
    private final InstantSource time;
    private final boolean ofRun;
    private final WorkRecord work;
    private final Premises premises;
    private final Repeater renewal;
    private volatile boolean written;
    private volatile boolean lost;
    private boolean granted;

    /// Prepares the lease, and asks no server.
    ///
    /// @param ofRun whether the job is a step of the rolling maintenance that locks the cluster
    WorkLease(
            ServerApi server,
            InstantSource time,
            WorkClaim claim,
            String client,
            Consent consent,
            boolean ofRun) {
        this.server = server.within(BRIEF);
        this.time = time;
        this.ofRun = ofRun;
        var id = HexFormat.of().toHexDigits(new SecureRandom().nextInt());
        var now = time.instant();
        work =
                new WorkRecord(
                        id,
                        claim,
                        ConsoleProcess.current(),
                        client,
                        consent.reason(),
                        now,
                        now.plus(TERM));
        premises = new Premises(claim, consent.basis());
        renewal = new Repeater("work", RENEWAL, Duration.ZERO, this::renew);
    }

    /// Records the job, and returns why it must not begin; empty if it may. A backup waits instead,
    /// since no user may be there to repeat it.
    ///
    /// @throws ClientException if the work of other consoles cannot be read
    Optional<Remark> acquire(Progress progress) {
        work.setRunning(true);
        Optional<Remark> refusal;
        try {
            refusal = claim(progress);
        } catch (ClientException failure) {
            // A backup that meets a move is still better than none.
            if (work.claim().kind() != Kind.BACKUP && !isDenial(failure)) {
                throw failure;
            }
            LOG.warn("The work of other consoles is not known: {}", failure.getMessage());
            refusal = Optional.empty();
        }
        refusal = refusal.or(() -> premises.refusal(server));
        granted = refusal.isEmpty();
        if (granted && written) {
            renewal.start(RENEWAL);
        }
        return refusal;
    }

    private Optional<Remark> claim(Progress progress) {
        while (true) {
            write();
            var profiles = GIVING_WAY.poll(this::profiles, found -> !isGivenWay(found));
            var records = WorkRecords.among(profiles);
            records.all().stream().filter(other -> hasEnded(other, records)).forEach(this::delete);
            var rival = rival(profiles);
            if (rival.isEmpty()) {
                return RunProgress.among(profiles)
                        .filter(run -> !ofRun && run.refuses(work.claim(), time.instant()))
                        .map(run -> run.refusal(time.instant()))
                        .or(() -> records.refusalByShutdown(work.claim()));
            }
            withdraw();
            if (work.claim().kind() != Kind.BACKUP) {
                return rival.map(other -> other.refusal(time.instant()));
            }
            progress.tell(
                    Phrase.of("work.waiting", rival.get().title(), rival.get().attribution()), -1);
            if (!WAITING.until(() -> progress.isStopped() || !hasToWait(progress))
                    || progress.isStopped()) {
                return Optional.of(Remark.danger("plan.stopped"));
            }
        }
    }

    /// A client that may not create profiles still heeds the records that it can read.
    private void write() {
        var description = "Work in progress by " + work.client();
        written = true;
        try {
            server.profiles()
                    .create(
                            Project.DEFAULT,
                            new Profile.NewProfile(
                                    work.profileName(), description, config(), Map.of()));
        } catch (ClientException failure) {
            if (!isDenial(failure)) {
                throw failure;
            }
            written = false;
        }
    }

    private static boolean isDenial(ClientException failure) {
        return failure.failure() instanceof Failure.Refused(var status, _) && status < 500;
    }

    private Map<String, String> config() {
        return Map.of(WorkRecord.KEY, work.postponed(time.instant().plus(TERM)).text());
    }

    private List<Profile> profiles() {
        return server.profiles().list(Project.DEFAULT);
    }

    private Optional<WorkRecord> rival(List<Profile> profiles) {
        var records = WorkRecords.among(profiles);
        return records.all().stream()
                .filter(other -> !hasEnded(other, records) && isRival(other))
                .findFirst();
    }

    private boolean hasEnded(WorkRecord other, WorkRecords records) {
        return !other.id().equals(work.id())
                && (other.isVoid(time.instant())
                        || records.hasSwitchedOff(other, time.instant())
                        || other.isCompletedRemoval(this::members));
    }

    private List<String> members() {
        return server.members().list().stream().map(ClusterMember::serverName).toList();
    }

    /// No backup is held up by a console that may be gone.
    private boolean isRival(WorkRecord other) {
        var now = time.instant();
        if (other.id().equals(work.id())
                || (work.claim().kind() == Kind.BACKUP && other.isOverdue(now))) {
            return false;
        }
        return work.claim().conflictsWith(other.claim())
                || (ofRun && other.claim().kind().disturbsRun());
    }

    /// Returns whether the oldest rival is younger than this job, and so withdraws if it has seen
    /// it.
    private boolean isGivenWay(List<Profile> profiles) {
        return rival(profiles)
                .filter(other -> WorkRecords.OLDEST_FIRST.compare(work, other) < 0)
                .isPresent();
    }

    /// A failed read, as in an election, ends the wait only once it has lasted for a whole term.
    private boolean hasToWait(Progress progress) {
        var rivalled = new AtomicBoolean();
        UNREADABLE.run(
                () -> rivalled.set(rival(profiles()).isPresent()),
                ClientException.class,
                _ -> !progress.isStopped());
        return rivalled.get();
    }

    /// Uses `PATCH`, which unlike `PUT` notifies no other member, and so works while one is down.
    void renew() {
        try {
            var update = new Profile.ProfileUpdate("", config(), Map.of());
            server.profiles().change(Project.DEFAULT, work.profileName(), update);
        } catch (ClientException failure) {
            lost |= failure.isNotFound();
            LOG.debug("The record of the work was not renewed: {}", failure.getMessage());
        }
    }

    /// Returns whether a user has released the record, so that the job must stop.
    boolean isLost() {
        return lost;
    }

    /// Returns a progress that also counts as cancelled once the record is lost.
    Progress guard(Progress user) {
        return new Progress() {
            @Override
            public void tell(Phrase what, double share) {
                user.tell(what, share);
            }

            @Override
            public void tell(Object row, PlanSheet.State state) {
                user.tell(row, state);
            }

            @Override
            public void failed(RuntimeException cause) {
                user.failed(cause);
            }

            @Override
            public boolean isStopped() {
                return lost || user.isStopped();
            }

            @Override
            public boolean isDone(Object row) {
                return user.isDone(row);
            }
        };
    }

    /// Deletes the record. One that remains is void for this computer, and becomes overdue.
    @Override
    public void close() {
        renewal.close();
        boolean interrupted = Thread.interrupted();
        try {
            var kind = work.claim().kind();
            if (granted && (kind == Kind.EVACUATION || kind == Kind.RESTORE)) {
                work.claim().members().forEach(this::annotate);
            }
            withdraw();
        } finally {
            work.setRunning(false);
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Leaves the record on a member that the job has evacuated, and takes it off one that is back.
    private void annotate(String name) {
        try {
            var member = server.members().get(name).value();
            var config = new HashMap<>(member.config());
            if (!member.condition().inMaintenance()) {
                config.remove(WorkRecord.KEY);
            } else if (work.claim().kind() == Kind.EVACUATION) {
                var brief = WorkClaim.of(Kind.EVACUATION, name);
                config.put(WorkRecord.KEY, work.about(brief).text());
            }
            if (!config.equals(member.config())) {
                server.members().change(name, update -> update.withConfig(config));
            }
        } catch (ClientException failure) {
            LOG.warn("The note on {} was not changed: {}", name, failure.getMessage());
        }
    }

    private void withdraw() {
        if (written) {
            delete(work);
            written = false;
        }
    }

    private void delete(WorkRecord ended) {
        Reads.attempt(() -> {
            server.profiles().delete(Project.DEFAULT, ended.profileName());
            return ended;
        });
    }
}
