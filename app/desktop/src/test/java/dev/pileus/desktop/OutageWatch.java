package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.shell.Pill;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.maintenance.MemberVerdict.Answer;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Records what a window shows as green or safe while members of a cluster of three are lost.
///
/// The guide promises that a crash shows within ten seconds. The watch allows twice that, and
/// counts it in looks at the window, so that a stalled machine stalls this clock too.
final class OutageWatch implements AutoCloseable {
    private static final Duration LOOK = Duration.ofMillis(100);
    private static final long BOUND = Duration.ofSeconds(10).multipliedBy(2).dividedBy(LOOK);

    private final LiveConsole window;
    private final List<String> lost;
    private final List<Set<String>> looks = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

    private final Future<?> looking;

    /// Starts recording; call it as soon as the members are lost.
    OutageWatch(LiveConsole window, String... lost) {
        this.window = window;
        this.lost = List.of(lost);
        looking =
                timer.scheduleWithFixedDelay(this::look, 0, LOOK.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void look() {
        var claims = claims(window, lost);
        if (looks.isEmpty() || !looks.getLast().equals(claims)) {
            System.out.printf(
                    "%d ms after the loss of %s: %s%n",
                    LOOK.toMillis() * looks.size(), lost, claims);
        }
        looks.add(claims);
    }

    /// Returns what the window shows now that is untrue if these members are lost.
    static Set<String> claims(LiveConsole window, List<String> members) {
        return FxThread.ask(() -> {
            var claims = new TreeSet<String>();
            var image = window.image();
            for (var member : image.members()) {
                var name = member.name();
                if (isSafe(image, name)) {
                    claims.add(name + " is safe to reboot");
                }
                if (members.contains(name) && member.answers()) {
                    claims.add(name + " answers");
                }
            }
            for (var card : window.map().cards()) {
                if (members.contains(card.name()) && card.reachability().equals("answers")) {
                    claims.add(card.name() + " has a green card");
                }
            }
            var shell = window.console().shell();
            if (shell.health().get().filter(OutageWatch::findsNothing).isPresent()) {
                claims.add("Health finds nothing");
            }
            if (shell.quorum().get().filter(pill -> pill.tone() == Tone.OK).isPresent()) {
                claims.add("the quorum is green");
            }
            return claims;
        });
    }

    /// Returns all that was shown, also before the bound.
    List<String> everShown() {
        return looks.stream().flatMap(Set::stream).distinct().toList();
    }

    static boolean isSafe(ClusterImage image, String member) {
        var answer = MemberVerdict.of(image, member).answer();
        return answer == Answer.NOW || answer == Answer.AFTER_EVACUATION;
    }

    /// Includes the amber label that replaces the green one while this machine is overloaded.
    private static boolean findsNothing(Pill health) {
        return health.tone() == Tone.OK || health.brief().equals(Phrase.of("health.pill.load"));
    }

    /// Waits until the bound has passed, and fails if anything was green or safe since then. Call
    /// it before the members return.
    @Override
    public void close() {
        try (timer) {
            await("the bound")
                    .atMost(Duration.ofMinutes(5))
                    .until(() -> looks.size() > BOUND || looking.isDone());
            if (looking.isDone()) {
                throw new AssertionError("Cannot read the window", looking.exceptionNow());
            }
        }
        assertThat(looks.stream().skip(BOUND).flatMap(Set::stream).distinct())
                .as("stale after the loss of %s", lost)
                .isEmpty();
    }
}
