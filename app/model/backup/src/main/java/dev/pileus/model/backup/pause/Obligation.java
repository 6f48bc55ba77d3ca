package dev.pileus.model.backup.pause;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.api.StatusCode;
import dev.pileus.base.Deadline;
import dev.pileus.base.Retry;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.power.InstanceCommand;
import dev.pileus.model.change.power.PauseMark;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What a run has yet to undo on one instance. The run, its watchdog and later runs all give an
/// instance back through this class.
///
/// @param mark null if the instance is neither paused nor stopped
/// @param after null if no command is due
/// @param shutdown how long a requested stop may take; zero for a pause
record Obligation(
        InstanceKey key,
        Stage stage,
        @Nullable PauseMark mark,
        @Nullable InstanceCommand after,
        Duration shutdown) {
    /// How long a request that was not answered may still take to arrive.
    private static final Duration IN_FLIGHT = Duration.ofSeconds(15);

    private static final Duration START = Duration.ofMinutes(5);

    /// How far the pause or stop has come.
    enum Stage {
        /// It has not been requested, or is over.
        RUNNING,
        /// It may have been requested, and may take effect at any time.
        REQUESTED,
        /// The request has ended.
        ANSWERED
    }

    Obligation(InstanceKey key, Stage stage, @Nullable PauseMark mark) {
        this(key, stage, mark, null, Duration.ZERO);
    }

    Obligation at(Stage next) {
        return new Obligation(key, next, mark, after, shutdown);
    }

    Obligation withAfter(@Nullable InstanceCommand command) {
        return new Obligation(key, stage, mark, command, shutdown);
    }

    /// Unfreezes or starts the instance, and repeats that after failures.
    ///
    /// @return what is left to do; still `REQUESTED` if the request has not taken effect so far
    /// @throws RuntimeException the last failure, once `patience` is over
    Obligation resume(ServerApi api, Duration patience) {
        if (stage == Stage.RUNNING || mark == null) {
            return this;
        }
        var doubt = Deadline.in(shutdown.plus(IN_FLIGHT));
        var end = Deadline.in(patience);
        boolean pending = stage == Stage.REQUESTED;
        while (true) {
            boolean late = doubt.passed();
            try {
                var now = api.instances().get(key.project(), key.name()).value();
                if (isOwed(mark, now)) {
                    pending = false;
                    var change =
                            new InstanceStateChange(
                                    mark.stop() ? "start" : "unfreeze", -1, false, false);
                    StepContext.detached(api)
                            .finish(
                                    api.instances().change(key.project(), key.name(), change),
                                    START);
                    return at(Stage.RUNNING);
                }
                if (!isSettled(now)) {
                    throw new FailedException(Phrase.of("pause.status", now.status()));
                }
                if (!pending || late) {
                    return pending ? this : at(Stage.RUNNING);
                }
            } catch (ClientException | FailedException e) {
                if (e instanceof ClientException gone && gone.isNotFound()) {
                    return new Obligation(key, Stage.RUNNING, null);
                }
                if (end.passed() && (!pending || late)) {
                    throw e;
                }
            }
            if (!Retry.pause(Duration.ofMillis(250))) {
                throw new FailedException(Phrase.of("plan.stopped"));
            }
        }
    }

    /// Accepts a lost mark too, as after an edit of the configuration, unless the instance has been
    /// started since.
    private static boolean isOwed(PauseMark mark, Instance now) {
        return PauseMark.of(now)
                .map(found -> found.equals(mark) && mark.matchesStatus(now))
                .orElseGet(() -> mark.holds(now));
    }

    /// Returns false for an instance in transition, or on a member that does not answer.
    static boolean isSettled(Instance now) {
        return now.isRunning()
                || now.statusCode() == StatusCode.STOPPED
                || now.statusCode() == StatusCode.FROZEN;
    }

    /// Runs the command and removes the mark, which stays while a request may still take effect.
    ///
    /// @return what has failed
    List<Remark> finish(ServerApi api) {
        var remarks = new ArrayList<Remark>();
        Optional.ofNullable(after)
                .flatMap(command -> command.run(api, key, () -> false).failure())
                .ifPresent(why -> remarks.add(remark(Tone.DANGER, "pause.after.failed", why)));
        if (stage == Stage.REQUESTED) {
            remarks.add(Remark.danger("pause.unanswered", key.title()));
        } else if (mark != null) {
            try {
                PauseMark.remove(api, key, Optional.of(mark));
            } catch (ClientException | FailedException e) {
                remarks.add(remark(Tone.CAUTION, "pause.mark.left", ErrorTexts.of(e)));
            }
        }
        return remarks;
    }

    Remark remark(Tone tone, String headline, Phrase detail) {
        return new Remark(tone, Phrase.of(headline, key.title()), detail);
    }
}
