package dev.pileus.model.instances.mover;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.InstanceSnapshot.NewSnapshot;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.base.Retry;
import dev.pileus.client.Accepted;
import dev.pileus.client.ClientException;
import dev.pileus.client.InstanceCalls;
import dev.pileus.model.archives.InstanceOverrides;
import dev.pileus.model.change.OperationWatch;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.ties.ProjectRules;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// The single requests of a move about instances. Methods block, and throw as a task does.
public record InstanceWork(StepContext context) {
    private static final int CHANGED_MEANWHILE = 412;

    /// How long a server may report an instance as running after its start has failed.
    private static final Retry CLEAN_UP =
            Retry.every(Duration.ofMillis(200)).within(Duration.ofSeconds(15));

    public Instance read(InstanceKey key) {
        return calls().get(key.project(), key.name()).value();
    }

    Optional<Instance> find(InstanceKey key) {
        return Reads.ifFound(() -> read(key));
    }

    /// Returns a stopped instance of a move.
    ///
    /// @throws FailedException if it has run since its stop, or the move was taken over
    Instance requireUntouched(InstanceKey key, MoveMark move) {
        var found = read(key);
        var latest = MoveMark.of(found).filter(mark -> mark.id().equals(move.id()));
        if (found.isUp() || latest.filter(mark -> !mark.wasStarted(found)).isEmpty()) {
            throw new FailedException(Phrase.of("move.disturbed", key.title()));
        }
        return found;
    }

    /// Sets keys of an instance; an empty value removes its key.
    ///
    /// @param keys gets the instance as it is, and may throw to refuse the change
    public void set(InstanceKey key, Function<Instance, Map<String, String>> keys) {
        update(key, found -> withKeys(found, keys.apply(found)));
    }

    /// Sets whether a stop deletes the instance.
    public void setEphemeral(InstanceKey key, boolean ephemeral) {
        update(key, found -> found.writable().withEphemeral(ephemeral));
    }

    static InstanceUpdate withKeys(Instance instance, Map<String, String> keys) {
        var config = new InstanceOverrides(keys, Map.of()).applyToConfig(instance.config());
        return instance.writable().withConfig(config);
    }

    void update(InstanceKey key, Function<Instance, InstanceUpdate> change) {
        Runnable attempt =
                () -> {
                    var read = calls().get(key.project(), key.name());
                    var update = change.apply(read.value());
                    if (!update.equals(read.value().writable())) {
                        store(key, update, read.etag());
                    }
                };
        Runnable withNewestEtag =
                () ->
                        Retry.immediately(5)
                                .run(
                                        attempt,
                                        ClientException.class,
                                        e -> e.isRefusal(CHANGED_MEANWHILE));
        CLEAN_UP.run(withNewestEtag, RuntimeException.class, InstanceWork::isBusy);
    }

    /// Returns whether a server has refused a change while it clears up after an init that has
    /// exited.
    private static boolean isBusy(RuntimeException failure) {
        return String.valueOf(failure.getMessage()).contains("Instance is busy running");
    }

    /// A server reports a failure if it has stored a change but cannot write the instance's
    /// `backup.yaml`, and an instance must be able to leave a full pool.
    private void store(InstanceKey key, InstanceUpdate update, String etag) {
        try {
            finish(calls().update(key.project(), key.name(), update, etag));
        } catch (ClientException | FailedException failure) {
            if (Reads.attempt(() -> read(key).writable()).filter(update::equals).isEmpty()) {
                throw failure;
            }
        }
    }

    /// As in [#store], a server on a full pool may rename the instance and then report a failure.
    void rename(InstanceKey key, InstanceKey to) {
        try {
            finish(calls().rename(key.project(), key.name(), to.name()));
        } catch (ClientException | FailedException failure) {
            if (find(key).isPresent() || find(to).isEmpty()) {
                throw failure;
            }
        }
    }

    public void start(InstanceKey key) {
        finish(
                calls().change(
                                key.project(),
                                key.name(),
                                new InstanceStateChange("start", 0, false, false)));
    }

    /// Repeats a request that a server refuses while it clears up after a failed start.
    void onceStopped(Runnable request) {
        CLEAN_UP.run(
                request,
                RuntimeException.class,
                failure -> !OperationWatch.mayHaveTakenEffect(failure));
    }

    /// Has the server move a stopped instance.
    public void move(InstanceKey key, String member) {
        finish(calls().move(key.project(), key.name(), member, false));
    }

    void delete(InstanceKey key) {
        finish(calls().delete(key.project(), key.name()));
    }

    List<InstanceSnapshot> snapshots(InstanceKey key) {
        return calls().snapshots(key.project(), key.name());
    }

    void snapshot(InstanceKey key, String name) {
        finish(
                calls().snapshot(
                                key.project(),
                                key.name(),
                                new NewSnapshot(name, false, InstanceSnapshot.NEVER)));
    }

    void deleteSnapshots(InstanceKey key, String prefix) {
        for (var snapshot : snapshots(key)) {
            if (snapshot.name().startsWith(prefix)) {
                finish(calls().deleteSnapshot(key.project(), key.name(), snapshot.name()));
            }
        }
    }

    ProjectRules projectRules(String project) {
        return new ProjectRules(context.server().projects().get(project).value().config());
    }

    /// A server that stores no backups lacks the list.
    boolean hasBackups(InstanceKey key) {
        return !Reads.ifFound(() -> calls().listBackups(key.project(), key.name()))
                .orElse(List.of())
                .isEmpty();
    }

    private void finish(Accepted accepted) {
        context.finish(accepted, MoveMark.LIMIT);
    }

    private InstanceCalls calls() {
        return context.server().instances();
    }
}
