package dev.pileus.desktop.health;

import dev.pileus.desktop.alerts.NewErrors;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.live.LinkTexts;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.health.FindingGroup;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.Severity;
import dev.pileus.model.health.watch.HealthState;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javafx.beans.value.ObservableValue;

/// Names the worst finding of the open cluster in the window's title, and raises an alert for new
/// errors and for a lost connection. FX thread only.
final class HealthAlerts {
    /// The time for which a connection must stay lost, so that an election or a change of the
    /// wireless network raises no alert.
    private static final Duration LASTING_LOSS = Duration.ofSeconds(20);

    private static final Phrase LOST = Phrase.of("activity.lost");

    private final Shell shell;
    private final ObservableValue<ClusterImage> image;
    private final NewErrors errors = new NewErrors();
    private Optional<Phrase> worst = Optional.empty();

    /// When the connection was last seen lost, if the user was told of a loss.
    private Optional<Instant> announcedLoss = Optional.empty();

    private boolean lossRaised;
    private boolean wasConnected;

    private HealthAlerts(Shell shell, ObservableValue<ClusterImage> image) {
        this.shell = shell;
        this.image = image;
    }

    static void follow(
            Shell shell,
            ObservableValue<ClusterImage> image,
            ObservableValue<HealthState> health,
            Lifetime lifetime) {
        var alerts = new HealthAlerts(shell, image);
        lifetime.atEnd(() -> shell.worstFinding().set(Optional.empty()));
        lifetime.follow(image, _ -> alerts.showTitle());
        lifetime.follow(shell.alerts().foreground(), _ -> alerts.forgetAnnouncements());
        lifetime.follow(health, alerts::show);
    }

    private void show(HealthState state) {
        worst = Optional.empty();
        if (state instanceof HealthState.Checked(var report, var settled, _)) {
            worst = worstOf(report.groups());
            boolean connected = image.getValue().link() instanceof Link.Connected;
            wasConnected |= connected;
            alertOfLoss(report.checkedAt());
            FindingGroup.of(errors.accept(report, settled && connected))
                    .forEach(group -> alert(group, report));
        }
        showTitle();
    }

    private static Optional<Phrase> worstOf(List<FindingGroup> groups) {
        var serious =
                groups.stream().filter(group -> group.first().severity() != Severity.NOTE).toList();
        return serious.stream()
                .findFirst()
                .map(FindingGroup::headline)
                .map(first ->
                        serious.size() == 1
                                ? first
                                : Phrase.of("shell.title.more", first, serious.size() - 1));
    }

    private void showTitle() {
        var now = image.getValue();
        if (now.link() instanceof Link.Interrupted(var trouble, _)) {
            var shutdown = OwnWork.of(now).shutdown().map(record -> record.headline());
            var loss = trouble instanceof Trouble.NoLeader ? Phrase.of("health.noLeader") : LOST;
            shell.worstFinding().set(shutdown.or(() -> Optional.of(loss)));
        } else if (wasConnected && Doubt.aboutMemberList(now).contains(new Doubt.Outdated())) {
            shell.worstFinding().set(Optional.of(Phrase.of("shell.title.silent")));
        } else {
            shell.worstFinding().set(worst);
        }
    }

    private void alert(FindingGroup group, HealthReport report) {
        var evidence =
                group.isSingle() ? report.causes().evidence(group.first()) : group.evidence();
        shell.alerts()
                .raise(
                        new Remark(Tone.DANGER, group.headline(), evidence),
                        () -> errors.announce(group.findings()));
    }

    private void forgetAnnouncements() {
        errors.forgetAnnouncements();
        announcedLoss = Optional.empty();
    }

    private void alertOfLoss(Instant now) {
        announcedLoss = announcedLoss.filter(at -> at.plus(NewErrors.FORGOTTEN_AFTER).isAfter(now));
        if (!(image.getValue().link() instanceof Link.Interrupted lost)) {
            lossRaised = false;
        } else if (announcedLoss.isPresent()) {
            announcedLoss = Optional.of(now);
        } else if (wasConnected
                && !lossRaised
                && !lost.since().plus(LASTING_LOSS).isAfter(now)
                && !isPlanned(OwnWork.of(image.getValue()), now)) {
            lossRaised = true;
            var detail =
                    Phrase.of("shell.alert.lost", lost.since(), LinkTexts.cause(lost.trouble()));
            shell.alerts().raise(new Remark(Tone.DANGER, LOST, detail), () -> announceLoss(now));
        }
    }

    /// Records the loss as announced if it lasts, and returns whether it does.
    private boolean announceLoss(Instant seen) {
        announcedLoss =
                Optional.of(seen).filter(_ -> image.getValue().link() instanceof Link.Interrupted);
        return announcedLoss.isPresent();
    }

    /// Returns whether a shutdown, or a rolling maintenance within its time limit, explains an
    /// outage.
    private static boolean isPlanned(OwnWork work, Instant now) {
        return work.shutdown().isPresent()
                || work.run()
                        .filter(run -> run.stage().stopsHost() || run.stage().concernsAll())
                        .filter(run -> !run.paused() && run.until().isAfter(now))
                        .isPresent();
    }
}
