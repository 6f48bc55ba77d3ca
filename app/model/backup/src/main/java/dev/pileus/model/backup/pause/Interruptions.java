package dev.pileus.model.backup.pause;

import dev.pileus.api.Instance;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.power.PauseMark;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The interruptions of one run, which share a watchdog. Thread-safe.
public final class Interruptions implements AutoCloseable {
    private final ServerApi api;
    private final InstantSource time;
    private final Supplier<Watchdog> starter;
    private final List<Remark> remarks = new CopyOnWriteArrayList<>();
    private @Nullable Watchdog watchdog;

    /// Starts nothing yet.
    ///
    /// @param connection tells the watchdog how to connect
    /// @param api the server of the plan's context
    public Interruptions(ClusterConnection connection, ServerApi api, InstantSource time) {
        this(api, time, () -> Watchdog.start(Watchdog.command(), connection.handover()));
    }

    Interruptions(ServerApi api, InstantSource time, Supplier<Watchdog> starter) {
        this.api = api;
        this.time = time;
        this.starter = starter;
    }

    /// Resumes the instances that dead backups have left paused or stopped, and removes void marks.
    /// Reports failures in the [#remarks].
    ///
    /// @return whether an instance may have changed
    public boolean recover() {
        try {
            var marked = api.instances().list().stream().filter(this::hasLeftoverMark).toList();
            marked.forEach(this::recover);
            return !marked.isEmpty();
        } catch (ClientException e) {
            remarks.add(
                    new Remark(Tone.CAUTION, Phrase.of("pause.recover.unread"), ErrorTexts.of(e)));
            return false;
        }
    }

    private boolean hasLeftoverMark(Instance instance) {
        return instance.config().containsKey(PauseMark.KEY)
                && Obligation.isSettled(instance)
                && PauseMark.of(instance).map(mark -> isRecoverable(mark, instance)).orElse(true);
    }

    /// Leaves an instance that other work has stopped to the user; see `MarkedStop`.
    private boolean isRecoverable(PauseMark mark, Instance instance) {
        return mark.isAbandoned(time.instant()) && (mark.isOfBackup() || !mark.holds(instance));
    }

    private void recover(Instance instance) {
        var key = InstanceKey.of(instance);
        var mark = PauseMark.of(instance);
        var left = new Obligation(key, Obligation.Stage.ANSWERED, mark.orElse(null));
        boolean held = mark.filter(one -> one.holds(instance)).isPresent();
        try {
            if (held) {
                left.resume(api, Duration.ofSeconds(5));
                remarks.add(
                        Remark.caution("pause.recovered", key.title(), mark.orElseThrow().since()));
                held = false;
            }
            PauseMark.remove(api, key, mark);
        } catch (ClientException | FailedException e) {
            var headline = held ? "pause.resume.failed" : "pause.mark.left";
            remarks.add(left.remark(Tone.CAUTION, headline, ErrorTexts.of(e)));
        }
    }

    /// Marks the instances, runs their first commands, and stops or pauses them.
    ///
    /// @param limit after which they are resumed in any case; counts from the end of any shutdown
    /// @param stopped true resumes them at once
    /// @throws FailedException if a step fails; the instances have been given back then
    public Interruption begin(
            List<InterruptionTarget> targets, Duration limit, BooleanSupplier stopped) {
        return new Interruption(this, limit, stopped).begin(targets);
    }

    /// Returns what has been recovered, and what could not be undone.
    public List<Remark> remarks() {
        return List.copyOf(remarks);
    }

    void report(List<Remark> more) {
        remarks.addAll(more);
    }

    ServerApi api() {
        return api;
    }

    InstantSource time() {
        return time;
    }

    /// Returns the watchdog, which is started first if none is alive.
    synchronized Watchdog watchdog() {
        if (watchdog == null || !watchdog.isAlive()) {
            watchdog = starter.get();
        }
        return watchdog;
    }

    @Override
    public synchronized void close() {
        if (watchdog != null) {
            watchdog.dismiss();
        }
    }
}
