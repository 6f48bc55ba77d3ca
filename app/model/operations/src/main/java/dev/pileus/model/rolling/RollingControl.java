package dev.pileus.model.rolling;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subscription;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.rolling.plan.RollingPlan;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RunMarker;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.rolling.state.VersionBoard;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// The operations with which the GUI and the command line control a rolling maintenance.
/// [RollingRunner] implements and documents them.
public interface RollingControl extends AutoCloseable {
    Optional<RunState> state();

    Subscription subscribe(Consumer<RunState> subscriber);

    Optional<RunState> load();

    RollingPlan plan(RollingRequest request);

    List<Remark> testHosts(RollingPlan plan);

    VersionBoard versions(ClusterImage image);

    void start(RollingPlan plan, boolean production);

    void attach();

    Optional<Hold> savedHold();

    boolean choose(Hold seen, Hold.Choice choice);

    void pause(boolean wanted);

    void askBeforeEach(boolean wanted);

    void amend(HostAccess access, HostCommands commands);

    void stop();

    Optional<RunMarker> marker();

    void release(RunMarker seen, boolean production);

    @Override
    void close();
}
