package dev.pileus.model.hosts;

import dev.pileus.base.Deadline;
import dev.pileus.model.cluster.ParallelReads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;

/// Runs a script that changes nothing on many hosts, with one login each, which also identifies the
/// host. Use an instance once.
///
/// Many rejected logins can get a user or an address banned. A round therefore begins with a few
/// logins, allows one more at a time for each that is not rejected, and gives up after a few
/// rejections.
public final class HostRound {
    static final int MOST_REJECTIONS = 5;
    private static final int MOST_AT_ONCE = 48;

    private final Hosts hosts;
    private final String script;
    private final Duration hostTimeout;
    private final Deadline end;
    private final Semaphore logins = new Semaphore(MOST_REJECTIONS, true);
    private final AtomicInteger rejections = new AtomicInteger();

    /// The result for one member.
    public sealed interface Answer {
        /// The script has run on the member's own host. The output may hold further lines.
        record Printed(String output) implements Answer {}

        record Failed(HostReply.Failure failure) implements Answer {}
    }

    /// Why no login was tried.
    public enum Unasked implements Answer {
        BY_HAND,
        /// Too many logins were rejected.
        SPARED,
        /// The round's time was used up.
        LATE
    }

    /// Creates a round, and asks nothing yet.
    ///
    /// @param script for a POSIX shell; must not exit, since the identification follows it
    /// @param hostTimeout limits each login with its script
    /// @param end after which no login begins
    public HostRound(Hosts hosts, String script, Duration hostTimeout, Deadline end) {
        this.hosts = hosts;
        this.script = script;
        this.hostTimeout = hostTimeout;
        this.end = end;
    }

    /// Asks the members in about their given order. Blocks.
    ///
    /// @param answers receives each answer at once, on any thread
    public void run(List<HostTarget> members, BiConsumer<HostTarget, Answer> answers)
            throws InterruptedException {
        ParallelReads.forEach(
                members,
                hosts.isBehindBastion() ? Hosts.MAX_LOGINS_AT_BASTION : MOST_AT_ONCE,
                member -> answers.accept(member, ask(member)));
    }

    private Answer ask(HostTarget member) {
        if (hosts.access().isByHand(member.name())) {
            return Unasked.BY_HAND;
        }
        try {
            logins.acquire();
        } catch (InterruptedException cancelled) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
        boolean rejected = rejections.get() >= MOST_REJECTIONS;
        if (rejected || end.passed()) {
            logins.release();
            return rejected ? Unasked.SPARED : Unasked.LATE;
        }
        return logIn(member);
    }

    private Answer logIn(HostTarget member) {
        var command = script + "\n" + OwnAddress.command(member.fill(hosts.stateDirectory()));
        var reply = hosts.run(member, command, "", hostTimeout);
        if (!isRejection(reply)) {
            logins.release(2);
        } else if (rejections.incrementAndGet() >= MOST_REJECTIONS) {
            // Wakes the members that wait, which are then left unasked.
            logins.release();
        }
        return switch (reply) {
            case HostReply.Failure failure -> new Answer.Failed(failure);
            case HostReply.Succeeded(var output) ->
                    hosts.identify(member, reply) instanceof HostReply.Failure stranger
                            ? new Answer.Failed(stranger)
                            : new Answer.Printed(output);
        };
    }

    /// Counts a refusal of `sudo` too, which a host may report to its administrator each time.
    private static boolean isRejection(HostReply reply) {
        return reply instanceof HostReply.Refused
                || (reply instanceof HostReply.NotConnected failed && failed.isRejection());
    }
}
