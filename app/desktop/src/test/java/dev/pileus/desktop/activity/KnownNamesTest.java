package dev.pileus.desktop.activity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Certificate;
import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.model.history.History.HistoryEntry;
import dev.pileus.model.history.History.Occurrence;
import dev.pileus.model.history.HistoryLine;
import dev.pileus.model.history.HistorySubject;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KnownNamesTest {
    private static final String KNOWN = "5f3a".repeat(16);
    private static final String NAMELESS = "07de".repeat(16);

    private final KnownNames names = new KnownNames();

    @BeforeEach
    void learn() {
        names.learnClients(List.of(certificate("alice-laptop", KNOWN), certificate("", NAMELESS)));
    }

    @Test
    void callsAClientByTheNameOfItsCertificate() {
        assertThat(names.client(KNOWN)).isEqualTo("alice-laptop");
    }

    @Test
    void showsTheBeginningOfAFingerprintWithoutAName() {
        assertThat(names.client(NAMELESS)).isEqualTo("07de07de07de");
        assertThat(names.client("91bc".repeat(16))).isEqualTo("91bc91bc91bc");
    }

    @Test
    void leavesOtherNamesAlone() {
        assertThat(names.client("root")).isEqualTo("root");
    }

    @Test
    void namesACertificateThatIsGone() {
        names.learnClients(List.of());

        assertThat(line("certificate-deleted", HistorySubject.Kind.CERTIFICATE, KNOWN))
                .isEqualTo("Certificate deleted: alice-laptop");
    }

    @Test
    void tellsOfTokensWithoutTheirUrlOrId() {
        var token = Map.of("id", "4f1c", "class", "token", "metadata", Map.of("serverName", "m4"));
        names.learnOperations(List.of(Json.mapper().convertValue(token, Operation.class)));
        var ended = Map.of("id", "4f1c", "class", "token", "description", "Executing operation");
        names.learnOperations(List.of(Json.mapper().convertValue(ended, Operation.class)));
        names.learnOperations(List.of());

        var kind = HistorySubject.Kind.OTHER;
        assertThat(line("cluster-token-created", kind, "members"))
                .isEqualTo("Join token created: ");
        assertThat(line("operation-cancelled", kind, "4f1c"))
                .isEqualTo("Token used, revoked or expired: m4");
        assertThat(line("operation-cancelled", kind, "77aa")).isEqualTo("Operation cancelled: ");
    }

    private String line(String action, HistorySubject.Kind kind, String name) {
        var entry =
                new HistoryEntry(
                        1,
                        Instant.EPOCH,
                        HistoryEntry.Severity.INFO,
                        new Occurrence.Told(action),
                        new HistorySubject(kind, "", name),
                        "",
                        Optional.empty());
        var row = HistoryTexts.row(new HistoryLine(entry, List.of(), List.of()), names);
        var messages = new Messages(Language.ENGLISH, Clock.systemUTC());
        return messages.text(row.what()) + ": " + messages.text(row.detail());
    }

    private static Certificate certificate(String name, String fingerprint) {
        return new Certificate(name, "client", false, List.of(), "", "", fingerprint);
    }
}
