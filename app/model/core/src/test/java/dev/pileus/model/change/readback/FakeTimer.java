package dev.pileus.model.change.readback;

import dev.pileus.client.ServerApi;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import java.time.Duration;

/// A clock for the read-back that advances only by its pauses, which take no time.
public final class FakeTimer implements Poller.Timer {
    private volatile Duration now = Duration.ZERO;

    /// Returns a runner for an unmarked connection that uses this clock.
    public PlanRunner runner(ServerApi server) {
        return new PlanRunner(server, () -> ConnectionMark.NONE).withTimer(this);
    }

    public ReadBack readBack(ServerApi server) {
        return new ReadBack(new Poller(server, this, () -> false));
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
