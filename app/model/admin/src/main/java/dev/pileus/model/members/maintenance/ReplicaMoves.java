package dev.pileus.model.members.maintenance;

import dev.pileus.api.Instance;
import dev.pileus.client.ClientException;
import dev.pileus.model.change.OperationWatch;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.maintenance.EvacuationForecast;
import dev.pileus.model.forecast.maintenance.ReplicaMove;
import dev.pileus.model.instances.move.Relocation;
import dev.pileus.model.members.maintenance.MaintenanceResult.Ending;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/// Makes an evacuation's own moves, one at a time. Each instance gets the server's origin key, as
/// in the server's evacuation, so that any client's restore brings it back.
record ReplicaMoves(StepContext context, EvacuationForecast forecast) {

    /// Returns the first failure or the user's cancellation, after which nothing more is stopped.
    Optional<Ending> run(List<ReplicaMove> moves) {
        for (var move : moves) {
            var request = "POST /1.0/instances/" + move.instance().name();
            try {
                run(move);
                if (context.isStopped()) {
                    throw new FailedException(Phrase.of("plan.stopped"));
                }
            } catch (ClientException | FailedException failed) {
                if (Thread.currentThread().isInterrupted()) {
                    return Optional.of(new Ending.Unseen(request));
                }
                return Optional.of(new Ending.MoveFailed(FailedException.wordsOf(failed)));
            }
        }
        return Optional.empty();
    }

    private void run(ReplicaMove move) {
        var key = move.instance();
        var read = context.server().instances().get(key.project(), key.name());
        var instance = read.value();
        var relocation = new Relocation(key, move.target());
        if (instance.location().equals(forecast.member())) {
            boolean marks = instance.volatileKey(Instance.EVACUATE_ORIGIN).isEmpty();
            if (marks) {
                mark(instance, read.etag(), true);
            }
            try {
                carry(relocation, instance.isUp());
            } catch (ClientException | FailedException failure) {
                if (marks && !OperationWatch.mayHaveTakenEffect(failure)) {
                    unmarkIfHere(key, failure);
                }
                throw failure;
            }
        }
        if (move.awaited()) {
            relocation.awaitReady(context);
        }
    }

    private void carry(Relocation relocation, boolean runs) {
        var action = forecast.forecast(relocation.instance()).orElseThrow().action();
        if (runs && !action.word().equals("live-migrate")) {
            relocation.moveWithRestart(context);
        } else {
            relocation.move(context, runs);
        }
    }

    /// No restore removes the key from an instance that has not left, and while it stays, a later
    /// evacuation of another member would not record its own origin.
    private void unmarkIfHere(InstanceKey key, RuntimeException failure) {
        try {
            var read = context.server().instances().get(key.project(), key.name());
            if (read.value().location().equals(forecast.member())) {
                mark(read.value(), read.etag(), false);
            }
        } catch (ClientException | FailedException kept) {
            failure.addSuppressed(kept);
        }
    }

    private void mark(Instance instance, String etag, boolean leaves) {
        var config = new HashMap<>(instance.config());
        config.compute(Instance.EVACUATE_ORIGIN, (_, _) -> leaves ? forecast.member() : null);
        var update = instance.writable().withConfig(config);
        var accepted =
                context.server()
                        .instances()
                        .update(instance.project(), instance.name(), update, etag);
        context.finish(accepted, Duration.ofMinutes(5));
    }
}
