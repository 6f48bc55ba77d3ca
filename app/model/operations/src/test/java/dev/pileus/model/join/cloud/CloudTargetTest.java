package dev.pileus.model.join.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.client.Endpoint;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.cloud.CloudException;
import dev.pileus.model.change.Consent;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.OwnIdentity;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.join.cloud.BuildProgress.State;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CloudTargetTest {
    private static final Clock CLOCK =
            Clock.fixed(Instant.parse("2026-01-01T00:00:00Z"), ZoneOffset.UTC);
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, CLOCK);

    private final FakeLan lan = new FakeLan(CLOCK);
    private final List<BuildProgress> progress = new CopyOnWriteArrayList<>();
    private final ConnectionBook book;
    private final OwnIdentity own;
    private final CloudTarget target;
    private final CloudReview review;

    CloudTargetTest(@TempDir Path directory) throws IOException {
        book = ConnectionBook.in(directory);
        own = new OwnIdentity(directory, new ClientCertificates(CLOCK, new SecureRandom()), "me");
        target = CloudTarget.newCluster(own, "me", book);
        List.of("a", "b", "c").forEach(lan::join);
        review = new CloudReview(CloudChoices.proposed(lan.survey(), "id"));
    }

    @Test
    void changesNothingWithoutConsent() throws IOException {
        assertThat(BuildProgress.failure(target.build(review, false, Consent.NONE, progress::add)))
                .isPresent();
        assertThat(lan.calls).isEmpty();
    }

    @Test
    void savesThePinnedConnectionOnceAndBesideOneOfTheSameName() throws IOException {
        var other =
                new SavedConnection(
                        "a",
                        List.of(Endpoint.parse("192.0.2.99:8443")),
                        Optional.empty(),
                        new IdentityChoice.Own(),
                        "");
        ConnectionBook.in(book.directory()).save(other);
        var outcome = target.build(review, true, Consent.NONE, progress::add);
        assertThat(lan.calls).contains("a trust");
        assertThat(target.finish(outcome).connection()).contains("a-2");
        assertThat(target.finish(outcome).connection()).contains("a-2");
        assertThat(book.connections()).hasSize(2).contains(other);
        var saved = book.named("a-2").orElseThrow();
        assertThat(saved.pin()).contains(new Fingerprint(FakeServer.FINGERPRINT));
        assertThat(saved.endpoints()).hasSize(3);
        assertThat(progress.getLast().rows())
                .flatExtracting(BuildProgress.Row::phases)
                .containsOnly(State.DONE, State.ABSENT);
    }

    @Test
    void namesTheServerThatFailsAndErasesNoDiskTwice() throws IOException {
        lan.beforeCall(call -> {
            if (call.equals("b addOsd")) {
                throw CloudException.of("os.interrupted");
            }
        });
        var failure =
                BuildProgress.failure(target.build(review, true, Consent.NONE, progress::add))
                        .orElseThrow();
        assertThat(ENGLISH.text(failure.headline())).contains("b: ", "/dev/sdc");
        assertThat(progress.getLast().rows())
                .filteredOn(row -> row.phases().contains(State.FAILED))
                .extracting(row -> ENGLISH.text(row.name()))
                .containsExactly("b");

        assertThat(progress.getLast().isComplete()).isFalse();

        lan.beforeCall(_ -> {});
        var again = new CloudReview(review.choices().afterFailure(lan.survey()));
        assertThat(again.erasesNoMoreThan(review)).isTrue();
        assertThat(target.build(again, true, Consent.NONE, progress::add).isDone()).isTrue();
        assertThat(lan.calls)
                .filteredOn(call -> call.contains("claimDisk"))
                .hasSize(6)
                .doesNotHaveDuplicates();
    }

    @Test
    void erasesDisksForAProductionClusterOnlyOnceThatIsConfirmed() throws IOException {
        try (var connection = production(false)) {
            var marked = CloudTarget.openCluster(connection);

            assertThatThrownBy(() -> marked.build(review, true, Consent.NONE, progress::add))
                    .extracting(NoticeTexts::of)
                    .isEqualTo(Phrase.of("plan.refused.production"));
            assertThat(lan.calls).isEmpty();

            assertThat(
                            marked.build(review, true, Consent.NONE.onProduction(), progress::add)
                                    .isDone())
                    .isTrue();
        }
    }

    @Test
    void erasesNoDiskThroughAReadOnlyConnection() throws IOException {
        try (var connection = production(true)) {
            var marked = CloudTarget.openCluster(connection);
            var consent = Consent.NONE.onProduction();

            assertThatThrownBy(() -> marked.build(review, true, consent, progress::add))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("read-only");
            assertThat(lan.calls).isEmpty();
        }
    }

    private ClusterConnection production(boolean readOnly) {
        var socket = new Endpoint.Unix(book.directory().resolve("unix.socket"));
        var saved =
                new SavedConnection(
                        "live", List.of(socket), Optional.empty(), new IdentityChoice.Own(), "");
        var connector =
                new Connector(book, () -> new FoundRemotes(List.of(), List.of()), own, CLOCK);
        var connection = ((Opening.Opened) connector.openUnanswered(saved)).cluster();
        connection.mark(new ConnectionMark(ConnectionMark.Purpose.PRODUCTION, readOnly));
        return connection;
    }

    @Test
    void endsEachSearchThatIsReplacedOrClosed() {
        var search = new ServerSearch(lan, target, CLOCK);
        var first = search.start(() -> {});
        assertThat(search.start(() -> {}).passphrase()).isNotEqualTo(first.passphrase());
        assertThat(lan.openSearches()).isEqualTo(1);
        assertThat(first.isOpen(first.expires())).isFalse();
        search.close();
        search.start(() -> {});
        assertThat(lan.openSearches()).isZero();
    }
}
