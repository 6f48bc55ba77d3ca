package dev.pileus.desktop.connections.wizard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.TrustToken;
import dev.pileus.client.Endpoint;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.desktop.LockedKeys;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.connections.wizard.ConnectInputs.Way;
import dev.pileus.desktop.wizards.WizardWorkflow.State;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConnectWorkflowTest {
    private static final Fingerprint OTHER = new Fingerprint("ab".repeat(32));

    @TempDir private Path directory;
    private final Screen screen = new Screen();
    private final List<ConnectWorkflow.Result> finished = new ArrayList<>();
    private ConnectServices services;
    private StockRemotes remotes;
    private ConnectWorkflow workflow;

    @BeforeEach
    void begin() throws IOException {
        services =
                ConnectServices.in(
                        directory,
                        InstantSource.system(),
                        () -> new FoundRemotes(List.of(), List.of()));
        remotes = new StockRemotes(services.remotes(), screen.tasks(), new Lifetime());
        workflow = new ConnectWorkflow(services, remotes, screen.tasks(), finished::add);
    }

    @AfterEach
    void end() {
        workflow.close();
        assertThat(finished).isEmpty();
    }

    @Test
    void waitsForAnAddressThatCanBeOne() {
        workflow.inputs().way.set(Way.ADDRESS);
        assertThat(workflow.isReady()).isFalse();
        workflow.inputs().address.set("not an address");
        assertThat(workflow.isReady()).isFalse();
        assertThat(workflow.inputs().addressFault()).isPresent();
        workflow.inputs().address.set("10.0.0.1");
        assertThat(workflow.isReady()).isTrue();
        assertThat(workflow.inputs().addressFault()).isEmpty();
    }

    @Test
    void doesNotGoOnWithAnExpiredToken() {
        workflow.inputs().way.set(Way.TOKEN);
        workflow.inputs().token.set(token(Instant.parse("2020-01-01T00:00:00Z")));
        workflow.next();
        assertThat(state().waiting()).isEmpty();
        assertThat(workflow.isReady()).isFalse();
    }

    @Test
    void saysThatNothingListensAndForgetsItOnceSomethingElseIsTyped() throws Exception {
        reach("127.0.0.1:" + HostileServer.freePort());
        assertThat(headline()).isEqualTo("connect.fail.nothingListens");
        assertThat(state().error().orElseThrow().words().toString())
                .contains("GET /1.0", "127.0.0.1");
        workflow.inputs().address.set("127.0.0.1:1");
        assertThat(state().error()).isEmpty();
    }

    @Test
    void saysThatThereIsNoSocket() throws Exception {
        workflow.inputs().way.set(Way.SOCKET);
        workflow.inputs().socket.set(directory.resolve("none").toString());
        next();
        assertThat(headline()).isEqualTo("connect.fail.noSocket");
    }

    @Test
    void goesOnOnlyWhenTheFingerprintIsNotAnotherOne() throws Exception {
        try (var server = HostileServer.html()) {
            reach(server.address());
            var compare = (ConnectPage.Compare) state().page();
            assertThat(workflow.isReady()).isTrue();
            workflow.inputs().expected.set(OTHER.hex());
            assertThat(workflow.isReady()).isFalse();
            workflow.next();
            assertThat(state()).isEqualTo(restingAt(compare));
            workflow.inputs().expected.set(compare.fingerprint().hex().toUpperCase(Locale.ROOT));
            next();
            assertThat(headline()).isEqualTo("connect.fail.notAServer");
        }
    }

    @Test
    void keepsWhatWasTypedOnTheWayBack() throws Exception {
        try (var server = HostileServer.html()) {
            reach(server.address());
            workflow.inputs().expected.set("abc");
            workflow.back();
            assertThat(state().page()).isEqualTo(new ConnectPage.Choose());
            assertThat(workflow.inputs().address.get()).isEqualTo(server.address());
            assertThat(workflow.inputs().expected.get()).isEqualTo("abc");
            assertThat(workflow.canGoBack()).isFalse();
        }
    }

    @Test
    void endsAtAnotherCertificateThanThePinnedOne() throws Exception {
        try (var server = HostileServer.html()) {
            services.book().save(connection(server.address(), new IdentityChoice.Own()));
            reach(server.address());
            var mismatch = (ConnectPage.Mismatch) state().page();
            assertThat(mismatch.expected()).isEqualTo(OTHER);
            assertThat(mismatch.presented()).isNotEqualTo(OTHER);
            assertThat(workflow.isReady()).isFalse();
            workflow.next();
            assertThat(state().page()).isEqualTo(mismatch);
        }
    }

    @Test
    void stopsWaitingForASilentServer() throws Exception {
        try (var server = HostileServer.silent()) {
            begin("https://" + server.address());
            screen.until(() -> state().waiting().isPresent());
            workflow.stop();
            assertThat(state()).isEqualTo(restingAt(new ConnectPage.Choose()));
            assertThat(workflow.inputs().address.get()).contains(server.address());
        }
    }

    @Test
    void asksForThePassphraseOfAKeyUntilItIsRight() throws Exception {
        var picked = pickWithLockedKey();
        assertThat(state().page())
                .isEqualTo(new ConnectPage.Unlock(picked, directory.resolve("stock/client.key")));
        assertThat(workflow.isReady()).isFalse();
        workflow.inputs().passphrase.set("wrong");
        next();
        assertThat(headline()).isEqualTo("connect.fail.key.passphrase");
        workflow.inputs().passphrase.set(LockedKeys.PASSPHRASE);
        next();
        assertThat(headline()).isEqualTo("connect.fail.nothingListens");
        assertThat(state().page()).isEqualTo(new ConnectPage.Reach(picked));
        assertThat(workflow.inputs().passphrase.get()).isEmpty();
    }

    @Test
    void offersItsOwnCertificateInsteadOfAStockKeyAndKeepsTheMarks() throws Exception {
        var files = LockedKeys.in(directory.resolve("stock"));
        Files.writeString(files.key(), "damaged");
        var mark = new ConnectionMark(ConnectionMark.Purpose.PRODUCTION, true);
        try (var server = HostileServer.html()) {
            var picked = connection(server.address(), new IdentityChoice.Files(files)).marked(mark);
            workflow =
                    ConnectWorkflow.opening(
                            picked,
                            Route.ENVIRONMENT,
                            services,
                            remotes,
                            screen.tasks(),
                            finished::add);
            settle();
            assertThat(headline()).isEqualTo("connect.fail.key.malformed");
            state().error().flatMap(WizardError::remedy).orElseThrow().run().run();
            settle();
            var retried = ((ConnectPage.Mismatch) state().page()).connection();
            assertThat(retried.identity()).isEqualTo(new IdentityChoice.Own());
            assertThat(retried.mark()).isEqualTo(mark);
        }
    }

    private SavedConnection pickWithLockedKey() throws Exception {
        var key = new IdentityChoice.Files(LockedKeys.in(directory.resolve("stock")));
        var picked = connection("127.0.0.1:" + HostileServer.freePort(), key);
        workflow =
                ConnectWorkflow.opening(
                        picked,
                        Route.ENVIRONMENT,
                        services,
                        remotes,
                        screen.tasks(),
                        finished::add);
        settle();
        return picked;
    }

    private void reach(String address) throws InterruptedException {
        begin(address);
        settle();
    }

    private void begin(String address) {
        workflow.inputs().way.set(Way.ADDRESS);
        workflow.inputs().address.set(address);
        workflow.next();
    }

    private void next() throws InterruptedException {
        workflow.next();
        settle();
    }

    private void settle() throws InterruptedException {
        screen.until(() -> state().waiting().isEmpty());
    }

    private static State<ConnectPage> restingAt(ConnectPage page) {
        return new State<>(page, Optional.empty(), Optional.empty());
    }

    private State<ConnectPage> state() {
        return workflow.state().get();
    }

    private String headline() {
        return ((Phrase.Keyed) state().error().orElseThrow().headline()).key();
    }

    private static SavedConnection connection(String address, IdentityChoice identity) {
        return new SavedConnection(
                "prod", List.of(Endpoint.parse(address)), Optional.of(OTHER), identity, "");
    }

    private static String token(Instant expiry) {
        return new TrustToken("me", OTHER.hex(), List.of("127.0.0.1:1"), "secret", expiry).encode();
    }
}
