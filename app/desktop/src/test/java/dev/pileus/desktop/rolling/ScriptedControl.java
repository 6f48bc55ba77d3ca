package dev.pileus.desktop.rolling;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subscription;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.rolling.RollingControl;
import dev.pileus.model.rolling.plan.RollingPlan;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RunMarker;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.rolling.state.VersionBoard;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/// A runner that reaches no cluster and no host: it notes what is asked, and has the states that
/// the test gives it.
final class ScriptedControl implements RollingControl {
    final List<String> calls = new CopyOnWriteArrayList<>();
    final List<RollingRequest> planned = new CopyOnWriteArrayList<>();
    volatile List<Remark> unreached = List.of();
    volatile VersionBoard board = VersionBoard.EMPTY;
    volatile Optional<RuntimeException> unreadable = Optional.empty();

    private final ClusterImage image;
    private final List<Consumer<RunState>> subscribers = new CopyOnWriteArrayList<>();
    private volatile Optional<RunState> state = Optional.empty();

    ScriptedControl(ClusterImage image) {
        this.image = image;
    }

    void publish(RunState run) {
        state = Optional.of(run);
        subscribers.forEach(subscriber -> subscriber.accept(run));
    }

    @Override
    public Optional<RunState> state() {
        return state;
    }

    @Override
    public Subscription subscribe(Consumer<RunState> subscriber) {
        subscribers.add(subscriber);
        return () -> subscribers.remove(subscriber);
    }

    @Override
    public Optional<RunState> load() {
        unreadable.ifPresent(failure -> {
            throw failure;
        });
        return state;
    }

    @Override
    public RollingPlan plan(RollingRequest request) {
        planned.add(request);
        return RollingPlan.of(request, image);
    }

    @Override
    public List<Remark> testHosts(RollingPlan plan) {
        return unreached;
    }

    @Override
    public VersionBoard versions(ClusterImage now) {
        return board;
    }

    @Override
    public void start(RollingPlan plan, boolean production) {
        calls.add("start production=" + production);
        publish(SampleRun.rebooting().state());
    }

    @Override
    public void attach() {
        calls.add("attach");
        publish(SampleRun.rebooting().state());
    }

    @Override
    public Optional<Hold> savedHold() {
        return state.flatMap(RunState::hold);
    }

    @Override
    public boolean choose(Hold seen, Hold.Choice choice) {
        return calls.add(choice + " " + seen.step() + " " + seen.members());
    }

    @Override
    public void pause(boolean wanted) {
        calls.add("pause " + wanted);
    }

    @Override
    public void askBeforeEach(boolean wanted) {
        calls.add("ask " + wanted);
    }

    @Override
    public void amend(HostAccess access, HostCommands commands) {
        calls.add("amend " + access.usual().destination());
    }

    @Override
    public void stop() {
        calls.add("stop");
    }

    @Override
    public Optional<RunMarker> marker() {
        return Optional.empty();
    }

    @Override
    public void release(RunMarker seen, boolean production) {
        calls.add("release " + seen.run());
    }

    @Override
    public void close() {
        calls.add("close");
    }
}
