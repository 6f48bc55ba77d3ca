package dev.pileus.desktop.repair.outage;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.history.ClusterHistory;
import dev.pileus.desktop.map.MapView;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.backup.job.BackupStatus;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.state.OutageFacts;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.status.MemberStanding;
import dev.pileus.model.history.HistoryFolder;
import dev.pileus.model.history.HistoryStore;
import dev.pileus.model.repair.database.DatabaseRepair;
import dev.pileus.model.repair.diagnosis.DiagnosisService;
import dev.pileus.model.repair.outage.ClusterOutage;
import dev.pileus.model.repair.outage.OutageMap;
import dev.pileus.model.repair.outage.RecordedMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.animation.PauseTransition;
import javafx.util.Duration;

/// Replaces the live map by the recorded one while the cluster cannot be read, and keeps the
/// diagnosis recent meanwhile. FX thread only.
public final class OutageWiring {
    /// How long a cluster that has worked may stall, as in an election, before its map is replaced.
    private static final Duration GRACE = Duration.seconds(5);

    /// The pause between two diagnoses.
    private static final Duration INTERVAL = Duration.seconds(30);

    private final ClusterContext context;
    private final MapView map;
    private final ClusterHistory history;
    private final Consumer<Record> observations;
    private final DiagnosisSession session;
    private final DiagnosisActions actions;
    private Lifetime outage = new Lifetime();
    private ClusterImage seen = ClusterImage.nothing();

    /// Adds the banner to the map, which must not be open yet.
    public OutageWiring(
            ClusterContext context,
            MapView map,
            ClusterHistory history,
            Consumer<Record> observations) {
        this(
                context,
                map,
                history,
                observations,
                (wanted, progress) ->
                        DiagnosisService.of(context.plans().sources()).diagnose(wanted, progress));
    }

    OutageWiring(
            ClusterContext context,
            MapView map,
            ClusterHistory history,
            Consumer<Record> observations,
            DiagnosisSession.Source source) {
        this.context = context;
        this.map = map;
        this.history = history;
        this.observations = observations;
        session = new DiagnosisSession(source, context.tasks(), context.lifetime());
        actions = new DiagnosisActions(context, session, map.outage());
        map.showAbove(
                new OutageBanner(
                        context.shell(),
                        context.cluster(),
                        session.state(),
                        context.plans().runs(DatabaseRepair.class),
                        actions::take));
    }

    /// Registers the actions that diagnose on request.
    public void offer() {
        actions.offer();
    }

    /// Follows the cluster into and out of its outages, until the connection ends.
    public void watch() {
        var images = context.cluster().image();
        context.lifetime().follow(images, this::remember);
        context.lifetime()
                .follow(
                        images.map(image -> ClusterOutage.isShownBy(image, context.connection())),
                        this::changed);
        context.lifetime().follow(images.map(MemberStanding::missing), _ -> askIfShown());
        if (!context.connection().isAnswered()) {
            context.shell().views().show(View.Place.MAP);
        }
    }

    /// Diagnoses again if there is an outage.
    public void refresh() {
        if (map.outage().get().isPresent()) {
            session.ask();
        }
    }

    private void remember(ClusterImage image) {
        if (image.isCurrent(UnreadPart.Part.INSTANCES) && Quorum.of(image).holds()) {
            seen = image;
        }
    }

    private void changed(boolean down) {
        outage.close();
        outage = context.lifetime().child();
        if (down && seen.isRead()) {
            timer(GRACE, this::readHistory).play();
        } else if (down) {
            readHistory();
        } else {
            askIfShown();
        }
    }

    /// Renews an open diagnosis, unless an outage keeps it recent.
    private void askIfShown() {
        if (map.outage().get().isEmpty()
                && context.shell().dialog().get().orElse(null) instanceof DiagnosisDialog) {
            session.ask();
        }
    }

    private PauseTransition timer(Duration delay, Runnable action) {
        var timer = new PauseTransition(delay);
        timer.setOnFinished(_ -> action.run());
        outage.atEnd(timer::stop);
        return timer;
    }

    private void readHistory() {
        var sources = context.plans().sources();
        var folder = new HistoryFolder(sources.book().directory());
        var open = history.store().getValue();
        var last = seen;
        context.tasks()
                .start(
                        "read the last map",
                        outage,
                        () -> {
                            var store =
                                    open.or(() -> folder.find(sources.connection().lastCluster()));
                            return new Records(
                                    store, RecordedMap.read(last, store, sources.clock()));
                        },
                        this::begin,
                        context::report);
    }

    private record Records(Optional<HistoryStore> store, RecordedMap map) {}

    private void begin(Records records) {
        records.store().ifPresent(history::showEarlier);
        var shown = context.cluster().outageShown();
        outage.atEnd(() -> {
            map.outage().set(Optional.empty());
            shown.set(false);
            observations.accept(OutageFacts.NONE);
        });
        session.clear();
        session.ask();
        var again = timer(INTERVAL, session::ask);
        outage.follow(
                session.state().map(DiagnosisSession.State::asking),
                asking -> {
                    again.stop();
                    if (!asking) {
                        again.play();
                    }
                });
        outage.follow(session.state(), _ -> show(records.map()));
        outage.follow(context.cluster().image().map(BackupStatus::of), _ -> show(records.map()));
        outage.follow(
                map.outage().map(now -> now.map(OutageMap::facts).orElse(OutageFacts.NONE)),
                observations);
        outage.follow(
                context.shell().views().shown(),
                view -> shown.set(view.map(View::place).equals(Optional.of(View.Place.MAP))));
    }

    private void show(RecordedMap recorded) {
        var backups = BackupStatus.of(context.image()).map(OutageMap::backupsIn).orElse(Map.of());
        map.outage()
                .set(
                        Optional.of(
                                new OutageMap(
                                        recorded,
                                        session.state().getValue().diagnosis(),
                                        backups)));
    }
}
