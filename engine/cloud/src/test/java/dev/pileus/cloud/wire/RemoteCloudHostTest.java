package dev.pileus.cloud.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.pileus.cloud.CephAdmin;
import dev.pileus.cloud.CephSetup;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudHost;
import dev.pileus.cloud.DaemonSetup;
import dev.pileus.cloud.HostSetup;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.wire.WireJson.Reply;
import dev.pileus.cloud.wire.WireJson.Request;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class RemoteCloudHostTest {
    private static final Set<Class<?>> PARTS =
            Set.of(HostSetup.class, DaemonSetup.class, CephSetup.class, CephAdmin.class);
    private static final Heartbeat IMPATIENT = new Heartbeat(Duration.ofMillis(10), 3);
    private static final Duration LONG = Duration.ofMinutes(5);

    private final ScriptedHost server = new ScriptedHost();
    private final CountDownLatch entered = new CountDownLatch(1);
    private final CountDownLatch interrupted = new CountDownLatch(1);
    private final Socket near;
    private final Socket far;

    RemoteCloudHostTest() throws IOException {
        try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            near = new Socket(listener.getInetAddress(), listener.getLocalPort());
            far = listener.accept();
        }
        server.on("HostSetup.clock", () -> Instant.EPOCH);
        server.on("CephAdmin.purge", this::block);
    }

    @AfterEach
    void disconnect() throws IOException {
        near.close();
        far.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void carriesTheArgumentsAndTheResultOfEveryMethod(boolean full) throws Exception {
        var remote = connect();
        var samples = new SampleValues(full);
        for (var part : CloudHost.class.getMethods()) {
            for (var method : part.getReturnType().getMethods()) {
                var name = part.getReturnType().getSimpleName() + "." + method.getName();
                var arguments =
                        Arrays.stream(method.getGenericParameterTypes()).map(samples::of).toList();
                var result =
                        method.getReturnType() == void.class
                                ? null
                                : samples.of(method.getGenericReturnType());
                server.on(name, () -> result);

                assertThat(method.invoke(part.invoke(remote), arguments.toArray()))
                        .as(name)
                        .isEqualTo(result);
                assertThat(server.calls.getLast().name()).isEqualTo(name);
                assertThat(server.calls.getLast().arguments()).as(name).isEqualTo(arguments);
            }
        }
        assertThat(server.calls).hasSizeGreaterThan(30);
    }

    @Test
    void keepsTheNoticeOfAFailure() throws IOException {
        server.on(
                "HostSetup.inspect",
                () -> {
                    throw CloudException.of("host.some", Path.of("some/disk"), 3);
                });

        var failure = failureOf(connect().host()::inspect);

        assertThat(failure.notice())
                .isEqualTo(Notice.error("host.some", Path.of("some/disk").toString(), 3));
        assertThat(failure.isConnectionLost()).isFalse();
    }

    @Test
    void reportsAnUnexpectedExceptionAndGoesOn() throws IOException {
        server.on(
                "HostSetup.inspect",
                () -> {
                    throw new IllegalStateException("broken");
                });
        var remote = connect();

        assertThat(failureOf(remote.host()::inspect)).hasMessageContaining("broken");
        assertThat(remote.host().clock()).isEqualTo(Instant.EPOCH);
    }

    @Test
    void answersWhileAnotherCallRunsAndCancelsOnlyTheInterruptedOne() throws Exception {
        var remote = connect();
        var keptFlag = new CompletableFuture<Boolean>();
        var caller =
                Thread.startVirtualThread(() -> {
                    var failure = failureOf(() -> remote.cephAdmin().purge("a"));
                    keptFlag.complete(failure.isConnectionLost() && Thread.interrupted());
                });
        entered.await();
        assertThat(remote.host().clock()).isEqualTo(Instant.EPOCH);

        caller.interrupt();

        interrupted.await();
        assertThat(keptFlag.get()).isTrue();
        assertThat(remote.host().clock()).isEqualTo(Instant.EPOCH);
    }

    @Test
    void aLostConnectionEndsTheCallOnBothSides() throws Exception {
        var serving = serve(Heartbeat.DEFAULT);
        var remote = client(Heartbeat.DEFAULT);
        var failure = inBackground(() -> failureOf(() -> remote.cephAdmin().purge("a")));
        entered.await();

        near.close();

        assertThat(failure.get().notice()).isEqualTo(Notice.error("session.lost", "srv"));
        assertThat(failure.get().isConnectionLost()).isTrue();
        assertThat(serving.get()).isFalse();
        assertThat(interrupted.getCount()).isZero();
        assertThat(failureOf(remote.host()::clock).isConnectionLost()).isTrue();
    }

    @Test
    void givesUpOnASilentServer() throws IOException {
        assertThat(failureOf(client(IMPATIENT).host()::clock).isConnectionLost()).isTrue();
    }

    @Test
    void givesUpOnASilentClient() throws Exception {
        assertThat(serve(IMPATIENT).get()).isFalse();
    }

    @Test
    void sendsHeartbeatsWhileACallRuns() throws Exception {
        var _ = serve(new Heartbeat(Duration.ofMillis(10), Integer.MAX_VALUE));
        var client = channel(near, LONG);
        client.write(
                new Request(1, "CephAdmin.purge(String)", List.of(WireJson.encode("a")), false));
        entered.await();

        for (int beat = 0; beat < 20; beat++) {
            assertThat(client.readFrame(1)).isEmpty();
        }
    }

    @Test
    void detectsADeadPeerWithin45SecondsByDefault() {
        var heartbeat = Heartbeat.DEFAULT;
        assertThat(heartbeat.interval().multipliedBy(heartbeat.misses() + 1L)).hasSeconds(45);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"HostSetup.getClass()", "CloudHost.close()", "HostSetup.finish(String)"})
    void refusesOtherMethodsAndMissingArguments(String method) throws IOException {
        var _ = serve(new Heartbeat(LONG, 1));
        var client = channel(near, LONG);

        client.write(new Request(1, method, List.of(), false));

        assertThat(client.read(Reply.class).failure())
                .contains(Notice.error("session.call.unknown", method));
        assertThat(server.calls).isEmpty();
    }

    @Test
    void failsOnlyTheCallWhoseMessageIsTooLarge() throws IOException {
        var huge = "x".repeat(FrameChannel.CALL_LIMIT);
        server.on("DaemonSetup.trustToken", () -> huge);
        var remote = connect();

        assertThat(failureOf(() -> remote.daemon().revoke(huge)).notice().key())
                .isEqualTo("session.call.tooLarge");
        assertThat(failureOf(() -> remote.daemon().trustToken("a")).notice().key())
                .isEqualTo("session.call.tooLarge");
        assertThat(remote.host().clock()).isEqualTo(Instant.EPOCH);
    }

    @ParameterizedTest
    @ValueSource(ints = {FrameChannel.CALL_LIMIT + 1, -1})
    void hangsUpOnTheLengthOfAnOversizedFrame(int length) throws Exception {
        var serving = serve(new Heartbeat(LONG, 1));

        near.getOutputStream().write(ByteBuffer.allocate(Integer.BYTES).putInt(length).array());

        assertThat(serving.get()).isFalse();
    }

    @Test
    void closesAChannelWhoseHandshakeTakesTooLong() {
        assertThatThrownBy(() -> channel(far, Duration.ofMillis(10)).read(Request.class))
                .isInstanceOf(IOException.class);
        assertThat(far.isClosed()).isTrue();
    }

    private Object block() {
        entered.countDown();
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            interrupted.countDown();
        }
        throw CloudException.of("some.interruption");
    }

    private CloudHost connect() throws IOException {
        var _ = serve(Heartbeat.DEFAULT);
        return client(Heartbeat.DEFAULT);
    }

    private CloudHost client(Heartbeat heartbeat) throws IOException {
        return RemoteCloudHost.over(new MessageLink(channel(near, LONG), heartbeat), "srv");
    }

    private CompletableFuture<Boolean> serve(Heartbeat heartbeat) throws IOException {
        var link = new MessageLink(channel(far, LONG), heartbeat);
        return inBackground(new CallDispatcher(link, server, PARTS, _ -> false)::serve);
    }

    private static FrameChannel channel(Socket socket, Duration handshakeTime) throws IOException {
        return new FrameChannel(
                socket.getInputStream(), socket.getOutputStream(), socket, handshakeTime);
    }

    private static <T> CompletableFuture<T> inBackground(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, Thread::startVirtualThread);
    }

    private static CloudException failureOf(Runnable call) {
        return catchThrowableOfType(CloudException.class, call::run);
    }
}
