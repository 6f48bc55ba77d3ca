package dev.pileus.model.cluster.work;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Json;
import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/// A job that a console has begun, as the cluster stores it. Each is a profile of its own in the
/// default project: unlike a shared key, that cannot be overwritten by another console, and it can
/// be written while a member is down.
///
/// @param client the name by which colleagues know the console; optional in the stored form
/// @param reason what the user has given; may be empty
/// @param until the deadline, which the console postpones as long as it works
public record WorkRecord(
        String id,
        WorkClaim claim,
        ConsoleProcess console,
        String client,
        String reason,
        Instant since,
        Instant until) {
    /// Holds the record as JSON: in its profile, and afterwards on the member that it has
    /// evacuated.
    public static final String KEY = "user.pileus.work.v1";

    private static final String PREFIX = "pileus-work-";
    private static final Pattern PROFILE = Pattern.compile(PREFIX + "[0-9a-f]{8}");
    private static final int NAMED = 3;

    /// The jobs that this process is running. Its other records are void although it lives.
    private static final Set<String> RUNNING = ConcurrentHashMap.newKeySet();

    public WorkRecord {
        Stream.of(id, claim, console, reason, since, until).forEach(Objects::requireNonNull);
        client = Objects.requireNonNullElse(client, console.owner());
    }

    /// Creates the record of a console that is known by its account and computer.
    public WorkRecord(
            String id,
            WorkClaim claim,
            ConsoleProcess console,
            String reason,
            Instant since,
            Instant until) {
        this(id, claim, console, console.owner(), reason, since, until);
    }

    /// Returns whether a profile's name is that of a record.
    static boolean isProfile(String name) {
        return PROFILE.matcher(name).matches();
    }

    /// Reads a profile; empty if it is no record. An unreadable one is of an unknown kind.
    public static Optional<WorkRecord> of(Profile profile) {
        // LXD 5.0 names no project.
        if (!isProfile(profile.name())
                || !List.of("", Project.DEFAULT).contains(profile.project())) {
            return Optional.empty();
        }
        var id = profile.name().substring(PREFIX.length());
        return read(profile.config())
                .filter(work -> work.id.equals(id))
                .or(() ->
                        Optional.of(
                                new WorkRecord(
                                        id,
                                        WorkClaim.of(WorkClaim.Kind.UNKNOWN),
                                        new ConsoleProcess("?", 0),
                                        "",
                                        Instant.EPOCH,
                                        Instant.MAX)));
    }

    /// Returns the evacuation that has put a member into maintenance, if a console has made it.
    public static Optional<WorkRecord> ofMaintenance(ClusterMember member) {
        return read(member.config()).filter(_ -> member.condition().inMaintenance());
    }

    private static Optional<WorkRecord> read(Map<String, String> config) {
        try {
            return Optional.ofNullable(config.get(KEY))
                    .map(text -> Json.mapper().readValue(text, WorkRecord.class));
        } catch (JacksonException unreadable) {
            return Optional.empty();
        }
    }

    public String text() {
        return Json.mapper().writeValueAsString(this);
    }

    public String profileName() {
        return PREFIX + id;
    }

    public WorkRecord postponed(Instant deadline) {
        return new WorkRecord(id, claim, console, client, reason, since, deadline);
    }

    public WorkRecord about(WorkClaim other) {
        return new WorkRecord(id, other, console, client, reason, since, until);
    }

    /// Notes whether this process is running the job.
    public void setRunning(boolean running) {
        if (running) {
            RUNNING.add(id);
        } else {
            RUNNING.remove(id);
        }
    }

    public boolean isOfThisProcess() {
        return console.equals(ConsoleProcess.current());
    }

    /// Returns whether the console has missed its deadline, so that it may be gone.
    public boolean isOverdue(Instant now) {
        return now.isAfter(until);
    }

    /// Returns whether the record holds nothing back: its job has ended on this computer, or is an
    /// overdue backup, which leaves nothing to take over.
    public boolean isVoid(Instant now) {
        return (isOfThisProcess() ? !RUNNING.contains(id) : console.hasEnded())
                || (claim.kind() == WorkClaim.Kind.BACKUP && isOverdue(now));
    }

    /// Returns whether the job was the removal of a member that is gone. A console that was
    /// connected to that member cannot delete its record.
    ///
    /// @param members lists the cluster's members
    public boolean isCompletedRemoval(Supplier<List<String>> members) {
        return claim.kind() == WorkClaim.Kind.REMOVAL
                && Collections.disjoint(claim.members(), members.get());
    }

    /// Returns the job, such as "the evacuation of node3".
    public Phrase title() {
        var names = claim.members().isEmpty() ? claim.instances() : claim.members();
        return Phrase.of("work.title." + claim.kind(), Phrase.firstOf(names, NAMED, ", "));
    }

    /// Returns what the job does to its member, such as "Being evacuated".
    public Phrase state() {
        return Phrase.of(
                switch (claim.kind()) {
                    case EVACUATION -> "work.state.evacuation";
                    case RESTORE -> "work.state.restore";
                    case REMOVAL -> "work.state.removal";
                    case RENEWAL -> "work.state.renewal";
                    case JOIN, MOVE, BACKUP, SHUTDOWN, STARTUP, UNKNOWN -> "work.state.other";
                });
    }

    /// Returns the console, the time and the reason, such as "ann@laptop, since 12:31: new memory".
    public Phrase attribution() {
        if (claim.kind() == WorkClaim.Kind.UNKNOWN) {
            return Phrase.of("work.by.unknown");
        }
        return Phrase.of(reason.isEmpty() ? "work.by" : "work.by.reason", client, since, reason);
    }

    /// Returns the obstacle of a plan that would interfere with the job.
    public Remark refusal(Instant now) {
        return new Remark(
                Tone.DANGER,
                Phrase.of("work.refused", title(), attribution()),
                Phrase.of(isOverdue(now) ? "work.advice.overdue" : "work.advice", id));
    }
}
