package dev.pileus.desktop;

import dev.pileus.api.MemberStatus;
import dev.pileus.desktop.activity.Activity;
import dev.pileus.desktop.activity.ActivityFeed;
import dev.pileus.desktop.activity.Cancelling;
import dev.pileus.desktop.backup.BackupsView;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.change.PlanService;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.cluster.figures.FigureTabs;
import dev.pileus.desktop.compare.CompareWiring;
import dev.pileus.desktop.connections.marks.MarkActions;
import dev.pileus.desktop.connections.wizard.AcceptCertificateWorkflow;
import dev.pileus.desktop.connections.wizard.ConnectServices;
import dev.pileus.desktop.connections.wizard.LoginActions;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.definitions.DefinitionActions;
import dev.pileus.desktop.definitions.DefinitionTabs;
import dev.pileus.desktop.definitions.images.ImageCatalogs;
import dev.pileus.desktop.definitions.warnings.WarningActions;
import dev.pileus.desktop.health.FindingsInPlace;
import dev.pileus.desktop.health.HealthWiring;
import dev.pileus.desktop.history.ClusterHistory;
import dev.pileus.desktop.history.HistoryView;
import dev.pileus.desktop.history.RecentChanges;
import dev.pileus.desktop.history.timeline.TimeSlider;
import dev.pileus.desktop.inspector.Inspector;
import dev.pileus.desktop.instances.InstanceActions;
import dev.pileus.desktop.instances.InstanceOverview;
import dev.pileus.desktop.instances.InstanceTabs;
import dev.pileus.desktop.instances.InstanceWindow;
import dev.pileus.desktop.instances.SnapshotTab;
import dev.pileus.desktop.instances.copies.CopyActions;
import dev.pileus.desktop.instances.copies.TransferActions;
import dev.pileus.desktop.instances.forms.ConfigForms;
import dev.pileus.desktop.instances.forms.FormTabs;
import dev.pileus.desktop.instances.forms.devices.DeviceForms;
import dev.pileus.desktop.instances.iso.IsoActions;
import dev.pileus.desktop.join.InvitationService;
import dev.pileus.desktop.join.JoinActions;
import dev.pileus.desktop.join.formation.FormationActions;
import dev.pileus.desktop.map.MapView;
import dev.pileus.desktop.members.ClusterMapActions;
import dev.pileus.desktop.members.LeftStopped;
import dev.pileus.desktop.members.Maintenance;
import dev.pileus.desktop.members.MemberActions;
import dev.pileus.desktop.members.MemberChanges;
import dev.pileus.desktop.members.MemberTabs;
import dev.pileus.desktop.members.groups.GroupActions;
import dev.pileus.desktop.networks.NetworkPageTabs;
import dev.pileus.desktop.networks.acl.AclActions;
import dev.pileus.desktop.planfile.PlanFileActions;
import dev.pileus.desktop.repair.DaemonActions;
import dev.pileus.desktop.repair.RepairActions;
import dev.pileus.desktop.repair.outage.OutageWiring;
import dev.pileus.desktop.repair.report.ReportDialog;
import dev.pileus.desktop.resources.edits.ConfigTabs;
import dev.pileus.desktop.rolling.RollingWiring;
import dev.pileus.desktop.settings.ClusterSettingsView;
import dev.pileus.desktop.settings.certificates.CertificateActions;
import dev.pileus.desktop.settings.placement.ScriptletEditor;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shutdown.ShutdownActions;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.live.Intervals;
import dev.pileus.model.cluster.live.LiveCluster;
import dev.pileus.model.cluster.operations.OperationBoard;
import dev.pileus.model.cluster.state.HeldMemory;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.health.stops.UnaskedStopFile;
import dev.pileus.model.health.stops.UnaskedStopWatch;
import dev.pileus.model.history.ClusterRecording;
import dev.pileus.model.history.History;
import dev.pileus.model.history.HistoryFolder;
import java.time.Duration;
import java.time.ZoneId;
import java.util.HashSet;

/// A connected cluster in the window: wires its live state to the views and actions. Use and close
/// on the FX thread only.
final class OpenCluster implements AutoCloseable {
    /// The number of history entries that are kept.
    private static final int REMEMBERED = 500;

    /// The longest time after connecting for which only the cluster members are loaded. The other
    /// data is loaded as soon as the members are shown.
    private static final Duration HEAD_START = Duration.ofSeconds(10);

    private final Shell shell;
    private final ShownCluster shown;
    private final ClusterConnection connection;
    private final LiveCluster live;
    private final PlanService plans;
    private final ClusterContext context;
    private final MapView map;
    private final RollingWiring rolling;
    private final OutageWiring outages;
    private final Tasks tasks;
    private final ClusterHistory recorded;
    private final ClusterRecording recording;
    private final Lifetime lifetime = new Lifetime();

    /// Wires a connected cluster to the window. Takes ownership of the connection, which is closed
    /// with this object.
    ///
    /// @param services used to connect to other servers, e.g. those that are to join
    /// @param remote the cluster's remote name in the `incus` or `lxc` client, for commands; may be
    ///   empty
    OpenCluster(
            Shell shell,
            ShownCluster shown,
            Activity activity,
            Inspector inspector,
            Tasks tasks,
            ConnectServices services,
            ClusterConnection connection,
            String remote) {
        this.shell = shell;
        this.shown = shown;
        this.connection = connection;
        this.tasks = tasks;
        live = connection.live(Intervals.standard().withHeadStart(HEAD_START), services.time());
        var operations = OperationBoard.of(live, services.time());
        var history = History.of(live, services.time(), REMEMBERED);
        var folder = new HistoryFolder(services.book().directory());
        recording = new ClusterRecording(folder, connection, live, services.time());
        folder.recordWork(connection, live::image, services.time());
        var stops =
                new UnaskedStopWatch(
                        live,
                        connection.api(),
                        () -> UnaskedStopFile.of(services.book().directory(), connection),
                        services.time());
        lifetime.atEnd(stops::close);
        recorded = new ClusterHistory(shell, tasks, lifetime);
        var api = connection.api();
        var clock = services.time().withZone(ZoneId.systemDefault());
        var sources = new Sources(connection, remote, services.book(), services.connector(), clock);
        plans = new PlanService(shell, shown, activity, tasks, sources, this::refresh, lifetime);
        plans.onEnd(this::alertOfFailure);
        shell.actions().proposeWith(plans::propose, lifetime);
        context = new ClusterContext(shell, shown, connection, plans, tasks, remote, lifetime);
        var maintenance = new Maintenance(context, operations);
        var changes = new MemberChanges(context);
        var leftStopped = new LeftStopped(shell, shown, tasks, changes::startAgain, lifetime);
        var joins = new JoinActions(context, new InvitationService(context), services.connector());
        shown.readJoinsFrom(joins::joining, lifetime);
        map =
                new MapView(
                        shell,
                        shown,
                        new ClusterMapActions(shell, shown, maintenance, changes, joins));
        var memberTabs = new MemberTabs(context);
        memberTabs.addInstances(inspector);
        var forms = new ConfigForms(context);
        forms.addPart(new DeviceForms(context)::list);
        new FormTabs(context, forms).addTo(inspector);
        new ConfigTabs(context).addTo(inspector, lifetime);
        memberTabs.addState(inspector);
        var snapshots = new SnapshotTab(context, live);
        snapshots.addTo(inspector);
        var images = live.subscribe(update -> shown.show(update.image(), lifetime));
        lifetime.atEnd(images::close);
        shown.states().readFrom(live, services.time(), lifetime);
        var figures =
                new FigureTabs(context, recorded, services.book().directory(), services.time());
        figures.addTo(inspector);
        lifetime.atEnd(operations::close);
        lifetime.atEnd(history::close);
        var feed = new ActivityFeed(activity, shown);
        feed.follow(operations, history, lifetime);
        feed.follow(connection.workEvents(), services.time(), lifetime);
        new HistoryView(recorded, lifetime).offer(feed, services.time().instant());
        var cancelling =
                new Cancelling(
                        shell,
                        tasks,
                        plans::stop,
                        api.operations()::cancel,
                        plans::refuseIfReadOnly,
                        lifetime);
        cancelling.serve(activity);
        cancelling.offer(() -> shown.image().get().operations());
        joins.offer();
        new LoginActions(context, services.connector(), live::refresh).offer();
        AcceptCertificateWorkflow.offer(context, services, live::refresh);
        new MarkActions(context, services).offer();
        new PlanFileActions(context, services).offer();
        RepairActions.offer(context, services.book().directory(), services.time());
        new DaemonActions(context).offer();
        CertificateActions.offer(context, services);
        new TimeSlider(shell, shown, map, recorded).offer(services.time(), tasks, lifetime);
        map.offerBalance(
                tasks,
                image -> HeldMemory.measure(connection.api(), image),
                plans::propose,
                lifetime);
        outages = new OutageWiring(context, map, recorded, live::observe);
        new ShutdownActions(context).offer(map);
        shell.views().add(map.view(), lifetime);
        map.offerRaft(lifetime);
        new FormationActions(context).offer();
        new GroupActions(context).offer();
        var health =
                new HealthWiring(
                        context,
                        services.book().directory(),
                        services.time(),
                        live::refresh,
                        new RecentChanges(recorded));
        health.offer(live::observe);
        new FindingsInPlace(context, health).offer(inspector, live::observe);
        ReportDialog.offer(context, health::report);
        ScriptletEditor.addTo(new ClusterSettingsView(context), context).offer();
        new WarningActions(context).offer();
        new InstanceWindow(context).offer();
        var catalogs =
                new ImageCatalogs(
                        tasks,
                        lifetime,
                        connection.route(),
                        services.imageRemotes(),
                        services.time());
        new InstanceActions(context, catalogs).offer();
        new CopyActions(context, catalogs).offer();
        new TransferActions(context).offer();
        new IsoActions(context).offer();
        new InstanceTabs(context, inspector)
                .offer(new InstanceOverview(context, figures, snapshots, recorded));
        new DefinitionTabs(context, history).addTo(inspector);
        new AclActions(context).offer();
        new NetworkPageTabs(context).addTo(inspector);
        new DefinitionActions(context, services.book(), services.connector()).offer();
        new MemberActions(shown, maintenance, changes, leftStopped)
                .offer(shell.actions(), lifetime);
        new BackupsView(context).offer();
        outages.offer();
        rolling =
                RollingWiring.offer(
                        context,
                        live::observe,
                        services.book().directory(),
                        services.time(),
                        outages::refresh);
        CompareWiring.offer(
                context,
                services.book().directory(),
                services.time(),
                live::observe,
                health::checkAgain,
                rolling::propose);
        shown.afterFirstMap(live::readRest, lifetime);
    }

    /// Raises an alert for a change that has failed, or has stopped to ask the user.
    private void alertOfFailure(Subject subject) {
        plans.lastOutcome(subject)
                .filter(outcome -> !outcome.isDone())
                .ifPresent(
                        outcome -> shell.alerts().raise(outcome.remarks().getFirst(), () -> true));
    }

    /// Starts recording the cluster's history once the cluster has been loaded completely.
    void record() {
        recorded.startWhenRead(recording, shown.image());
    }

    /// Shows the recorded map and the causes whenever the cluster cannot be read.
    void watchOutages() {
        outages.watch();
    }

    /// Returns the recording of the cluster's history, which [#close] ends in the background.
    ClusterRecording recording() {
        return recording;
    }

    ClusterContext context() {
        return context;
    }

    MapView map() {
        return map;
    }

    /// Schedules a reload of all cluster data, and during an outage a new diagnosis.
    void refresh() {
        live.refresh();
        outages.refresh();
    }

    /// Returns the connection's name.
    String name() {
        return connection.connection().name();
    }

    /// Blocks until all cluster data has been loaded once.
    ///
    /// @return false if that takes longer than `limit`
    boolean awaitFirst(Duration limit) throws InterruptedException {
        return live.awaitFirst(limit);
    }

    /// Blocks until every online member has reported its load, or `limit` has passed.
    ///
    /// @return always true, since load figures are optional
    boolean awaitLoads(Duration limit) throws InterruptedException {
        live.awaitImage(
                image ->
                        image.members().stream()
                                .filter(member -> member.condition() == MemberStatus.ONLINE)
                                .allMatch(member -> member.load().isPresent()),
                limit);
        return true;
    }

    /// Runs a listener whenever the addresses of the members change.
    void onAddresses(Runnable listener) {
        var known = new HashSet<String>();
        lifetime.follow(
                shown.image(),
                image -> {
                    var urls = image.members().stream().map(one -> one.member().url()).toList();
                    if (!urls.isEmpty() && !known.equals(new HashSet<>(urls))) {
                        known.clear();
                        known.addAll(urls);
                        listener.run();
                    }
                });
    }

    /// Releases the views and actions; the connection stays open until running changes have
    /// finished.
    @Override
    public void close() {
        lifetime.close();
        shell.selection().clear();
        shown.clear();
        Runnable disconnect = () -> plans.whenIdle(() -> closeLater(connection, () -> {}));
        closeLater(live, () -> closeLater(rolling, disconnect));
    }

    /// Closes a resource in the background, since closing waits for running requests and must not
    /// block the FX thread.
    private void closeLater(AutoCloseable used, Runnable closed) {
        tasks.start(
                "close a connection",
                new Lifetime(),
                () -> {
                    used.close();
                    return true;
                },
                _ -> closed.run(),
                _ -> closed.run());
    }
}
