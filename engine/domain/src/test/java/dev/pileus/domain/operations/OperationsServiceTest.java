package dev.pileus.domain.operations;

import static dev.pileus.domain.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.api.ApiException;
import dev.pileus.api.Event;
import dev.pileus.api.Operation;
import dev.pileus.database.Decision;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.domain.Clock;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.caller.Caller.Trust;
import dev.pileus.domain.events.EventHub;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OperationsServiceTest {
    private static final ThisMember HERE = ThisMember.standalone();
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @TempDir Path folder;
    private final Clock clock = new Clock();
    private final List<Operation> told = new CopyOnWriteArrayList<>();
    private LocalDatabase database;
    private final EventHub events = new EventHub(HERE, clock);
    private final TokenOperations tokens =
            new TokenOperations(HERE, events, clock, UUID::randomUUID);
    private OperationsService operations;

    @BeforeEach
    void open() {
        database = TestDatabase.standalone(folder);
        events.subscribe((event, local) -> note(event));
        operations = service();
    }

    private OperationsService service() {
        return new OperationsService(database, HERE, events, clock, UUID::randomUUID, tokens);
    }

    private void note(Event event) {
        event.operation().ifPresent(told::add);
    }

    @AfterEach
    void close() {
        operations.close();
        database.close();
    }

    @Test
    void listsNoTokenThatHasExpired() {
        var end = clock.instant().plusSeconds(3);
        var lasting = tokens.draft("Lasting", Map.of(), Map.of());
        database.change(_ -> tokens.store(lasting));
        database.change(
                _ -> tokens.store(tokens.draft("Brief", Map.of(), Map.of("expiresAt", end))));
        assertThat(operations.list("")).hasSize(2);

        clock.turn(Duration.ofSeconds(4));
        assertThat(operations.list("")).map(Operation::id).containsExactly(lasting.id());
    }

    @Test
    void runsWorkAndTellsHowFarItIs() {
        var operation =
                operations.start(
                        BackgroundTask.of(
                                        "Evacuating cluster member",
                                        progress -> progress.put("evacuation_progress", "half"))
                                .about("cluster", "/1.0/cluster/members/m1")
                                .in("web"));
        assertThat(operation.operationClass()).isEqualTo("task");
        assertThat(operation.location()).isEqualTo("none");
        assertThat(operation.createdAt()).isEqualTo(Clock.BEGIN);

        var ended = operations.await(operation.id(), TIMEOUT);
        assertThat(ended.status()).isEqualTo("Success");
        assertThat(ended.statusCode()).isEqualTo(200);
        assertThat(ended.progress()).isEqualTo("half");
        assertThat(ended.resources()).containsEntry("cluster", List.of("/1.0/cluster/members/m1"));
        assertThat(told)
                .extracting(Operation::status)
                .containsExactly("Running", "Running", "Success");
    }

    @Test
    void failsWithTheWordsOfTheRefusal() {
        var refused =
                operations.start(
                        BackgroundTask.of(
                                "Failing",
                                progress -> {
                                    throw new ApiException(400, "Not like this");
                                }));
        var ended = operations.await(refused.id(), TIMEOUT);
        assertThat(ended.status()).isEqualTo("Failure");
        assertThat(ended.err()).isEqualTo("Not like this");
    }

    @Test
    void endsWhateverEndsTheWork() {
        var broken =
                operations.start(
                        BackgroundTask.of(
                                "Failing",
                                progress -> {
                                    throw new StackOverflowError();
                                }));
        assertThat(operations.await(broken.id(), TIMEOUT).status()).isEqualTo("Failure");
    }

    @Test
    void tellsWhyAFileCannotBeWrittenButNotWhereItIs() {
        assertThat(failure(new FileSystemException("/var/lib/p", null, "No space left on device")))
                .isEqualTo("No space left on device");
        assertThat(failure(new NoSuchFileException("/var/lib/p")))
                .isEqualTo("Internal error: see the server's log");
        assertThat(failure(new IOException("tar: /var/lib/p: Cannot open")))
                .isEqualTo("Internal error: see the server's log");
    }

    private String failure(IOException cause) {
        var failed =
                operations.start(
                        BackgroundTask.of(
                                "Failing",
                                progress -> {
                                    throw new UncheckedIOException(cause);
                                }));
        return operations.await(failed.id(), TIMEOUT).err();
    }

    @Test
    void aLimitedClientHasOnlySoManyUnderWay() {
        var release = new CountDownLatch(1);
        var waiting = BackgroundTask.of("Waiting", progress -> release.await()).in("web");
        var guest = limited("guest");
        var started = new ArrayList<Operation>();
        for (var i = 0; i < 64; i++) {
            started.add(guest.call(() -> operations.start(waiting)));
        }
        assertRefused(
                429,
                "64 operations of this client are running: wait until some of them have ended",
                () -> guest.call(() -> operations.start(waiting)));
        started.add(limited("other").call(() -> operations.start(waiting)));
        release.countDown();
        assertThat(started).allSatisfy(this::assertSucceeds);
        assertSucceeds(guest.call(() -> operations.start(waiting)));
    }

    private void assertSucceeds(Operation operation) {
        assertThat(operations.await(operation.id(), TIMEOUT).status()).isEqualTo("Success");
    }

    private static Caller limited(String name) {
        return new Caller(name, "tls", "192.0.2.1:1", new Trust.Restricted(Set.of("web")));
    }

    @Test
    void waitsNoLongerThanAsked() {
        var release = new CountDownLatch(1);
        var running = operations.start(BackgroundTask.of("Waiting", progress -> release.await()));
        assertThat(operations.await(running.id(), Duration.ofMillis(1)).status())
                .isEqualTo("Running");
        release.countDown();
        assertThat(operations.await(running.id(), TIMEOUT).status()).isEqualTo("Success");
    }

    @Test
    void cancelsOnlyWhatCanBeCancelled() {
        var never = new CountDownLatch(1);
        var stubborn = operations.start(BackgroundTask.of("Stubborn", progress -> never.await()));
        assertRefused(
                400, "This operation can't be cancelled", () -> operations.cancel(stubborn.id()));
        var soft =
                operations.start(
                        BackgroundTask.of("Soft", progress -> never.await()).canBeCancelled());
        assertThat(soft.mayCancel()).isTrue();
        operations.cancel(soft.id());
        var ended = operations.await(soft.id(), TIMEOUT);
        assertThat(ended.status()).isEqualTo("Cancelled");
        assertThat(ended.mayCancel()).isFalse();
    }

    @Test
    void keepsWhatHasEndedForFiveSeconds() {
        var operation = operations.start(BackgroundTask.of("Short", progress -> {}));
        assertThat(operations.await(operation.id(), TIMEOUT).isFinished()).isTrue();
        clock.turn(OperationsService.RETENTION);
        assertThat(operations.get(operation.id()).isFinished()).isTrue();
        clock.turn(Duration.ofMillis(1));
        assertRefused(404, "Operation not found", () -> operations.get(operation.id()));
        assertThat(operations.list("")).isEmpty();
    }

    @Test
    void notesWhoWorksOnWhatWhileItLasts() {
        var release = new CountDownLatch(1);
        var running = operations.start(BackgroundTask.of("Noted", progress -> release.await()));
        assertThat(operations.memberOf(running.id())).contains("none");
        assertThat(operations.busyMembers()).containsExactly("none");
        operations.start(BackgroundTask.of("Ends with it", progress -> release.await()));
        release.countDown();
        await().untilAsserted(() -> assertThat(operations.memberOf(running.id())).isEmpty());
        await().untilAsserted(() -> assertThat(operations.busyMembers()).isEmpty());
    }

    @Test
    void forgetsWhatAnEarlierDaemonWasBusyWithButNoToken() {
        var never = new CountDownLatch(1);
        var lost = operations.start(BackgroundTask.of("Lost", progress -> never.await()));
        var token = storedToken();

        var next = service();
        next.forgetEarlier();

        assertThat(next.find(lost.id())).isEmpty();
        assertThat(next.memberOf(lost.id())).isEmpty();
        assertThat(next.get(token.id()).status()).isEqualTo("Running");
        next.close();
    }

    @Test
    void worksInTheNameOfWhoAskedForIt() {
        var seen = new AtomicReference<String>("");
        var operation =
                Caller.local("ann")
                        .call(() ->
                                operations.start(
                                        BackgroundTask.of(
                                                "Asking",
                                                progress ->
                                                        seen.set(
                                                                Caller.current()
                                                                        .orElseThrow()
                                                                        .username()))));
        assertThat(operations.await(operation.id(), TIMEOUT).status()).isEqualTo("Success");
        assertThat(seen).hasValue("ann");
    }

    @Test
    void listsByProject() {
        var never = new CountDownLatch(1);
        operations.start(BackgroundTask.of("Web", progress -> never.await()).in("web"));
        operations.start(BackgroundTask.of("Server", progress -> never.await()));
        assertThat(descriptions("web")).containsExactlyInAnyOrder("Web", "Server");
        assertThat(descriptions("default")).containsExactly("Server");
        assertThat(descriptions("")).hasSize(2);
    }

    private List<String> descriptions(String project) {
        return operations.list(project).stream().map(Operation::description).toList();
    }

    @Test
    void revokesTokensAndShowsThemForAWhile() {
        var token = storedToken();
        assertThat(operations.list(""))
                .extracting(Operation::operationClass)
                .containsExactly("token");
        assertThat(operations.get(token.id()).text("secret")).isEqualTo("s");

        operations.cancel(token.id());

        assertThat(operations.get(token.id()).status()).isEqualTo("Cancelled");
        assertRefused(404, "Operation not found", () -> operations.cancel(token.id()));
        clock.turn(OperationsService.RETENTION.plusMillis(1));
        assertThat(operations.find(token.id())).isEmpty();
    }

    @Test
    void neverPrintsASecret() {
        assertThat(storedToken().toString()).doesNotContain("secret");
    }

    @Test
    void countsRunningTasksThatTheCallerCannotSee() throws Exception {
        var end = new CountDownLatch(1);
        var _ = operations.start(BackgroundTask.of("Waiting", _ -> end.await()).in("default"));
        assertThat(Caller.stranger("").call(operations::countRunning)).isOne();
        end.countDown();
        await().atMost(TIMEOUT.multipliedBy(3)).until(() -> operations.countRunning() == 0);
    }

    private Token storedToken() {
        var token = tokens.draft("Issuing client token", Map.of(), Map.of("secret", "s"));
        database.decide(reader -> new Decision<>(tokens.store(token), token));
        return token;
    }
}
