package dev.pileus.model.change.power;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.StatusCode;
import dev.pileus.base.Retry;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.connections.OwnIdentity;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/// The note in an instance's configuration that a run pauses or stops it. It names the instance and
/// its last start, so that it is void in a copy, in a restored snapshot and after a restart.
///
/// @param stop whether the instance is stopped rather than paused
/// @param lastStart the instance's `last_used_at`
/// @param owner `user@host` of the run
/// @param until when the run will have given the instance back at the latest
/// @param work null for a backup
/// @param nextProject the project into which the instance is being moved; null if it stays
public record PauseMark(
        InstanceKey instance,
        boolean stop,
        Instant lastStart,
        String owner,
        long pid,
        Instant since,
        Instant until,
        @Nullable Work work,
        @Nullable String nextProject) {
    public static final String KEY = "user.pileus.pause.v1";

    private static final int CHANGED_MEANWHILE = 412;

    /// The work, other than a backup, for which an instance is stopped.
    public enum Work {
        /// A move within the cluster.
        MOVE,
        /// A rebuild, or the publication of an image.
        DISK,
        /// A move to another cluster.
        TRANSFER
    }

    public PauseMark {
        Stream.of(instance, lastStart, owner, since, until).forEach(Objects::requireNonNull);
    }

    /// Creates the mark of a backup.
    public PauseMark(
            InstanceKey instance,
            boolean stop,
            Instant lastStart,
            String owner,
            long pid,
            Instant since,
            Instant until) {
        this(instance, stop, lastStart, owner, pid, since, until, null, null);
    }

    /// Creates a mark of this process.
    public static PauseMark own(Instance instance, boolean stop, Instant now, Duration longest) {
        return new PauseMark(
                InstanceKey.of(instance),
                stop,
                instance.lastUsedAt(),
                OwnIdentity.userAtHost(),
                ProcessHandle.current().pid(),
                now,
                now.plus(longest));
    }

    PauseMark forWork(Work other, @Nullable String project) {
        return new PauseMark(instance, stop, lastStart, owner, pid, since, until, other, project);
    }

    /// Returns this mark with a deadline that has passed.
    PauseMark expired() {
        return new PauseMark(
                instance, stop, lastStart, owner, pid, since, since, work, nextProject);
    }

    public boolean isOfBackup() {
        return work == null;
    }

    /// Returns whether this process has set the mark, and not for a backup.
    public boolean isOfOwnWork() {
        return !isOfBackup()
                && owner.equals(OwnIdentity.userAtHost())
                && pid == ProcessHandle.current().pid();
    }

    private boolean names(Instance found) {
        return found.name().equals(instance.name())
                && (found.project().equals(instance.project())
                        || found.project().equals(nextProject));
    }

    /// Reads an instance's mark; empty if it has none, an unreadable one or another instance's.
    public static Optional<PauseMark> of(Instance instance) {
        try {
            return Optional.ofNullable(instance.config().get(KEY))
                    .map(text -> Json.mapper().readValue(text, PauseMark.class))
                    .filter(mark -> mark.names(instance));
        } catch (JacksonException unreadable) {
            return Optional.empty();
        }
    }

    /// Returns whether the instance is still paused or stopped as this mark says.
    public boolean holds(Instance now) {
        return matchesStatus(now) && !wasStartedSince(now);
    }

    /// Allows for a move that recreates the instance, which then has no last start.
    private boolean wasStartedSince(Instance now) {
        return !now.lastUsedAt().equals(lastStart)
                && (isOfBackup() || now.lastUsedAt().isAfter(Instant.EPOCH));
    }

    /// Returns whether the run may still be working on the instance.
    boolean isActive(Instance found, Instant now) {
        return !isAbandoned(now) && (isOfBackup() || !wasStartedSince(found));
    }

    public boolean matchesStatus(Instance now) {
        return stop
                ? now.statusCode() == StatusCode.STOPPED
                : now.statusCode() == StatusCode.FROZEN || now.statusCode() == StatusCode.FREEZING;
    }

    /// Returns whether the run is past its deadline, or was on this computer and has ended.
    public boolean isAbandoned(Instant now) {
        return now.isAfter(until)
                || (owner.equals(OwnIdentity.userAtHost()) && ProcessHandle.of(pid).isEmpty());
    }

    /// Returns whether a console is moving an instance to another member.
    private static boolean isMoving(Instance found, Instant now) {
        return MoveMark.of(found).filter(mark -> !mark.isAbandoned(now)).isPresent();
    }

    /// Returns whether another run pauses or stops an instance, or is about to.
    public static boolean isBusy(Instance found, Instant now) {
        return of(found)
                        .filter(mark -> mark.isActive(found, now) && !mark.isOfOwnWork())
                        .isPresent()
                || isMoving(found, now);
    }

    /// Sets this mark, unless another run has marked the instance or it no longer runs.
    public void write(ServerApi api, Instant now) {
        edit(
                api,
                instance,
                found -> {
                    if (!found.isRunning()
                            || isMoving(found, now)
                            || of(found).filter(mark -> mark.isActive(found, now)).isPresent()) {
                        throw new FailedException(Phrase.of("pause.busy", instance.title()));
                    }
                    return Optional.of(text());
                });
    }

    String text() {
        return Json.mapper().writeValueAsString(this);
    }

    /// Removes the key from an instance, unless its mark differs from the expected one by now.
    public static void remove(ServerApi api, InstanceKey key, Optional<PauseMark> expected) {
        edit(
                api,
                key,
                found ->
                        Optional.ofNullable(found.config().get(KEY))
                                .filter(_ -> !of(found).equals(expected)));
    }

    /// Sets the key to what `value` returns for the current instance, or removes it.
    static void edit(ServerApi api, InstanceKey key, Function<Instance, Optional<String>> value) {
        Runnable attempt =
                () -> {
                    var read = api.instances().get(key.project(), key.name());
                    var config = new HashMap<>(read.value().config());
                    config.compute(KEY, (_, _) -> value.apply(read.value()).orElse(null));
                    if (!config.equals(read.value().config())) {
                        var update = read.value().writable().withConfig(config);
                        var accepted =
                                api.instances()
                                        .update(key.project(), key.name(), update, read.etag());
                        StepContext.detached(api).finish(accepted, Duration.ofMinutes(1));
                    }
                };
        Retry.immediately(5)
                .run(attempt, ClientException.class, e -> e.isRefusal(CHANGED_MEANWHILE));
    }
}
