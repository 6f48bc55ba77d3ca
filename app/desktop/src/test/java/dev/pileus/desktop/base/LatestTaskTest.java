package dev.pileus.desktop.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

class LatestTaskTest {
    @Test
    void takesFurtherInputAfterACallbackHasThrown() throws InterruptedException {
        var callbacks = new LinkedBlockingQueue<Runnable>();
        var results = new ArrayList<String>();
        var task =
                new LatestTask<String, String>(
                        new Tasks(callbacks::add),
                        "test",
                        new Lifetime(),
                        input -> input,
                        result -> {
                            if (result.equals("bad")) {
                                throw new IllegalStateException(result);
                            }
                            results.add(result);
                        },
                        _ -> {});
        task.take("bad");
        assertThatThrownBy(callbacks.take()::run).hasMessage("bad");

        task.take("good");

        await().until(() -> !callbacks.isEmpty());
        callbacks.take().run();
        assertThat(results).containsExactly("good");
    }
}
