package dev.pileus.model.history;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.text.Tone;
import java.time.Instant;
import java.util.List;

/// One entry of a history file. It holds no secret; [EntryTexts] builds its texts.
///
/// @param id unique within the file; 0 until it is stored
/// @param at by the console's clock, like the periods; for a gap, its end
/// @param location the member where it happened; empty if unknown or cluster-wide
public record RecordedEntry(
        long id,
        Instant at,
        Tone tone,
        Content content,
        HistorySubject subject,
        String location,
        Author author,
        List<ValueChange> changes) {
    public RecordedEntry {
        changes = List.copyOf(changes);
    }

    /// Creates an entry that is not stored yet, and has neither author nor location.
    public static RecordedEntry of(Instant at, Tone tone, Content content, HistorySubject subject) {
        return new RecordedEntry(0, at, tone, content, subject, "", Author.UNKNOWN, List.of());
    }

    public RecordedEntry by(Author other) {
        return new RecordedEntry(id, at, tone, content, subject, location, other, changes);
    }

    public RecordedEntry on(String member) {
        return new RecordedEntry(id, at, tone, content, subject, member, author, changes);
    }

    public RecordedEntry with(List<ValueChange> others) {
        return new RecordedEntry(id, at, tone, content, subject, location, author, others);
    }

    RecordedEntry about(HistorySubject other) {
        return new RecordedEntry(id, at, tone, content, other, location, author, changes);
    }

    RecordedEntry numbered(long other) {
        return new RecordedEntry(other, at, tone, content, subject, location, author, changes);
    }

    /// The client that caused an event.
    ///
    /// @param name the name that its certificate had at that time, or a user name; empty if unknown
    /// @param identity the certificate's fingerprint or the user name, as the server sent it
    /// @param protocol e.g. `tls`, `unix` or `oidc`
    public record Author(String name, String identity, String protocol, String address) {
        public static final Author UNKNOWN = new Author("", "", "", "");
    }

    /// One setting with its old and its new value. An empty value is one that is not set.
    ///
    /// @param hidden whether the values may be secret; both are then empty
    public record ValueChange(String key, String before, String after, boolean hidden) {}

    /// What a history entry reports: a lifecycle event, an observed change, a failure or a
    /// recording gap.
    public sealed interface Content {}

    /// The server sent a lifecycle event, or the console reports an outage or its own work.
    ///
    /// @param action e.g. `instance-migrated`
    public record Reported(String action) implements Content {}

    /// The console observed a change that it cannot attribute to a lifecycle event of a single
    /// author.
    public record Observed(SubjectDifference.Type type) implements Content {}

    /// A member's status changed.
    public record StatusChange(MemberStatus before, MemberStatus after, String message)
            implements Content {}

    /// The member that the entry is about became the database leader in place of `before`.
    public record LeaderChange(String before) implements Content {}

    /// An operation failed.
    ///
    /// @param work a stable name such as `starting` or `evacuating`; empty for a kind of operation
    ///   that the console does not recognise
    /// @param description the server's description of the operation, given only if `work` is empty
    /// @param error the server's words without secrets; empty if they could hold a command
    public record FailedOperation(String work, String description, String error)
            implements Content {}

    /// The console could not read the cluster any more.
    public record LinkLoss(String error) implements Content {}

    /// A recording gap: nothing was recorded from `since` until the time of the entry.
    ///
    /// @param differences the entities that differ between the cluster states before and after the
    ///   gap; only the first 200
    /// @param counts the numbers of all entities that differ, by kind of entity and of difference
    /// @param complete false if a part of the cluster could not be read for the comparison
    public record Gap(
            Instant since,
            RecordedPeriod.Ending reason,
            List<SubjectDifference> differences,
            List<Count> counts,
            boolean complete)
            implements Content {
        public Gap {
            differences = List.copyOf(differences);
            counts = List.copyOf(counts);
        }

        /// Returns the total number of net differences across the recording gap, including those
        /// that are not listed.
        public int total() {
            return counts.stream().mapToInt(Count::number).sum();
        }

        /// The number of entities of one kind that were added, removed or changed during a
        /// recording gap.
        public record Count(HistorySubject.Kind kind, SubjectDifference.Type type, int number) {}
    }
}
