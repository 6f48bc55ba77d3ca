package dev.pileus.runtime.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.pileus.domain.instances.files.FileProblem;
import dev.pileus.testkit.Slow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@Slow
class GuestCallsTest {
    private final GuestCalls calls = new GuestCalls(Duration.ofSeconds(1));
    private final Semaphore answer = new Semaphore(0);
    private final AtomicInteger closed = new AtomicInteger();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    @AfterEach
    void answer() {
        answer.release(100);
        threads.close();
    }

    /// As a call of the kernel does for a file system that says nothing.
    @Test
    void givesUpWhatNeverAnswers() throws Exception {
        assertThatThrownBy(hang()::get)
                .hasCauseInstanceOf(FileProblem.class)
                .hasMessageContaining("does not answer");
        assertThat(threads.submit(() -> calls.run(() -> "fine")).get()).isEqualTo("fine");

        answer.release();
        await("it is closed at last").until(() -> closed.get() == 1);
    }

    /// The work goes on, and its descriptor must not belong to something else meanwhile.
    @Test
    void closesAfterTheLastCall() throws Exception {
        var handle = calls.handle(closed::incrementAndGet);
        var hanging =
                threads.submit(() ->
                        handle.run(() -> {
                            answer.acquireUninterruptibly();
                            return closed.get();
                        }));
        assertThatThrownBy(hanging::get).hasMessageContaining("does not answer");

        threads.submit(handle::close).get();
        assertThatThrownBy(threads.submit(() -> handle.run(() -> "late"))::get)
                .isInstanceOf(ExecutionException.class);
        assertThat(closed).hasValue(0);
        answer.release();
        await("it is closed at last").until(() -> closed.get() == 1);
    }

    @Test
    void onlySomeMayHang() {
        var hanging = new ArrayList<Future<?>>();
        for (int number = 0; number < 16; number++) {
            hanging.add(hang());
        }
        hanging.forEach(one -> assertThatThrownBy(one::get).isInstanceOf(ExecutionException.class));
        assertThatThrownBy(threads.submit(() -> calls.run(() -> "late"))::get)
                .hasMessageContaining("does not answer");
    }

    /// Each keeps a thread and a descriptor until the file system answers.
    @Test
    void opensNothingMoreWhileTooMuchDoesNotGetClosed() throws Exception {
        for (int number = 0; number < 16; number++) {
            threads.submit(() ->
                            calls.release(() -> {
                                answer.acquireUninterruptibly();
                                closed.incrementAndGet();
                            }))
                    .get();
        }
        await("further calls are refused")
                .untilAsserted(() ->
                        assertThatThrownBy(threads.submit(() -> calls.run(() -> "late"))::get)
                                .hasMessageContaining("does not answer"));
        answer.release(16);
        await("they are closed").until(() -> closed.get() == 16);
        assertThat(threads.submit(() -> calls.run(() -> "fine")).get()).isEqualTo("fine");
    }

    private Future<AutoCloseable> hang() {
        return threads.submit(() ->
                calls.run(() -> {
                    answer.acquireUninterruptibly();
                    return closed::incrementAndGet;
                }));
    }
}
