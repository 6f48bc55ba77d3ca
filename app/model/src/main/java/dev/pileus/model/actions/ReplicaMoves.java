package dev.pileus.model.actions;

import dev.pileus.api.Instance;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.actions.PlanResult.Ending;
import dev.pileus.model.change.OperationWaiter;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.internal.forecast.start.ReplicaMove;
import dev.pileus.model.internal.maintenance.Relocation;
import dev.pileus.model.internal.readiness.ReadinessCheck;
import dev.pileus.model.plan.EvacuationPlan;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Optional;

/// Makes an evacuation's own moves, one at a time. Each instance gets the server's origin key, as
/// in the server's evacuation, so that any client's restore brings it back.
record ReplicaMoves(ServerApi server, EvacuationPlan plan) {
    /// Formats a failure in place of the server's words, which are English too.
    private static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    private static final int SECONDS_TO_STOP = 30;

    /// Returns the first failure, after which no further replica is stopped.
    Optional<Ending> run() {
        for (var move : ReplicaMove.in(plan)) {
            var request = "POST /1.0/instances/" + move.instance().name();
            try {
                run(move);
            } catch (ClientException | FailedException failed) {
                return Optional.of(
                        Thread.currentThread().isInterrupted()
                                ? new Ending.Unseen(request)
                                : new Ending.Failed(
                                        request, ENGLISH.text(FailedException.wordsOf(failed))));
            }
        }
        return Optional.empty();
    }

    private void run(ReplicaMove move) {
        var key = move.instance();
        var read = server.instances().get(key.project(), key.name());
        var instance = read.value();
        if (instance.location().equals(plan.member())) {
            if (instance.volatileKey(Instance.EVACUATE_ORIGIN).isEmpty()) {
                markOrigin(instance, read.etag());
            }
            var relocation = new Relocation(key, move.target(), secondsToStop(instance));
            boolean live = plan.forecast(key).orElseThrow().action().word().equals("live-migrate");
            if (instance.isUp() && !live) {
                relocation.moveWithRestart(server);
            } else {
                relocation.move(server, instance.isUp());
            }
        }
        if (move.awaited()) {
            awaitReady(instance, key);
        }
    }

    private void markOrigin(Instance instance, String etag) {
        var config = new HashMap<>(instance.config());
        config.put(Instance.EVACUATE_ORIGIN, plan.member());
        var update = instance.writable().withConfig(config);
        var accepted = server.instances().update(instance.project(), instance.name(), update, etag);
        OperationWaiter.finish(server, accepted, Duration.ofMinutes(5));
    }

    private static int secondsToStop(Instance instance) {
        var seconds = instance.setting("boot.host_shutdown_timeout");
        return seconds.matches("\\d{1,9}") ? Integer.parseInt(seconds) : SECONDS_TO_STOP;
    }

    private void awaitReady(Instance instance, InstanceKey key) {
        var failure =
                ReadinessCheck.of(instance, ReadinessCheck.LIMIT)
                        .flatMap(check ->
                                check.await(server, key, Thread.currentThread()::isInterrupted)
                                        .failure());
        if (failure.isEmpty()
                && !server.instances().get(key.project(), key.name()).value().isRunning()) {
            failure = Optional.of(Phrase.of("readback.leftStopped", key.title()));
        }
        if (failure.isPresent()) {
            throw new FailedException(Phrase.of("replicas.unready", key.title(), failure.get()));
        }
    }
}
