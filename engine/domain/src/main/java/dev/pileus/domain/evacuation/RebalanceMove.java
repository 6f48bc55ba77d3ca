package dev.pileus.domain.evacuation;

import dev.pileus.api.ApiException;
import dev.pileus.api.StatusCode;
import dev.pileus.database.Database;
import dev.pileus.domain.instances.PowerState;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.instances.power.InstanceRunner;
import dev.pileus.domain.members.Member;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.moves.RunningMove;
import dev.pileus.domain.moves.TransferProgress;
import dev.pileus.domain.operations.BackgroundTask;
import dev.pileus.domain.operations.OperationsService;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Moves one running instance for rebalancing, as an operation that no user waits for.
public final class RebalanceMove {
    private static final Logger LOG = LoggerFactory.getLogger(RebalanceMove.class);
    private static final Duration LONGEST = Duration.ofDays(1);

    private final Database database;
    private final OperationsService operations;
    private final InstanceRunner power;
    private final RunningMove running;
    private final InstantSource time;

    public RebalanceMove(
            Database database,
            OperationsService operations,
            InstanceRunner power,
            RunningMove running,
            InstantSource time) {
        this.database = database;
        this.operations = operations;
        this.power = power;
        this.running = running;
        this.time = time;
    }

    /// Moves the instance to the target member in a background operation, and waits for that
    /// operation.
    ///
    /// @return whether the instance now runs on the target
    boolean run(StoredInstance instance, long target) {
        var member = member(target);
        LOG.info("Moves {} to {} to even out the load", instance.url(), member.name());
        var task =
                BackgroundTask.of("Rebalancing instance", _ -> move(instance, member))
                        .in(instance.project())
                        .about("instances", instance.url());
        var ended = operations.await(operations.start(task).id(), LONGEST);
        if (ended.hasFailed()) {
            LOG.warn("Cannot move {} to {}: {}", instance.url(), member.name(), ended.err());
        }
        return ended.statusCode() == StatusCode.SUCCESS;
    }

    private void move(StoredInstance instance, Member target) throws InterruptedException {
        running.run(
                instance,
                this::requireMovable,
                target,
                Map.of(LoadShedding.LAST_MOVE, Long.toString(time.instant().getEpochSecond())),
                TransferProgress.silent(time));
    }

    private void requireMovable(StoredInstance now) {
        if (!LoadShedding.allowsRestart(now) || power.power(now) != PowerState.RUNNING) {
            throw new ApiException(409, "The instance has changed since it was chosen");
        }
    }

    private Member member(long id) {
        return database.read(reader -> MembersReader.known(reader, id));
    }
}
