package dev.pileus.desktop.health;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.shell.Content;
import dev.pileus.model.backup.job.BackupWatch;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.forecast.StockCommand;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.mutes.MuteBook;
import dev.pileus.model.health.survey.CephSurvey;
import dev.pileus.model.health.watch.HealthState;
import dev.pileus.model.health.watch.HealthWatch;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.text.Tone;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Connects the Health view to an open cluster. To let the map load first, the checks start only
/// once the server's warnings have been read or the connection has failed.
public final class HealthWiring implements HealthView.Commands {
    private final ClusterContext context;
    private final Path configuration;
    private final InstantSource time;
    private final Runnable refresh;
    private final HealthView view;
    private Optional<Started> started = Optional.empty();

    private record Started(HealthWatch watch, MuteBook mutes) {}

    /// Creates the wiring without starting anything.
    ///
    /// @param configuration the console's configuration directory
    /// @param refresh reads the cluster again
    /// @param recent the list of recent changes
    public HealthWiring(
            ClusterContext context,
            Path configuration,
            InstantSource time,
            Runnable refresh,
            Content recent) {
        this.context = context;
        this.configuration = configuration;
        this.time = time;
        this.refresh = refresh;
        this.view =
                new HealthView(
                        context.shell(), this, recent, () -> context.cluster().image().getValue());
    }

    /// Registers the Health view, its label in the top bar and its actions, until the connection
    /// ends. Adds the status of the backups to the live image.
    public void offer(Consumer<Record> observations) {
        var backups = new BackupWatch(configuration, context.connection(), observations);
        context.lifetime().atEnd(backups::close);
        context.lifetime().follow(context.cluster().image(), backups::show);
        view.add(context.lifetime());
        HealthAlerts.follow(
                context.shell(), context.cluster().image(), view.state(), context.lifetime());
        context.lifetime().follow(context.cluster().image(), this::show);
    }

    /// Returns the findings that the view shows; empty while there are none.
    public Optional<HealthReport> report() {
        return view.state().getValue() instanceof HealthState.Checked checked
                ? Optional.of(checked.report())
                : Optional.empty();
    }

    HealthView view() {
        return view;
    }

    private void show(ClusterImage image) {
        if (started.isPresent()) {
            started.get().watch().show(image);
        } else if (image.link() instanceof Link.Interrupted
                || (image.link() instanceof Link.Connected
                        && !image.pending().contains(Part.WARNINGS))) {
            var mutes = MuteBook.of(configuration, context.connection());
            var watch =
                    HealthWatch.start(
                            context.server(),
                            now -> CephSurvey.take(context.connection().cephServices(), now, time),
                            image,
                            mutes,
                            time,
                            state -> FxThread.later(() -> show(state)));
            context.lifetime().atEnd(watch::close);
            started = Optional.of(new Started(watch, mutes));
        }
    }

    private void show(HealthState state) {
        if (!context.lifetime().hasEnded()) {
            view.show(state);
        }
    }

    @Override
    public void checkAgain() {
        refresh.run();
        BackupWatch.refreshAll();
        started.ifPresent(one -> one.watch().surveyAgain());
    }

    @Override
    public String command() {
        return "pileus check --connect "
                + StockCommand.quoted(
                        context.connection().connection().endpoints().getFirst().toString());
    }

    @Override
    public void propose(PlanRequest request) {
        if (request instanceof MemberRequest.Remove) {
            // The action first reads the volumes and asks Ceph, which the plan needs.
            context.shell().actions().run("member.remove", request.subject());
        } else {
            context.plans().propose(request);
        }
    }

    @Override
    public void mute(List<Finding> findings, Duration duration) {
        var now = time.instant();
        change(mutes -> mutes.mute(findings, now, now.plus(duration)));
    }

    @Override
    public void unmute(List<Finding> findings) {
        change(mutes -> mutes.unmute(findings));
    }

    private interface MuteChange {
        void applyTo(MuteBook mutes) throws IOException;
    }

    private void change(MuteChange change) {
        started.ifPresent(one ->
                context.start(
                        "save mutes",
                        () -> {
                            change.applyTo(one.mutes());
                            one.watch().evaluateAgain();
                        },
                        failure ->
                                context.shell()
                                        .tell(
                                                Tone.DANGER,
                                                failure instanceof IOException unsaved
                                                        ? one.mutes().explain(unsaved)
                                                        : ErrorTexts.of(failure))));
    }
}
