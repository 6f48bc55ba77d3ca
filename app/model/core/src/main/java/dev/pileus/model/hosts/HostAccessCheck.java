package dev.pileus.model.hosts;

import dev.pileus.base.Deadline;
import dev.pileus.model.cluster.ParallelReads;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// Tests the host access with one login for each member, and changes nothing.
///
/// Many rejected logins can get a user or an address banned. The test therefore begins with a few
/// logins, allows one more at a time for each that is not rejected, and gives up after a few
/// rejections.
public final class HostAccessCheck {

    static final int MOST_REJECTIONS = 5;

    private static final int MOST_AT_ONCE = 48;

    /// Outlasts the ten seconds that `ssh` waits for a connection, so that it can give the reason.
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(15);

    /// No login begins later than this after the first.
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(30);

    private static final String BY_SUDO = "pileus-by-sudo";

    /// What the test has shown for a member, the worst first.
    public enum Kind {
        FAILED(Tone.DANGER),
        UNTESTED(Tone.CAUTION),
        BY_HAND(Tone.NEUTRAL),
        WORKS(Tone.OK);

        private final Tone tone;

        Kind(Tone tone) {
            this.tone = tone;
        }

        public Tone tone() {
            return tone;
        }
    }

    /// The result for one member, with a sentence that says how it was reached or why not.
    public record Result(String member, Kind kind, Phrase text) {

        public static final Comparator<Result> WORST_FIRST =
                Comparator.comparing(Result::kind).thenComparing(Result::member);
    }

    private final Hosts hosts;
    private final Deadline end;
    private final Semaphore logins = new Semaphore(MOST_REJECTIONS, true);
    private final AtomicInteger rejections = new AtomicInteger();

    HostAccessCheck(Hosts hosts, Deadline end) {
        this.hosts = hosts;
        this.end = end;
    }

    /// Tests the members in about their given order; blocks for at most 45 seconds.
    ///
    /// @param progress receives each result at once, on any thread
    /// @return a result for each member, the worst first
    public static List<Result> run(Hosts hosts, List<HostTarget> members, Consumer<Result> progress)
            throws InterruptedException {
        return new HostAccessCheck(hosts, Deadline.in(CHECK_TIMEOUT)).run(members, progress);
    }

    List<Result> run(List<HostTarget> members, Consumer<Result> progress)
            throws InterruptedException {
        var results = new ConcurrentLinkedQueue<Result>();
        Consumer<Result> keep = results::add;
        ParallelReads.forEach(
                members,
                hosts.isBehindBastion() ? Hosts.MAX_LOGINS_AT_BASTION : MOST_AT_ONCE,
                member -> keep.andThen(progress).accept(test(member)));
        return results.stream().sorted(Result.WORST_FIRST).toList();
    }

    /// Counts the members for which the access works, of those that are not handled by hand.
    public static Remark summary(List<Result> results) {
        var asked =
                results.stream().map(Result::kind).filter(kind -> kind != Kind.BY_HAND).toList();
        var worst = asked.stream().min(Comparator.naturalOrder()).orElse(Kind.BY_HAND);
        return new Remark(
                worst.tone,
                Phrase.of(
                        "services.test.summary",
                        Collections.frequency(asked, Kind.WORKS),
                        asked.size()));
    }

    private Result test(HostTarget member) {
        if (hosts.access().isByHand(member.name())) {
            return new Result(member.name(), Kind.BY_HAND, Phrase.of("services.test.byHand"));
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
            return new Result(
                    member.name(),
                    Kind.UNTESTED,
                    Phrase.of(rejected ? "services.test.spared" : "services.test.late"));
        }
        return logIn(member);
    }

    private Result logIn(HostTarget member) {
        var command =
                "[ -z \"$SUDO_USER\" ] || echo %s\n%s"
                        .formatted(
                                BY_SUDO, OwnAddress.command(member.fill(hosts.stateDirectory())));
        var reply = hosts.run(member, command, "", LOGIN_TIMEOUT);
        if (!isRejection(reply)) {
            logins.release(2);
        } else if (rejections.incrementAndGet() >= MOST_REJECTIONS) {
            // Wakes the members that wait, which are then left untested.
            logins.release();
        }
        if (hosts.identify(member, reply) instanceof HostReply.Failure failure) {
            return new Result(member.name(), Kind.FAILED, failure.summary());
        }
        boolean bySudo =
                reply instanceof HostReply.Succeeded(var output) && output.contains(BY_SUDO);
        return new Result(
                member.name(),
                Kind.WORKS,
                Phrase.of(bySudo ? "services.test.sudo" : "services.test.root"));
    }

    /// Counts a refusal of `sudo` too, which a host may report to its administrator each time.
    private static boolean isRejection(HostReply reply) {
        return reply instanceof HostReply.Refused
                || (reply instanceof HostReply.NotConnected failed && failed.isRejection());
    }
}
