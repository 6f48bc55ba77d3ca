package dev.pileus.desktop.health;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.cluster.ClusterStatus;
import dev.pileus.desktop.cluster.EntitySource;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.Pill;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.View;
import dev.pileus.desktop.theme.Screens;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.definitions.warnings.WarningGroup;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.health.watch.HealthState;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Button;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;
import org.kordamp.ikonli.materialdesign2.MaterialDesignR;

/// Presents the health of the open cluster: as a view, as a badge in the navigation and as a label
/// in the top bar. FX thread only.
final class HealthView {
    private static final Set<CheckCode> EXPLAINED_BY_LOG =
            Set.of(CheckCode.STOPPED_ITSELF, CheckCode.AUTOSTART_FAILED);

    private final Shell shell;
    private final Commands commands;
    private final Content recent;
    private final Supplier<ClusterImage> image;
    private final ObjectProperty<HealthState> state =
            new SimpleObjectProperty<>(new HealthState.Waiting());

    /// The operations that the Health view invokes: checking again, proposing a fix, and muting
    /// findings.
    interface Commands {
        void checkAgain();

        /// Returns the `pileus check` command line that runs the same health checks as the view.
        String command();

        void propose(PlanRequest request);

        void mute(List<Finding> findings, Duration duration);

        void unmute(List<Finding> findings);
    }

    HealthView(Shell shell, Commands commands, Content recent, Supplier<ClusterImage> image) {
        this.shell = shell;
        this.commands = commands;
        this.recent = recent;
        this.image = image;
    }

    List<CapacityLine> capacity(HealthReport report) {
        return CapacityLine.of(report.capacityRows(), image.get());
    }

    /// Counts the checks, and the server's new warnings as their own badge does.
    Phrase tally(HealthReport report) {
        long fresh =
                WarningGroup.of(image.get().warnings()).stream()
                        .filter(WarningGroup::isNew)
                        .count();
        return fresh == 0
                ? report.tally()
                : Phrase.of("health.tally.server", report.tally(), fresh);
    }

    void add(Lifetime lifetime) {
        shell.views()
                .add(
                        new View(
                                View.Place.HEALTH,
                                MaterialDesignH.HEART_PULSE,
                                Phrase.of("health.view"),
                                state.map(HealthView::badge),
                                (messages, shown) ->
                                        Screens.HEALTH_VIEW.open(
                                                messages,
                                                new HealthController(
                                                        this, recent, messages, shown))),
                        lifetime);
        offer(
                "health.again.action",
                MaterialDesignR.REFRESH,
                lifetime,
                () -> {
                    shell.views().show(View.Place.HEALTH);
                    commands.checkAgain();
                });
        offer("health.copy.action", MaterialDesignC.CONTENT_COPY, lifetime, this::copyCommand);
        lifetime.follow(state, now -> shell.health().set(pill(now)));
        lifetime.atEnd(() -> shell.health().set(Optional.empty()));
    }

    private void offer(String key, Ikon icon, Lifetime lifetime, Runnable run) {
        var action =
                Action.of(
                        key,
                        Phrase.of(key),
                        icon,
                        Entity.Console.class::isInstance,
                        _ -> run.run());
        shell.actions().add(action.in(Action.Section.NONE), lifetime);
    }

    void show(HealthState now) {
        state.set(now);
    }

    ObservableValue<HealthState> state() {
        return state;
    }

    Commands commands() {
        return commands;
    }

    void copyCommand() {
        var command = commands.command();
        Widgets.copyToClipboard(command);
        shell.tell(Tone.OK, Phrase.of("health.copied", command));
    }

    /// Returns the link to a finding's remedy and, for an instance that has failed, one to its log.
    List<Button> links(Finding finding, Messages messages) {
        var remedy =
                HealthRows.link(
                        messages.text(finding.remedy().label()),
                        "health-remedy",
                        () -> remedy(finding));
        if (!EXPLAINED_BY_LOG.contains(finding.code()) || finding.places().isEmpty()) {
            return List.of(remedy);
        }
        var instance = finding.places().getFirst().entity();
        return List.of(
                remedy,
                HealthRows.link(
                        messages.text("instances.do.log"),
                        "health-log",
                        () -> shell.actions().run("instance.log", instance)));
    }

    private void remedy(Finding finding) {
        switch (finding.remedy().step()) {
            case Remedy.Step.DiagnoseMember(var member) ->
                    shell.actions().run(ClusterStatus.DIAGNOSE_MEMBER, member);
            case Remedy.Step.RenewCertificate(var member) ->
                    shell.actions().run(ClusterStatus.RENEW_CERTIFICATE, member);
            case Remedy.Step.RestartDaemon(var member) ->
                    shell.actions().run(ClusterStatus.RESTART_DAEMON, member);
            case Remedy.Step.Diagnose() -> shell.actions().run(ClusterStatus.DIAGNOSE);
            case Remedy.Step.Balance() -> shell.actions().run("cluster.balance");
            case Remedy.Step.Propose(var request) -> commands.propose(request);
            case Remedy.Step.Show(var entity) -> EntitySource.show(entity, shell);
            case Remedy.Step.Open(var page) -> shell.views().show(place(page));
        }
    }

    private static View.Place place(Remedy.Page page) {
        return switch (page) {
            case MAP -> View.Place.MAP;
            case MEMBERS -> View.Place.MEMBERS;
            case COMPARE -> View.Place.COMPARE;
            case CERTIFICATES -> View.Place.CERTIFICATES;
            case WARNINGS -> View.Place.WARNINGS;
            case SETTINGS -> View.Place.SETTINGS;
            case ROLLING -> View.Place.ROLLING;
            case BACKUPS -> View.Place.BACKUPS;
        };
    }

    /// Returns the colour of the page's summary, the badge and the label alike.
    static Tone tone(HealthReport report) {
        return switch (report.verdict()) {
            case ERRORS -> Tone.DANGER;
            case WARNINGS -> Tone.CAUTION;
            case UNCHECKED -> Tone.NEUTRAL;
            case FINE ->
                    overload(report).isPresent()
                            ? Tone.CAUTION
                            : report.muted().isEmpty() ? Tone.OK : Tone.NEUTRAL;
        };
    }

    /// Names the overloaded members, unless the checks have something worse to say.
    static Optional<Phrase> overload(HealthReport report) {
        return Optional.of(report.overloaded())
                .filter(names -> !names.isEmpty() && report.verdict() == HealthReport.Verdict.FINE)
                .map(names -> Phrase.of("health.pill.overloaded", Phrase.firstOf(names, 2, ", ")));
    }

    private static int serious(HealthReport report) {
        return report.count(Severity.ERROR) + report.count(Severity.WARNING);
    }

    /// Returns the navigation badge with the number of errors and warnings. It never shows 0 while
    /// checks could not run, which would suggest a healthy cluster.
    private static CountBadge badge(HealthState state) {
        return switch (state) {
            case HealthState.Waiting() -> CountBadge.LOADING;
            case HealthState.Broken _ -> CountBadge.NONE;
            case HealthState.Checked(var report, var settled, _) ->
                    report.verdict() == HealthReport.Verdict.UNCHECKED
                            ? settled ? CountBadge.NONE : CountBadge.LOADING
                            : CountBadge.attention(serious(report), tone(report));
        };
    }

    private static Optional<Pill> pill(HealthState state) {
        return switch (state) {
            case HealthState.Waiting() -> Optional.empty();
            case HealthState.Broken(var reason) -> Optional.of(unchecked(reason));
            case HealthState.Checked(var report, var settled, _) ->
                    settled || serious(report) > 0 ? pill(report) : Optional.empty();
        };
    }

    /// Returns the label of the worst finding; empty while all is well. The quorum is left to its
    /// own label, which follows the cluster sooner than the checks do.
    static Optional<Pill> pill(HealthReport report) {
        var hint = Phrase.of("health.pill.hint", HealthController.headline(report), report.tally());
        var count = Phrase.verbatim(String.valueOf(serious(report)));
        return switch (report.verdict()) {
            case ERRORS, WARNINGS ->
                    report.groups().stream()
                            .filter(group -> group.first().severity() != Severity.NOTE)
                            .filter(group -> group.first().code() != CheckCode.NO_SPARE_VOTE)
                            .findFirst()
                            .map(worst ->
                                    new Pill(
                                            worst.first().severity().tone(),
                                            worst.headline(),
                                            count,
                                            hint));
            case UNCHECKED -> Optional.of(unchecked(hint));
            case FINE ->
                    overload(report)
                            .map(names ->
                                    new Pill(
                                            tone(report),
                                            names,
                                            Phrase.of("health.pill.load"),
                                            hint));
        };
    }

    private static Pill unchecked(Phrase hint) {
        return new Pill(
                Tone.NEUTRAL, Phrase.of("health.pill.unchecked"), Phrase.verbatim("?"), hint);
    }
}
