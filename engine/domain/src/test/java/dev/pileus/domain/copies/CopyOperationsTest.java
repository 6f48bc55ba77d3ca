package dev.pileus.domain.copies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.Operation;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.copies.CopyOperations.CopyJob;
import dev.pileus.domain.copies.CopyOperations.CopySubject;
import dev.pileus.domain.operations.OperationsService;
import dev.pileus.domain.operations.TokenOperations;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CopyOperationsTest {
    private static final CopySubject SUBJECT =
            new CopySubject("Copying", "default", "instances", "/1.0/instances/c1");
    private static final String URL = "https://example.org:8443/1.0/operations/" + new UUID(0, 1);
    private static final Map<String, String> SECRETS = Map.of("control", "a", "fs", "b");

    @TempDir Path folder;
    private LocalDatabase database;
    private OperationsService operations;
    private CopyOperations copies;
    private final BlockingQueue<ByteBuffer> script = new LinkedBlockingQueue<>();

    /// Plays the other server: yields the script, and then hangs up.
    private final class ScriptedSocket implements CopySocket {
        @Override
        public void send(ByteBuffer bytes) {}

        @Override
        public Optional<ByteBuffer> receive(Duration timeout) throws IOException {
            return Optional.of(Optional.ofNullable(script.poll()).orElseThrow(EOFException::new));
        }

        @Override
        public void close() {}
    }

    @BeforeEach
    void start() {
        database = TestDatabase.cluster(folder, "m1");
        var here = TestDatabase.member(1, "m1");
        var events = TestDatabase.silence();
        var clock = Clock.systemUTC();
        var tokens = new TokenOperations(here, events, clock, UUID::randomUUID);
        operations = new OperationsService(database, here, events, clock, UUID::randomUUID, tokens);
        copies =
                new CopyOperations(
                        database,
                        operations,
                        (_, _, _) -> new ScriptedSocket(),
                        () -> UUID.randomUUID().toString(),
                        Duration.ZERO);
    }

    @AfterEach
    void stop() {
        operations.close();
        database.close();
    }

    @Test
    void letsSecretsExpire() {
        var operation = copies.start(SUBJECT, Optional.empty(), CopyLink::confirm);
        var channels = operations.serverChannels(operation.id()).orElseThrow();

        assertThat(error(operation)).contains("Timed out");
        assertThat(channels.secrets()).containsOnlyKeys("control", "fs");
        assertThat(channels.secrets().values()).noneMatch(channels::isOpenFor);
    }

    @Test
    void succeedsOnlyWithTheConfirmationOfTheTarget() {
        greet();
        assertThat(run(CopyLink::awaitConfirmation)).contains("was lost");

        greet();
        frame('e', "");
        assertThat(run(CopyLink::awaitConfirmation)).isEmpty();
    }

    @Test
    void refusesOtherProtocolsAndVersions() {
        script.add(ByteBuffer.wrap(new byte[] {0x08, 0}));
        assertThat(run(CopyLink::awaitConfirmation)).isEqualTo(CopyGreeting.REFUSAL);

        script.add(CopyGreeting.of(CopyGreeting.VERSION + 1));
        assertThat(run(CopyLink::awaitConfirmation)).contains("upgrade the older one");
    }

    @Test
    void reportsTheFailureOfTheOtherServerWithoutControlCharacters() {
        greet();
        frame('f', "No\u001bspace");

        assertThat(run(CopyLink::awaitConfirmation)).isEqualTo("No space");
    }

    @Test
    void refusesOversizedFramesAndStreams() {
        greet();
        script.add(ByteBuffer.allocate(5).put(CopyFrames.DATA).putInt(Integer.MAX_VALUE).flip());
        assertThat(run(CopyLink::awaitConfirmation)).contains("invalid message");

        greet();
        frame('d', "12345");
        assertThat(
                        run(link ->
                                assertThatThrownBy(link.receiveStream(4)::read)
                                        .hasMessageContaining("invalid message")))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "[]",
                "{}",
                "{\"volume_snapshots\": [null]}",
                "{\"volume_snapshots\": [], \"instance\": {}}"
            })
    void refusesMalformedOffers(String offer) {
        greet();
        frame('j', offer);

        assertThat(run(link -> CopyOffer.receive(link, false))).contains("invalid message");
    }

    @Test
    void refusesOffersOfAnotherKindOrWithASnapshotTwice() {
        greet();
        frame('j', "{\"volume_snapshots\": []}");
        assertThat(run(link -> CopyOffer.receive(link, true))).contains("cannot be copied");

        greet();
        frame('j', "{\"volume_snapshots\": [{\"name\": \"s\"}, {\"name\": \"s\"}]}");
        assertThat(run(link -> CopyOffer.receive(link, false))).contains("twice");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://example.org",
                "https://a@example.org",
                "https://example.org/x",
                "https://example.org?",
                ""
            })
    void connectsOnlyToOperations(String server) {
        var remote =
                new RemoteOperation(server + "/1.0/operations/" + new UUID(0, 1), "PEM", SECRETS);

        assertThatThrownBy(() -> copies.start(SUBJECT, Optional.of(remote), CopyLink::confirm))
                .hasMessageContaining("must be https://HOST");
    }

    private void greet() {
        script.add(CopyGreeting.of(CopyGreeting.VERSION));
    }

    private void frame(char type, String content) {
        var bytes = content.getBytes(StandardCharsets.UTF_8);
        script.add(
                ByteBuffer.allocate(5 + bytes.length)
                        .put((byte) type)
                        .putInt(bytes.length)
                        .put(bytes)
                        .flip());
    }

    private String run(CopyJob job) {
        return error(
                copies.start(SUBJECT, Optional.of(new RemoteOperation(URL, "PEM", SECRETS)), job));
    }

    private String error(Operation operation) {
        return operations.await(operation.id(), Duration.ofMinutes(1)).err();
    }
}
