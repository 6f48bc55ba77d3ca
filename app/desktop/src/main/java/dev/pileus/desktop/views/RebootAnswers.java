package dev.pileus.desktop.views;

import dev.pileus.base.Deadline;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.maintenance.MemberVerdict.Answer;
import dev.pileus.model.forecast.status.VerdictRow;
import dev.pileus.model.hosts.services.HostServices;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.animation.Animation;
import javafx.animation.PauseTransition;
import javafx.util.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Answers "Safe to reboot?" for the members in sight, in the background, since each answer takes
/// the forecast of an evacuation. FX thread only.
final class RebootAnswers {
    /// The most members that are assessed; more rows than a screen holds.
    static final int MOST = 60;

    private static final Logger LOG = LoggerFactory.getLogger(RebootAnswers.class);

    /// No further member is assessed in a step that has lasted this long.
    private static final java.time.Duration STEP = java.time.Duration.ofMillis(150);

    /// The pause after a step lasts this many times as long as the step, which limits the work on
    /// answers that are only renewed to a part of one processor.
    private static final int PAUSE_FACTOR = 3;

    private static final Duration LEAST_PAUSE = Duration.millis(300);

    private final Tasks tasks;
    private final Supplier<ClusterImage> image;
    private final Supplier<List<String>> inSight;
    private final Runnable changed;
    private final Lifetime lifetime;
    private final PauseTransition pause = new PauseTransition();

    /// The answers, the oldest first.
    private final Map<String, Cell> answers = new LinkedHashMap<>();

    /// The members whose answers rest on the newest image, and on the newest states of the members.
    private final Set<String> current = new HashSet<>();

    private final Set<String> reliable = new HashSet<>();
    private ClusterImage assessed = ClusterImage.nothing();
    private boolean busy;

    /// An answer with its short text.
    record Cell(Answer answer, Phrase text) {}

    /// Creates the answers of a table, and computes none yet.
    ///
    /// @param inSight gives at most [#MOST] members, and none while the table is hidden
    RebootAnswers(
            Tasks tasks,
            Supplier<ClusterImage> image,
            Supplier<List<String>> inSight,
            Runnable changed,
            Lifetime lifetime) {
        this.tasks = tasks;
        this.image = image;
        this.inSight = inSight;
        this.changed = changed;
        this.lifetime = lifetime;
        pause.setOnFinished(_ -> update());
        lifetime.atEnd(pause::stop);
    }

    Optional<Cell> of(String member) {
        return Optional.ofNullable(answers.get(member));
    }

    /// Takes the next step. Missing answers, and those from before a member's state has changed,
    /// are computed without a pause. Those out of sight are dropped, since they are not renewed.
    void update() {
        if (busy) {
            return;
        }
        var members = inSight.get();
        answers.keySet().retainAll(members);
        reliable.retainAll(members);
        if (members.isEmpty()) {
            return;
        }
        follow(image.get());
        var urgent = members.stream().filter(member -> !reliable.contains(member)).toList();
        var outdated =
                answers.keySet().stream().filter(member -> !current.contains(member)).toList();
        if (!urgent.isEmpty()) {
            start(urgent);
        } else if (!outdated.isEmpty() && pause.getStatus() != Animation.Status.RUNNING) {
            start(outdated);
        }
    }

    @SuppressWarnings("ReferenceEquality") // Comparing two large images takes too long.
    private void follow(ClusterImage newest) {
        if (newest != assessed) {
            current.clear();
            if (!states(newest).equals(states(assessed))
                    || !newest.pending().equals(assessed.pending())) {
                reliable.clear();
            }
            assessed = newest;
        }
    }

    private static List<List<Object>> states(ClusterImage image) {
        return image.members().stream()
                .map(member ->
                        List.<Object>of(
                                member.condition(),
                                member.member().roles(),
                                member.reachability().state()))
                .toList();
    }

    private void start(List<String> members) {
        busy = true;
        var basis = assessed;
        long began = System.nanoTime();
        tasks.start(
                "assess reboots",
                lifetime,
                () -> assess(basis, members),
                cells -> finish(cells, began),
                failure -> {
                    LOG.error("Assessing the reboot of members has failed", failure);
                    var unknown = new Cell(Answer.UNKNOWN, Phrase.of("views.reboot.UNKNOWN"));
                    finish(
                            members.stream()
                                    .collect(Collectors.toMap(member -> member, _ -> unknown)),
                            began);
                });
    }

    private void finish(Map<String, Cell> cells, long began) {
        pause.stop();
        pause.setDuration(
                LEAST_PAUSE.add(Duration.millis((System.nanoTime() - began) / 1e6 * PAUSE_FACTOR)));
        pause.playFromStart();
        boolean news = !answers.entrySet().containsAll(cells.entrySet());
        answers.keySet().removeAll(cells.keySet());
        answers.putAll(cells);
        current.addAll(cells.keySet());
        reliable.addAll(cells.keySet());
        if (news) {
            changed.run();
        }
        busy = false;
        update();
    }

    /// Assesses the first member, and further ones while the step lasts.
    private static Map<String, Cell> assess(ClusterImage image, List<String> members) {
        var end = Deadline.in(STEP);
        var cells = new HashMap<String, Cell>();
        for (var member : members) {
            var verdict = MemberVerdict.of(image, member);
            cells.put(member, new Cell(verdict.answer(), text(verdict, image)));
            if (end.passed()) {
                break;
            }
        }
        return cells;
    }

    private static Phrase text(MemberVerdict verdict, ClusterImage image) {
        if (VerdictRow.isYes(verdict) && !verdict.rivals().isEmpty()) {
            return Phrase.of(
                    verdict.answer() == Answer.NOW
                            ? "views.reboot.inTurn"
                            : "views.reboot.inTurnAfter");
        }
        // Ceph and OVN are asked only about the selected member.
        boolean unasked =
                HostServices.toAsk(image, verdict.member()).stream()
                        .map(verdict.services()::get)
                        .anyMatch(service -> service != null && service.at().isEmpty());
        return verdict.answer() == Answer.UNKNOWN && unasked
                ? Phrase.of("views.reboot.unasked")
                : Phrase.of("views.reboot." + verdict.answer().name());
    }
}
