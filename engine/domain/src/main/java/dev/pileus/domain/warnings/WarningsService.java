package dev.pileus.domain.warnings;

import dev.pileus.api.ApiException;
import dev.pileus.api.Warning;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.Urls;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.members.Heartbeats.OfflineWarnings;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.warnings.WarningsRepository.WarningStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Raises, lists, acknowledges and resolves the warnings of `/1.0/warnings` (contract 18). Refusals
/// are [ApiException]s. Safe for use by many threads.
public final class WarningsService {
    /// How long a resolved warning is retained.
    private static final Duration MEMORY = Duration.ofDays(1);

    private final Database database;
    private final InstantSource clock;
    private final Supplier<UUID> ids;
    private final EventHub events;

    public WarningsService(
            Database database, InstantSource clock, Supplier<UUID> ids, EventHub events) {
        this.database = database;
        this.clock = clock;
        this.ids = ids;
        this.events = events;
    }

    public List<Warning> list() {
        return database.read(reader ->
                WarningsRepository.all(reader).stream()
                        .map(WarningsRepository.Stored::shown)
                        .toList());
    }

    public Warning get(String uuid) {
        return database.read(reader -> known(reader, uuid).shown());
    }

    /// Creates a warning, or increments the count of the existing one for the subject. A resolved
    /// warning becomes new again; an acknowledged one stays acknowledged.
    public void raise(WarningSubject subject, String message) {
        var now = clock.instant();
        var uuid = ids.get().toString();
        database.change(reader ->
                WarningsRepository.find(reader, subject)
                        .map(warning ->
                                WarningsRepository.seenAgain(
                                        warning,
                                        warning.status() == WarningStatus.RESOLVED
                                                ? WarningStatus.NEW
                                                : warning.status(),
                                        message,
                                        now))
                        .orElseGet(() -> WarningsRepository.insert(uuid, subject, message, now)));
    }

    /// Resolves the warnings of this type about an object, whichever member raised them.
    public void resolve(WarningType type, String entityUrl) {
        var now = clock.instant();
        database.change(reader -> {
            var batch = Batch.builder();
            WarningsRepository.all(reader).stream()
                    .filter(warning -> warning.status() != WarningStatus.RESOLVED)
                    .filter(warning ->
                            warning.shown().type().equals(type.title())
                                    && warning.shown().entityUrl().equals(entityUrl))
                    .forEach(warning ->
                            batch.add(
                                    WarningsRepository.status(
                                            warning, WarningStatus.RESOLVED, now)));
            return batch.build();
        });
    }

    /// Makes the unresolved warnings of one type and location match the given ones. Writes nothing
    /// if they already do.
    ///
    /// @param member the location; null for warnings about the whole cluster
    /// @param messages the message for each entity URL that must have a warning
    public void reconcile(WarningType type, @Nullable Long member, Map<String, String> messages) {
        var now = clock.instant();
        Function<Reader, List<WarningsRepository.Stored>> outdated =
                reader ->
                        WarningsRepository.unresolved(reader, type, member).stream()
                                .filter(warning ->
                                        !messages.containsKey(warning.shown().entityUrl()))
                                .toList();
        if (!database.read(outdated::apply).isEmpty()) {
            database.change(reader -> {
                var batch = Batch.builder();
                for (var warning : outdated.apply(reader)) {
                    batch.add(WarningsRepository.status(warning, WarningStatus.RESOLVED, now));
                }
                return batch.build();
            });
        }
        var missing = new TreeMap<>(messages);
        database.read(reader -> WarningsRepository.unresolved(reader, type, member))
                .forEach(warning ->
                        missing.remove(warning.shown().entityUrl(), warning.shown().lastMessage()));
        missing.forEach((url, message) -> raise(new WarningSubject(type, member, url), message));
    }

    /// Returns the URLs of the objects that have an unresolved warning of this type.
    public List<String> unresolved(WarningType type) {
        return list().stream()
                .filter(warning -> warning.type().equals(type.title()))
                .filter(warning -> !warning.status().equals(WarningStatus.RESOLVED.word()))
                .map(Warning::entityUrl)
                .distinct()
                .toList();
    }

    /// Returns whether the named member has an unresolved warning of this type about an object.
    public boolean isUnresolved(WarningType type, String member, String entityUrl) {
        return list().stream()
                .filter(warning -> warning.type().equals(type.title()))
                .filter(warning -> !warning.status().equals(WarningStatus.RESOLVED.word()))
                .anyMatch(warning ->
                        warning.location().equals(member) && warning.entityUrl().equals(entityUrl));
    }

    /// Acknowledges a warning, or resets it to new.
    ///
    /// @param status `acknowledged` or `new`
    /// @throws ApiException 400 for an unknown status, 403 for `resolved`, 404 if there is no such
    ///   warning
    public void setStatus(String uuid, String status) {
        var wanted = WarningStatus.settable(status);
        var now = clock.instant();
        database.change(reader -> WarningsRepository.status(known(reader, uuid), wanted, now));
        publish(wanted == WarningStatus.NEW ? "warning-reset" : "warning-acknowledged", uuid);
    }

    public void delete(String uuid) {
        database.change(
                reader -> WarningsRepository.delete(List.of(known(reader, uuid).shown().uuid())));
        publish("warning-deleted", uuid);
    }

    private void publish(String action, String uuid) {
        events.publish(LifecycleEvent.of(action, Urls.of("warnings", uuid)));
    }

    /// Deletes the warnings that were resolved more than a day ago. To be called periodically.
    public void forgetResolved() {
        if (!database.read(this::outdated).isEmpty()) {
            database.change(reader -> WarningsRepository.delete(outdated(reader)));
        }
    }

    private List<String> outdated(Reader reader) {
        var before = clock.instant().minus(MEMORY);
        return WarningsRepository.all(reader).stream()
                .filter(warning ->
                        warning.status() == WarningStatus.RESOLVED
                                && warning.updated().isBefore(before))
                .map(warning -> warning.shown().uuid())
                .toList();
    }

    private static WarningsRepository.Stored known(Reader reader, String uuid) {
        return WarningsRepository.find(reader, uuid)
                .orElseThrow(() -> new ApiException(404, "Warning not found"));
    }

    /// Raises and resolves warnings about offline members. Runs on the leader, which becomes the
    /// warning's location.
    public static final class OfflineMembers implements OfflineWarnings {
        private final WarningsService warnings;
        private final ThisMember here;

        public OfflineMembers(WarningsService warnings, ThisMember here) {
            this.warnings = warnings;
            this.here = here;
        }

        @Override
        public void offline(Map<Member, Instant> members) {
            var urls =
                    members.keySet().stream().map(OfflineMembers::url).collect(Collectors.toSet());
            warnings.unresolved(WarningType.OFFLINE_MEMBER).stream()
                    .filter(url -> !urls.contains(url))
                    .forEach(url -> warnings.resolve(WarningType.OFFLINE_MEMBER, url));
            members.forEach((member, heard) ->
                    warnings.raise(
                            WarningSubject.of(WarningType.OFFLINE_MEMBER, here.id(), url(member)),
                            "No heartbeat from %s since %s"
                                    .formatted(
                                            member.address(),
                                            heard.truncatedTo(ChronoUnit.SECONDS))));
        }

        private static String url(Member member) {
            return Urls.of("cluster", "members", member.name());
        }
    }

    /// Identifies a warning; there is at most one warning per subject.
    ///
    /// @param member row in `nodes` of the member that noticed it; null when it belongs to none
    /// @param entityUrl such as `/1.0/cluster/members/m2`, or empty
    public record WarningSubject(WarningType type, @Nullable Long member, String entityUrl) {
        public static WarningSubject of(WarningType type, long member, String entityUrl) {
            return new WarningSubject(type, member, entityUrl);
        }
    }
}
