package dev.pileus.desktop.activity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.MemberStatus;
import dev.pileus.desktop.activity.Activity.PastEvent;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.operations.OperationWork;
import dev.pileus.model.history.History.HistoryEntry;
import dev.pileus.model.history.History.Occurrence;
import dev.pileus.model.history.HistoryLine;
import dev.pileus.model.history.HistorySubject;
import dev.pileus.model.history.RecordedEntry;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A stored event reads as it did when it arrived.
class HistoryTextsTest {
    private static final HistorySubject WEB =
            new HistorySubject(HistorySubject.Kind.INSTANCE, "default", "web");
    private static final HistorySubject M2 = HistorySubject.member("m2");
    private static final HistorySubject SERVER =
            new HistorySubject(HistorySubject.Kind.SERVER, "", "");

    @Test
    void wordsALifecycleEventAlike() {
        var event = live(new Occurrence.Told("instance-updated"), WEB).entry();
        var stored =
                stored(new RecordedEntry.Reported("instance-updated"), WEB)
                        .on("m2")
                        .by(new RecordedEntry.Author("ada", "ada", "oidc", ""));
        var change = new RecordedEntry.ValueChange("limits.cpu", "1", "2", false);

        assertAlike(stored, new HistoryLine(event, List.of("m2"), List.of("ada")));
        assertThat(texts(HistoryTexts.row(stored.with(List.of(change)))))
                .contains("Instance changed: web · on m2 · by ada · limits.cpu 1 → 2");
    }

    @Test
    void leavesOutTheIdOfAToken() {
        var operation = new HistorySubject(HistorySubject.Kind.OTHER, "", "4f1c");
        var stored = stored(new RecordedEntry.Reported("token-ended"), operation);

        assertThat(texts(HistoryTexts.row(stored))).contains("Token used, revoked or expired: ");
    }

    @Test
    void wordsAMembersStatusAlike() {
        var before = MemberStatus.OFFLINE;
        var after = MemberStatus.ONLINE;

        assertAlike(
                stored(new RecordedEntry.StatusChange(before, after, "Fully operational"), M2),
                live(new Occurrence.StatusChanged(before, after, "Fully operational"), M2));
    }

    @ParameterizedTest
    @EnumSource
    void wordsAFailureOnAnInstanceAlike(OperationWork.Verb verb) {
        assertFailsAlike(
                verb.name().toLowerCase(Locale.ROOT).replace("_", ""),
                new OperationWork.OnInstance(verb, new InstanceKey("default", "web")),
                WEB);
    }

    @Test
    void wordsAFailureOnAMemberAlike() {
        assertFailsAlike("evacuating", new OperationWork.Evacuating("m2"), M2);
        assertFailsAlike("returning", new OperationWork.Restoring("m2"), M2);
        assertFailsAlike("healing", new OperationWork.Healing(), SERVER);
    }

    private static void assertFailsAlike(String name, OperationWork work, HistorySubject subject) {
        assertAlike(
                stored(new RecordedEntry.FailedOperation(name, "", "No space"), subject),
                live(new Occurrence.OperationFailed(work, "No space"), subject));
    }

    private static void assertAlike(RecordedEntry stored, HistoryLine live) {
        assertThat(texts(HistoryTexts.row(stored)))
                .isEqualTo(texts(HistoryTexts.row(live, new KnownNames())));
    }

    private static List<String> texts(PastEvent row) {
        return Stream.of(Language.values())
                .map(language -> new Messages(language, Clock.systemUTC()))
                .map(messages -> messages.text(row.what()) + ": " + messages.text(row.detail()))
                .toList();
    }

    private static HistoryLine live(Occurrence occurrence, HistorySubject subject) {
        var severity = HistoryEntry.Severity.INFO;
        var entry =
                new HistoryEntry(
                        1, Instant.EPOCH, severity, occurrence, subject, "", Optional.empty());
        return new HistoryLine(entry, List.of(), List.of());
    }

    private static RecordedEntry stored(RecordedEntry.Content content, HistorySubject subject) {
        return RecordedEntry.of(Instant.EPOCH, Tone.NEUTRAL, content, subject);
    }
}
