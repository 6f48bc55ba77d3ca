package dev.pileus.model.internal.readback;

import java.time.Duration;
import java.util.function.Supplier;

/// A clock for the read-back that advances only by its pauses, which take no time.
public final class FakeTimer implements Poller.Timer {
    private volatile Duration now = Duration.ZERO;

    /// Calls `work` with this clock in every plan that it runs.
    public <T> T during(Supplier<T> work) {
        return ScopedValue.where(ReadBack.TIMER, this).call(work::get);
    }

    @Override
    public Duration now() {
        return now;
    }

    @Override
    public synchronized boolean pause(Duration length) {
        now = now.plus(length);
        return true;
    }
}
