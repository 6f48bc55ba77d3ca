package dev.pileus.domain.instances.exec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.domain.operations.OperationChannels.OperationChannel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
class ExecSessionTest {
    private final AtomicInteger numbers = new AtomicInteger();
    private final TestExecution execution = new TestExecution();

    @Test
    void carriesThreeStreams() {
        var session = ExecSession.piped(this::secret);
        var code = run(session);
        var input = new TestLine().say("one ").say("two").sayEnd();
        var output = new TestLine();
        var errors = new TestLine();
        connect(session, "0", input);
        connect(session, "1", output);
        connect(session, "2", errors);

        assertThat(code.join()).isZero();
        assertThat(output.heard).containsExactly("read one two", "");
        assertThat(errors.heard).containsExactly("oh", "");
        assertThat(execution.orders).contains("close");
    }

    @Test
    void aShortCommandWaitsForAnExpectedControlChannel() {
        var session = ExecSession.piped(this::secret);
        session.expectControl();
        var code = run(session);
        connect(session, "0", new TestLine().sayEnd());
        connect(session, "1", new TestLine());
        connect(session, "2", new TestLine());

        assertThat(code).failsWithin(Duration.ofMillis(200));
        connect(session, "control", new TestLine());

        assertThat(code.join()).isZero();
    }

    @Test
    void failsWhenTheInputIsCutOff() {
        var session = ExecSession.piped(this::secret);
        var code = run(session);
        var input = new TestLine().say("half");
        input.cutOff();
        connect(session, "0", input);
        connect(session, "1", new TestLine());
        connect(session, "2", new TestLine());

        assertThatThrownBy(code::join).hasMessageContaining("input of the command was cut off");
        assertThat(execution.orders).contains("end");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void succeedsOnlyOnceTheOutputIsRead(boolean breaks) {
        var session = ExecSession.piped(this::secret);
        session.confirmOutput();
        var code = run(session);
        var output = new TestLine();
        var errors = new TestLine();
        errors.read.countDown();
        connect(session, "0", new TestLine().say("x").sayEnd());
        connect(session, "1", output);
        connect(session, "2", errors);
        await().until(() -> output.heard.contains("read x"));
        assertThat(code).failsWithin(Duration.ofMillis(200));

        if (breaks) {
            output.hangUp();
        }
        output.read.countDown();

        if (breaks) {
            assertThatThrownBy(code::join)
                    .hasMessageContaining("output of the command was cut off");
        } else {
            assertThat(code.join()).isZero();
        }
    }

    @Test
    void obeysOrders() {
        var session = ExecSession.interactive(this::secret);
        var code = run(session);
        connect(
                session,
                "control",
                new TestLine()
                        .order("nonsense")
                        .order(
                                """
                                {"command":"window-resize","args":{"width":"100","height":"40"}}\
                                """)
                        .order("{\"command\":\"signal\",\"signal\":15}")
                        .order("{\"command\":\"signal\",\"signal\":1000}"));
        connect(session, "0", new TestLine());
        await().untilAsserted(() ->
                assertThat(execution.orders).containsExactly("size 100x40", "signal 15"));
        execution.closeInput();
        assertThat(code.join()).isZero();
    }

    @Test
    void endsTheCommandOfAClientThatIsGone() {
        var session = ExecSession.piped(this::secret);
        var code = run(session);
        var output = new TestLine();
        connect(session, "0", new TestLine().say("x").sayEnd());
        output.hangUp();
        connect(session, "1", output);
        connect(session, "2", new TestLine());
        assertThat(code.join()).isIn(0, 129);
        assertThat(execution.orders).contains("end", "close");
    }

    @Test
    void startsOnlyAfterTheSessionThatItReplaces() {
        var first = ExecSession.looking(this::secret);
        var second = ExecSession.looking(this::secret);
        second.replace(first);
        var code = run(second);
        connect(second, "0", new TestLine());
        connect(second, "control", new TestLine().order("{\"command\":\"signal\",\"signal\":15}"));
        assertThat(code).failsWithin(Duration.ofMillis(200));
        assertThat(execution.orders).isEmpty();

        assertThat(run(first)).failsWithin(Duration.ofSeconds(5));
        await().until(() -> execution.orders.contains("signal 15"));
        second.lines().close();
    }

    @Test
    void doesNotStartWhenItIsTakenOverFirst() {
        var session = ExecSession.interactive(this::secret);
        var code = run(session);
        session.lines().close();
        assertThat(code).failsWithin(java.time.Duration.ofSeconds(5));
        assertThat(execution.orders).isEmpty();
    }

    @Test
    void opensEachLineOnceAndOnlyWithItsSecret() {
        var session = ExecSession.interactive(this::secret);
        var secret = session.lines().secrets().get("0");
        assertThat(session.lines().secrets().values()).doesNotHaveDuplicates();
        assertThat(session.lines().isOpenFor("guess")).isFalse();
        assertThat(session.lines().isOpenFor(String.valueOf(secret))).isTrue();
        connect(session, "0", new TestLine());
        await().untilAsserted(() ->
                assertThat(session.lines().isOpenFor(String.valueOf(secret))).isFalse());
        session.lines().close();
    }

    private String secret() {
        return "secret" + numbers.incrementAndGet();
    }

    private CompletableFuture<Integer> run(ExecSession session) {
        var code = new CompletableFuture<Integer>();
        Thread.ofVirtual()
                .start(() -> {
                    try {
                        code.complete(session.run(() -> execution));
                    } catch (InterruptedException | RuntimeException e) {
                        code.completeExceptionally(e);
                    }
                });
        return code;
    }

    private static void connect(ExecSession session, String name, OperationChannel line) {
        var secret = String.valueOf(session.lines().secrets().get(name));
        Thread.ofVirtual()
                .start(() -> {
                    try {
                        session.lines().talk(secret, line);
                    } catch (InterruptedException over) {
                        // as websockets end
                    }
                });
    }
}
