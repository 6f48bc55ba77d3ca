package dev.pileus.model.change.power;

import dev.pileus.api.Instance;
import dev.pileus.base.Deadline;
import dev.pileus.base.Retry;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.power.InstanceCommand.Result;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;

/// The command with which an instance, or one of its profiles, tells that its service works. It
/// runs only inside the instance.
///
/// @param limit how long the command is repeated, and how long one attempt may take
/// @param fault what is wrong with the keys; the check then fails without running anything
public record ReadinessCheck(String command, Duration limit, Optional<Phrase> fault) {
    public static final Duration LIMIT = Duration.ofMinutes(2);

    private static final String PREFIX = "user.pileus.readiness";
    private static final String COMMAND_KEY = PREFIX + ".command";
    private static final String TIMEOUT_KEY = PREFIX + ".timeout";
    private static final int LONGEST_SECONDS = 86_400;
    private static final Retry REPEAT = Retry.every(Duration.ofSeconds(2));

    /// Limits the commands that run at a time, since each holds four connections.
    private static final Semaphore RUNNING = new Semaphore(8, true);

    /// Returns the check of an instance; empty if it has none, or a blank command overrides its
    /// profile's.
    ///
    /// @param usual the limit unless the instance sets one
    public static Optional<ReadinessCheck> of(Instance instance, Duration usual) {
        var command = instance.setting(COMMAND_KEY).strip();
        var unknown =
                instance.expandedConfig().keySet().stream()
                        .filter(key -> key.startsWith(PREFIX))
                        .filter(key -> !List.of(COMMAND_KEY, TIMEOUT_KEY).contains(key))
                        .sorted()
                        .findFirst();
        var title = InstanceKey.of(instance).title();
        if (unknown.isPresent()) {
            var fault =
                    Phrase.of(
                            "rollingrun.ready.key", title, unknown.get(), COMMAND_KEY, TIMEOUT_KEY);
            return Optional.of(new ReadinessCheck(command, usual, Optional.of(fault)));
        }
        if (command.isEmpty()) {
            return Optional.empty();
        }
        var value = instance.setting(TIMEOUT_KEY).strip();
        if (value.isEmpty()) {
            return Optional.of(new ReadinessCheck(command, usual, Optional.empty()));
        }
        int seconds = value.matches("\\d{1,9}") ? Integer.parseInt(value) : 0;
        if (seconds < 1 || seconds > LONGEST_SECONDS) {
            var fault = Phrase.of("rollingrun.ready.timeout", title, TIMEOUT_KEY, value);
            return Optional.of(new ReadinessCheck(command, usual, Optional.of(fault)));
        }
        return Optional.of(
                new ReadinessCheck(command, Duration.ofSeconds(seconds), Optional.empty()));
    }

    /// Repeats the command until it succeeds or the limit has passed; returns the last result.
    public Result await(ServerApi api, InstanceKey key, BooleanSupplier stopped) {
        if (fault.isPresent()) {
            return new Result(OptionalInt.empty(), "", fault);
        }
        return REPEAT.within(limit)
                .poll(
                        () -> attempt(api, key, stopped),
                        result -> result.failure().isEmpty() || stopped.getAsBoolean());
    }

    /// Returns whether a single attempt succeeds before the deadline.
    public boolean passes(ServerApi api, InstanceKey key, Deadline end) {
        return fault.isEmpty()
                && !end.passed()
                && attempt(api, key, end::passed).reason().isEmpty();
    }

    private Result attempt(ServerApi api, InstanceKey key, BooleanSupplier stopped) {
        try {
            RUNNING.acquire();
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            return new Result(OptionalInt.empty(), "", Optional.of(Phrase.of("plan.stopped")));
        }
        try {
            return new InstanceCommand(command, limit).run(api, key, stopped);
        } finally {
            RUNNING.release();
        }
    }
}
