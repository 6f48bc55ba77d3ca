package dev.pileus.model.internal.exports;

import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepPlan;
import java.util.function.DoubleConsumer;

/// A task that reports its progress.
public interface ProgressTask extends StepPlan.Task {
    @Override
    void run(ServerApi server, DoubleConsumer share);

    @Override
    default void run(ServerApi server) {
        run(server, _ -> {});
    }
}
