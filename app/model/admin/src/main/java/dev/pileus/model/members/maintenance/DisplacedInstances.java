package dev.pileus.model.members.maintenance;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.api.StatusCode;
import dev.pileus.client.Accepted;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.OperationWatch;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.Origins;
import dev.pileus.model.instances.mover.InstanceWork;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The instances that an evacuation has moved off a member. The server's restore stops each before
/// it moves it; if the move fails, the server leaves it stopped, and so does the next restore.
public final class DisplacedInstances {
    private static final Logger LOG = LoggerFactory.getLogger(DisplacedInstances.class);
    private static final Duration START = Duration.ofMinutes(5);

    private DisplacedInstances() {}

    /// Returns those of the member's instances that run on other members.
    public static List<InstanceKey> running(List<Instance> instances, String member) {
        return instances.stream()
                .filter(one -> Origins.of(one).equals(member))
                .filter(one -> one.isRunning() && !one.location().equals(member))
                .map(InstanceKey::of)
                .toList();
    }

    /// Keeps the server's restore from moving an instance, by holding its origin under the
    /// console's own key. Returns whether the server knew the origin.
    public static boolean withholdFromServer(StepContext context, InstanceKey key) {
        var work = new InstanceWork(context);
        boolean known = Origins.isKnownToServer(work.read(key));
        work.set(
                key,
                found -> Map.of(Instance.EVACUATE_ORIGIN, "", Origins.OWN_KEY, Origins.of(found)));
        return known;
    }

    /// Lets any client's restore move an instance again, after ours has failed. Only logs a
    /// failure.
    static void returnToServer(StepContext context, InstanceKey key) {
        try {
            new InstanceWork(context.uncancellable())
                    .set(
                            key,
                            found ->
                                    Map.of(
                                            Instance.EVACUATE_ORIGIN,
                                            Origins.of(found),
                                            Origins.OWN_KEY,
                                            ""));
        } catch (ClientException | FailedException failed) {
            LOG.warn("Only Pileus will bring {} back", key.title(), failed);
        }
    }

    /// Starts those that are stopped, where they are. Only logs a failure, since the caller reads
    /// their state afterwards.
    public static void startAgain(ServerApi server, List<InstanceKey> instances) {
        var start = new InstanceStateChange("start", 0, false, false);
        var calls = server.instances();
        for (var key : instances) {
            try {
                if (calls.get(key.project(), key.name()).value().statusCode() == StatusCode.STOPPED
                        && calls.change(key.project(), key.name(), start)
                                instanceof Accepted.Running(var operation)) {
                    var outcome = new OperationWatch(server, operation).await(START);
                    LOG.info("Start of {} after a failed restore: {}", key.title(), outcome);
                }
            } catch (ClientException failed) {
                LOG.warn("{} was not started after a failed restore", key.title(), failed);
            }
        }
    }
}
