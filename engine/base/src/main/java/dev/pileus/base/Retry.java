package dev.pileus.base;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Repeats an attempt where no event signals when to try again. Immutable.
///
/// The first attempt is always made, at once. Limits are checked after each attempt. By default an
/// interrupt during a pause ends the attempts. The thread's interrupt flag always remains set.
public final class Retry {
    private final Delay delay;
    private final long attempts;
    private final Supplier<Deadline> deadline;

    /// Waits after a number of failed attempts, and returns whether to go on.
    private interface Delay {
        boolean after(long failures);
    }

    private Retry(Delay delay, long attempts, Supplier<Deadline> deadline) {
        this.delay = delay;
        this.attempts = attempts;
        this.deadline = deadline;
    }

    private Retry(Delay delay) {
        this(delay, Long.MAX_VALUE, Deadline::never);
    }

    /// Makes a number of attempts without a pause, and so does not notice interrupts.
    public static Retry immediately(int attempts) {
        return new Retry(_ -> true).times(attempts);
    }

    public static Retry every(Duration interval) {
        return new Retry(_ -> pause(interval));
    }

    /// Doubles the pause after each attempt, up to `longest`.
    public static Retry backingOff(Duration first, Duration longest) {
        return new Retry(failures -> {
            var doubled = first.multipliedBy(1L << Math.min(failures - 1, 30));
            return pause(doubled.compareTo(longest) < 0 ? doubled : longest);
        });
    }

    /// Limits the number of attempts, including the first.
    public Retry times(long attempts) {
        return new Retry(delay, attempts, deadline);
    }

    /// Limits the time, counted from the first attempt.
    public Retry within(Duration limit) {
        return new Retry(delay, attempts, () -> Deadline.in(limit));
    }

    /// Throws an exception if a pause is interrupted.
    public Retry onInterrupt(Supplier<RuntimeException> failure) {
        Delay failing =
                failures -> {
                    if (!delay.after(failures)) {
                        throw failure.get();
                    }
                    return true;
                };
        return new Retry(failing, attempts, deadline);
    }

    /// Goes on after an interrupt, for clean-up that must complete.
    public Retry uninterruptibly() {
        Delay shielded =
                failures -> {
                    var interrupted = Thread.interrupted();
                    delay.after(failures);
                    if (interrupted) {
                        Thread.currentThread().interrupt();
                    }
                    return true;
                };
        return new Retry(shielded, attempts, deadline);
    }

    /// Polls a condition, and returns whether it held before the attempts ended.
    public boolean until(BooleanSupplier condition) {
        return poll(condition::getAsBoolean, held -> held);
    }

    /// Polls until a value is accepted, and returns the last value, accepted or not.
    public <T> T poll(Supplier<T> query, Predicate<T> accepted) {
        var end = deadline.get();
        for (long made = 1; ; made++) {
            var value = query.get();
            if (accepted.test(value) || !awaitNext(made, end)) {
                return value;
            }
        }
    }

    /// Repeats an action while it throws a temporary failure, and rethrows the last failure.
    public <E extends RuntimeException> void run(
            Runnable action, Class<E> type, Predicate<E> temporary) {
        var end = deadline.get();
        for (long made = 1; ; made++) {
            try {
                action.run();
                return;
            } catch (RuntimeException e) {
                if (!type.isInstance(e) || !temporary.test(type.cast(e)) || !awaitNext(made, end)) {
                    throw e;
                }
            }
        }
    }

    private boolean awaitNext(long made, Deadline end) {
        return made < attempts && !end.passed() && delay.after(made);
    }

    /// Sleeps once; false if the thread is interrupted.
    public static boolean pause(Duration length) {
        try {
            Thread.sleep(length);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Sleeps for a random time, so that competing attempts do not collide again.
    public static void pauseUpTo(Duration longest) {
        pause(Duration.ofNanos(ThreadLocalRandom.current().nextLong(longest.toNanos() + 1)));
    }
}
