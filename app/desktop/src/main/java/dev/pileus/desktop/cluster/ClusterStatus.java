package dev.pileus.desktop.cluster;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.ClusterEntry;
import dev.pileus.desktop.shell.Pill;
import dev.pileus.desktop.shell.Problem;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.connections.Logins;
import dev.pileus.model.connections.OpeningTexts;
import dev.pileus.model.connections.Troubles;
import dev.pileus.model.fleet.FleetFacts;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.status.DoubtTexts;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Updates the window's cluster-wide status: the pills of the quorum and of a rolling maintenance,
/// the cluster picker's entry, and a notice while the connection or the quorum is lost.
public final class ClusterStatus {
    /// Id of the action that repairs the database.
    public static final String REPAIR = "cluster.repair";

    /// Id of the action that tells why members are down, and lists the ways out.
    public static final String DIAGNOSE = "cluster.diagnose";

    /// Id of the action that does so for one member.
    public static final String DIAGNOSE_MEMBER = "member.diagnose";

    /// The ID of the action that replaces a dead member.
    public static final String REPLACE_MEMBER = "member.replace";

    /// Id of the action that replaces the cluster certificate.
    public static final String REPLACE_CERTIFICATE = "cluster.certificate";

    public static final String ISSUE_TRUST_TOKEN = "access.issue";

    /// The ID of the action that renews a member's own certificate.
    public static final String RENEW_CERTIFICATE = "member.certificate";

    /// The ID of the action that restarts a member's daemon.
    public static final String RESTART_DAEMON = "member.restartDaemon";

    /// Id of the action that compares and accepts a certificate that was replaced from elsewhere.
    public static final String ACCEPT_CERTIFICATE = "connect.accept";

    private final Shell shell;
    private final ExpiryNotice expiry;
    private Optional<Object> trouble = Optional.empty();
    private Optional<WindowNotice> notice = Optional.empty();

    public ClusterStatus(Shell shell, InstantSource time) {
        this.shell = shell;
        this.expiry = new ExpiryNotice(shell, time);
    }

    /// Updates the window's status whenever the cluster state changes, until `lifetime` ends.
    public void follow(ShownCluster cluster, Lifetime lifetime) {
        Runnable tell = () -> tellOf(cluster.image().get(), cluster.outageShown().get());
        lifetime.follow(cluster.image(), _ -> tell.run());
        lifetime.follow(cluster.outageShown(), _ -> tell.run());
        lifetime.follow(cluster.image(), this::show);
    }

    private void show(ClusterImage image) {
        shell.quorum()
                .set(
                        image.isRead()
                                ? ClusterVerdicts.quorum(image)
                                : ClusterVerdicts.leaderless(image));
        shell.rolling().set(rolling(image));
        var open = shell.clusters().open();
        open.set(open.get().map(entry -> described(entry, image)));
        shell.projects().offer(image.definitions().projectNames());
        expiry.show(image);
    }

    private static ClusterEntry described(ClusterEntry entry, ClusterImage image) {
        var detail = image.isRead() ? detail(image) : entry.detail();
        return new ClusterEntry(entry.id(), entry.name(), entry.origin(), detail, tone(image));
    }

    private static Phrase detail(ClusterImage image) {
        var product = FleetFacts.version(image.server());
        if (!image.members().isEmpty()) {
            return Phrase.of("status.cluster", product, image.members().size());
        }
        return image.server().environment().serverClustered()
                ? Phrase.verbatim(product)
                : Phrase.of("status.cluster.single", product);
    }

    private static Tone tone(ClusterImage image) {
        return switch (image.link()) {
            case Link.Connecting() -> Tone.NEUTRAL;
            case Link.Connected _ when Quorum.of(image).state() == Quorum.State.LOST -> Tone.DANGER;
            case Link.Connected connected -> connected.live() ? Tone.OK : Tone.CAUTION;
            case Link.Interrupted _ -> Tone.DANGER;
        };
    }

    /// Shows a notice for a lost connection, a lost quorum, a disputed leader or stalled
    /// heartbeats. It appears once, and again only if what it says has changed.
    private void tellOf(ClusterImage image, boolean explained) {
        var found =
                image.link() instanceof Link.Interrupted lost
                        ? Optional.<Object>of(lost)
                        : Optional.of(Quorum.of(image))
                                .filter(quorum -> quorum.state() == Quorum.State.LOST)
                                .<Object>map(quorum -> quorum)
                                .or(() -> split(image))
                                .or(() -> stalled(image));
        var met = found.filter(_ -> !explained);
        if (met.equals(trouble)) {
            return;
        }
        trouble = met;
        notice.ifPresent(shell.notices()::remove);
        // The banner reports a login that has ended.
        notice =
                met.filter(what ->
                                !(what instanceof Link.Interrupted lost
                                        && Logins.hasEnded(lost.trouble())))
                        .map(what -> notice(image));
        notice.ifPresent(shell.notices()::add);
    }

    /// Leaves out a single member: a new cluster lists it as offline until its first heartbeat.
    private static Optional<Doubt.StalledHeartbeats> stalled(ClusterImage image) {
        return Doubt.aboutHeartbeats(image).filter(_ -> image.members().size() > 1);
    }

    /// Detects a split cluster: returns the first member that reports a different database leader.
    private static Optional<Doubt> split(ClusterImage image) {
        return Doubt.aboutMemberList(image).stream()
                .filter(Doubt.OtherLeader.class::isInstance)
                .findFirst();
    }

    private WindowNotice notice(ClusterImage image) {
        var split = split(image);
        if (split.isPresent()) {
            return WindowNotice.of(
                    Tone.DANGER, Phrase.of("status.split", DoubtTexts.of(split.get())));
        }
        var stalled = stalled(image);
        if (stalled.isPresent()) {
            return new WindowNotice(Tone.DANGER, DoubtTexts.of(stalled.get()), diagnosis());
        }
        if (!(image.link() instanceof Link.Interrupted lost)) {
            var quorum = Quorum.of(image);
            var text = Phrase.of("status.quorum.lost.notice", quorum.online(), quorum.voters());
            return new WindowNotice(Tone.DANGER, text, diagnosis());
        }
        var name = shell.clusters().openName().orElse("");
        var why = whyUnread(name, lost.trouble(), image);
        var shutdown = OwnWork.of(image).shutdown();
        if (shutdown.isPresent()) {
            return new WindowNotice(Tone.NEUTRAL, shutdown.get().headline(), diagnosis());
        }
        boolean inDatabase = Troubles.mayNeedRepair(lost.trouble());
        var loss = Phrase.of("status.link.lost", lost.since(), why);
        var text =
                OwnWork.of(image)
                        .run()
                        .filter(run -> run.stage().stopsHost() || run.stage().concernsAll())
                        .map(run ->
                                Phrase.of("ownwork.run.linkLost", loss, run.headline(lost.since())))
                        .orElse(loss);
        var choices = new ArrayList<WindowNotice.Choice>(inDatabase ? diagnosis() : List.of());
        if (lost.trouble() instanceof Trouble.UnknownCertificate) {
            WindowNotice.Choice.of(shell.actions(), ACCEPT_CERTIFICATE)
                    .map(this::keepingNotice)
                    .ifPresent(choices::add);
        }
        choices.add(WindowNotice.Choice.details(() -> showDetails(why, lost.trouble())));
        return new WindowNotice(Tone.DANGER, text, choices);
    }

    /// Says why a cluster cannot be read. A timeout names no connection, since that is often called
    /// after a member, which may be the one that is off.
    public static Phrase whyUnread(String connection, Trouble trouble, ClusterImage image) {
        return trouble instanceof Trouble.NoAnswer && image.members().size() > 1
                ? Phrase.of("status.link.silent")
                : new Phrase.Told(
                        messages -> new OpeningTexts(messages).briefly(connection, trouble));
    }

    /// Shows the full error behind a lost connection. Also restores the "connection lost" notice,
    /// which a click on its Details button dismisses.
    private void showDetails(Phrase title, Trouble cause) {
        restoreNotice();
        shell.explain(new Problem(title, cause.words(), List.of(), Optional.empty()));
    }

    /// Returns a choice after which the notice stays, since the user may cancel its dialog.
    private WindowNotice.Choice keepingNotice(WindowNotice.Choice choice) {
        return new WindowNotice.Choice(
                choice.title(),
                () -> {
                    restoreNotice();
                    choice.run().run();
                });
    }

    private void restoreNotice() {
        notice.filter(shown -> !shell.notices().contains(shown)).ifPresent(shell.notices()::add);
    }

    private List<WindowNotice.Choice> diagnosis() {
        return WindowNotice.Choice.of(shell.actions(), DIAGNOSE).stream().toList();
    }

    /// Returns the pill of a rolling maintenance by any console; empty while there is none.
    private static Optional<Pill> rolling(ClusterImage image) {
        var work = OwnWork.of(image);
        return work.run()
                .map(run -> {
                    var headline = run.headline(image.takenAt());
                    return new Pill(
                            work.isAdvancing() ? Tone.ACCENT : Tone.CAUTION,
                            run.members().isEmpty() ? Phrase.of("ownwork.run", headline) : headline,
                            run.activity(image.takenAt()),
                            Phrase.of("rollingrun.marker.held", run.holder()));
                });
    }
}
