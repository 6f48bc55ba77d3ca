package dev.pileus.model.shutdown;

import dev.pileus.client.ClientException;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.ParallelReads;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/// Does one thing to many instances, members or hosts at once, and collects the failures, so that
/// one of them does not keep the others waiting.
final class Batch {
    private static final int AT_ONCE = 64;
    private static final int MOST_FAILURES = 10;

    private final StepContext context;
    private final int total;
    private final int atOnce;
    private final AtomicInteger ended = new AtomicInteger();
    private final Map<String, Phrase> failures = new ConcurrentSkipListMap<>();

    /// Creates a batch whose progress is that of the step.
    ///
    /// @param total the number of items in all calls of [#run]
    Batch(StepContext context, int total) {
        this(context, total, AT_ONCE);
    }

    Batch(StepContext context, int total, int atOnce) {
        this.atOnce = atOnce;
        this.context = context;
        this.total = total;
    }

    /// Blocks until the work has ended for all items.
    ///
    /// @throws FailedException if the user has cancelled
    <T> void run(List<T> items, Function<T, String> name, Consumer<T> work) {
        try {
            ParallelReads.forEach(
                    items, atOnce, item -> attempt(name.apply(item), () -> work.accept(item)));
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            throw new FailedException(Phrase.of("plan.stopped"));
        }
        context.share().accept(share());
    }

    private void attempt(String name, Runnable work) {
        try {
            context.share().accept(share());
            work.run();
        } catch (ClientException | FailedException failure) {
            failures.put(name, ErrorTexts.of(failure));
        }
        ended.incrementAndGet();
    }

    private double share() {
        return Math.min(1, (double) ended.get() / Math.max(1, total));
    }

    List<String> failed() {
        return List.copyOf(failures.keySet());
    }

    /// Returns a line for each of the first failures.
    Phrase reasons() {
        return new Phrase.Joined(
                "\n",
                failures.entrySet().stream()
                        .limit(MOST_FAILURES)
                        .map(one -> Phrase.of("shutdown.reason", one.getKey(), one.getValue()))
                        .toList());
    }

    /// Fails the step if the work has failed for any item.
    ///
    /// @param key of the headline, whose arguments are their names and their number
    void require(String key) {
        if (!failures.isEmpty()) {
            throw new FailedException(
                    Phrase.of(key, Lists.named(failed()), failures.size()), reasons());
        }
    }
}
