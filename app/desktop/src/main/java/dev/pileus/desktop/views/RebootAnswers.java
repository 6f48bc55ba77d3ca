package dev.pileus.desktop.views;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.maintenance.MemberVerdict.Answer;
import dev.pileus.model.forecast.status.VerdictRow;
import dev.pileus.model.hosts.services.HostServices;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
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

    /// The pause after a round lasts this many times as long as the round, which limits the work to
    /// a part of one processor.
    private static final int PAUSE_FACTOR = 3;

    private static final Duration LEAST_PAUSE = Duration.millis(300);

    private final Tasks tasks;
    private final Supplier<ClusterImage> image;
    private final Supplier<List<String>> inSight;
    private final Runnable changed;
    private final Lifetime lifetime;
    private final PauseTransition pause = new PauseTransition();
    private Map<String, Cell> answers = Map.of();
    private boolean busy;
    private boolean outdated;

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
        pause.setOnFinished(_ -> {
            busy = false;
            if (outdated) {
                update();
            }
        });
        lifetime.atEnd(pause::stop);
    }

    Optional<Cell> of(String member) {
        return Optional.ofNullable(answers.get(member));
    }

    /// Computes the answers again, at once or after the pause. Those of members out of sight are
    /// dropped, since they would not be kept current.
    void update() {
        outdated = busy;
        if (busy) {
            return;
        }
        var members = inSight.get();
        if (members.isEmpty()) {
            answers = Map.of();
            return;
        }
        busy = true;
        var now = image.get();
        long began = System.nanoTime();
        tasks.start(
                "assess reboots",
                lifetime,
                () -> assess(now, members),
                assessed -> finish(assessed, began),
                failure -> {
                    LOG.error("Assessing the reboot of members has failed", failure);
                    finish(Map.of(), began);
                });
    }

    private void finish(Map<String, Cell> assessed, long began) {
        pause.setDuration(
                LEAST_PAUSE.add(Duration.millis((System.nanoTime() - began) / 1e6 * PAUSE_FACTOR)));
        pause.playFromStart();
        if (!assessed.equals(answers)) {
            answers = assessed;
            changed.run();
        }
    }

    private static Map<String, Cell> assess(ClusterImage image, List<String> members) {
        var assessed = new HashMap<String, Cell>();
        for (var member : members) {
            var verdict = MemberVerdict.of(image, member);
            assessed.put(member, new Cell(verdict.answer(), text(verdict, image)));
        }
        return assessed;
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
