package dev.pileus.model.backup.pause;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.api.StatusCode;
import dev.pileus.client.Accepted;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.pause.InterruptionTarget.Action;
import dev.pileus.model.backup.pause.Obligation.Stage;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.OperationEnd;
import dev.pileus.model.change.OperationWatch;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.power.InstanceCommand;
import dev.pileus.model.change.power.InstanceStop;
import dev.pileus.model.change.power.PauseMark;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ShutdownLimit;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The steps of an [Interruption] on one instance. Each is announced to the watchdog before its
/// request is sent. Used by one thread at a time.
final class HeldInstance {
    /// How long the run tries to resume an instance before it leaves that to the watchdog.
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /// The head start of the run over its watchdog, at a deadline.
    private static final Duration GRACE = Duration.ofSeconds(5);

    private final Interruptions run;
    private final ServerApi api;
    private final InterruptionTarget target;
    private final InstanceKey key;
    private final Instance found;
    private Obligation obligation;
    private @Nullable Watchdog watchdog;
    private boolean abandoned;

    /// Reads the instance, and changes nothing.
    HeldInstance(Interruptions run, InterruptionTarget target) {
        this.run = run;
        this.api = run.api();
        this.target = target;
        this.key = target.key();
        this.found = read();
        this.obligation = new Obligation(key, Stage.RUNNING, null);
    }

    /// Returns what is done to the instance, which may be less than what was asked.
    Action action() {
        if (!found.isRunning()) {
            return Action.NONE;
        }
        return target.action() == Action.STOP && found.ephemeral() ? Action.PAUSE : target.action();
    }

    /// Returns how long the instance may take to shut down; zero unless it is stopped.
    Duration shutdown() {
        return action() == Action.STOP
                ? ShutdownLimit.forDiskWork(found).duration()
                : Duration.ZERO;
    }

    /// Starts the watchdog and marks the instance, as far as they are needed.
    ///
    /// @param longest the time within which the instance will have been given back
    void mark(Duration longest) {
        if (target.action() != Action.NONE && !Obligation.isSettled(found)) {
            throw new FailedException(Phrase.of("pause.status", found.status()));
        }
        if (action() != Action.NONE || (found.isRunning() && !target.after().isEmpty())) {
            watchdog = run.watchdog();
        }
        if (action() != Action.NONE) {
            var now = run.time().instant();
            var mark = PauseMark.own(found, action() == Action.STOP, now, longest);
            announce(new Obligation(key, Stage.RUNNING, mark, null, shutdown()), null);
            mark.write(api, now);
        }
    }

    void runBefore(BooleanSupplier stopped) {
        if (found.isRunning() && !target.after().isEmpty()) {
            var after = new InstanceCommand(target.after(), target.commandLimit());
            announce(obligation.withAfter(after), null);
        }
        if (found.isRunning() && !target.before().isEmpty()) {
            var before = new InstanceCommand(target.before(), target.commandLimit());
            var failure = before.run(api, key, stopped).failure();
            if (failure.isPresent()) {
                throw new BeforeCommandException(key, failure.get());
            }
        }
    }

    /// Freezes the instance or shuts it down, and waits for that.
    ///
    /// @param wait for the server; for a shutdown, the longest of the group
    /// @param limit after which the watchdog resumes the instance
    void interrupt(Duration wait, Duration limit) {
        boolean stop = action() == Action.STOP;
        announce(obligation.at(Stage.REQUESTED), stop ? wait.plus(limit) : limit);
        try {
            if (request(wait) instanceof Accepted.Running(var operation)) {
                var end = new OperationWatch(api, operation).await(stop ? wait.plus(GRACE) : wait);
                if (end instanceof OperationEnd.Lost(var cause, _)) {
                    throw cause;
                }
                // A guest may finish its shutdown after the server has given up.
                if (end instanceof OperationEnd.Failed && !stop) {
                    obligation = obligation.at(Stage.ANSWERED);
                }
                if (end.problem().isPresent()) {
                    throw failed(end.problem().get());
                }
            }
        } catch (ClientException e) {
            if (OperationWatch.isRejection(e)) {
                record(obligation.at(Stage.RUNNING), null);
            }
            throw failed(ErrorTexts.of(e));
        }
        announce(obligation.at(Stage.ANSWERED), stop ? wait.plus(limit) : limit);
    }

    private Accepted request(Duration wait) {
        if (action() == Action.STOP) {
            return InstanceStop.requestShutdown(api, ShutdownLimit.forDiskWork(found));
        }
        var freeze = new InstanceStateChange("freeze", (int) wait.toSeconds(), false, false);
        return api.instances().change(key.project(), key.name(), freeze);
    }

    private FailedException failed(Phrase reason) {
        var headline = action() == Action.STOP ? "pause.stop.failed" : "pause.freeze.failed";
        return new FailedException(Phrase.of(headline, key.title(), reason));
    }

    /// Returns whether the instance is still paused or stopped, and has not been started meanwhile.
    boolean isStill() {
        if (target.action() == Action.NONE) {
            return true;
        }
        try {
            var now = read();
            int expected =
                    switch (action()) {
                        case NONE -> found.statusCode();
                        case PAUSE -> StatusCode.FROZEN;
                        case STOP -> StatusCode.STOPPED;
                    };
            return now.statusCode() == expected && now.lastUsedAt().equals(found.lastUsedAt());
        } catch (ClientException unknown) {
            return false;
        }
    }

    void resume() {
        try {
            record(obligation.resume(api, PATIENCE), null);
        } catch (ClientException | FailedException e) {
            abandoned = true;
            record(obligation, Duration.ZERO);
            run.report(
                    List.of(
                            obligation.remark(
                                    Tone.DANGER, "pause.resume.failed", ErrorTexts.of(e))));
        }
    }

    /// Runs the last command and removes the mark, unless the instance is left to the watchdog.
    void finish() {
        if (!abandoned) {
            run.report(obligation.finish(api));
            if (watchdog != null) {
                watchdog.tell(new Watchdog.Message(key, null, null));
            }
        }
    }

    private void announce(Obligation next, @Nullable Duration limit) {
        if (!record(next, limit)) {
            throw new FailedException(Phrase.of("pause.watchdog.ended"));
        }
    }

    private boolean record(Obligation next, @Nullable Duration limit) {
        obligation = next;
        var within = limit == null ? null : limit.plus(GRACE);
        return watchdog != null && watchdog.tell(new Watchdog.Message(key, next, within));
    }

    private Instance read() {
        return api.instances().get(key.project(), key.name()).value();
    }
}
