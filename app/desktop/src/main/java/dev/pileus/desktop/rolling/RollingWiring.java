package dev.pileus.desktop.rolling;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.hosts.SavedHosts;
import dev.pileus.model.rolling.RollingControl;
import dev.pileus.model.rolling.RollingRunner;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.Node;
import org.kordamp.ikonli.materialdesign2.MaterialDesignU;

/// Adds the rolling maintenance to an open cluster: its view, its action, and the resumption of a
/// saved run.
public final class RollingWiring implements AutoCloseable {
    private final RollingContext context;
    private final RollingSession session;

    /// Registers the rolling maintenance view and its start action with the shell.
    ///
    /// @param control creates the runner; called at most once, and never on the FX thread
    RollingWiring(RollingContext context, Supplier<RollingControl> control) {
        this.context = context;
        this.session = new RollingSession(context, control);
        var shell = context.shell();
        shell.views()
                .add(
                        new View(
                                View.Place.ROLLING,
                                MaterialDesignU.UPDATE,
                                Phrase.of("rolling.view"),
                                session.badge(),
                                this::open),
                        context.lifetime());
        shell.actions()
                .add(
                        Action.of(
                                        "rolling.start",
                                        Phrase.of("rolling.start"),
                                        MaterialDesignU.UPDATE,
                                        this::isOffered,
                                        this::start)
                                .needs(Right.ADMINISTER)
                                .unless(_ -> context.hindrance()),
                        context.lifetime());
        shell.unfinished()
                .add(Phrase.of("rolling.unfinished"), session::isDriving, context.lifetime());
    }

    /// Adds rolling maintenance to a cluster for the lifetime of its connection. FX thread only.
    ///
    /// @param directory the console's configuration directory, which holds the saved runs
    /// @param hostsSaved runs after the user has changed the host access
    public static RollingWiring offer(
            ClusterContext cluster,
            Consumer<Record> observations,
            Path directory,
            InstantSource time,
            Runnable hostsSaved) {
        var connection = cluster.connection();
        var watched = new AtomicReference<>(cluster.image());
        cluster.lifetime().follow(cluster.cluster().image(), watched::set);
        var context =
                new RollingContext(
                        cluster.shell(),
                        cluster.cluster().image(),
                        cluster.tasks(),
                        () -> connection.mark().readOnly(),
                        cluster.plans()::productionQuestion,
                        cluster.lifetime());
        new HostServiceWiring(
                        context,
                        () -> new SavedHosts(connection, directory),
                        cluster.plans().sources(),
                        time,
                        observations,
                        hostsSaved)
                .offer();
        return new RollingWiring(
                context, () -> RollingRunner.of(connection, directory, time, watched::get));
    }

    private Node open(Messages messages, Lifetime shown) {
        return new RollingPage(context, session, messages, shown).node();
    }

    private boolean isOffered(Subject entity) {
        ClusterImage image = context.image().getValue();
        return image.cluster().enabled()
                && (entity instanceof Entity.Console
                        || entity.all().stream().allMatch(Entity.Member.class::isInstance));
    }

    private void start(Subject entity) {
        new RunDecisions(context, session)
                .start(
                        entity instanceof Entity.Console
                                ? List.of()
                                : entity.all().stream().map(Subject::name).toList());
    }

    /// Opens the wizard for pending work, or tells why this client cannot start a run.
    public void propose(PendingWork work) {
        var shell = context.shell();
        shell.actions()
                .hindrance("rolling.start", new Entity.Console())
                .ifPresentOrElse(
                        shell::hint,
                        () -> new RunDecisions(context, session).start(work.members(), work::fill));
    }

    /// Stops executing the rolling run, which stays saved. Blocks; call it before the connection is
    /// closed, or the run would record the closed connection as a failure.
    @Override
    public void close() {
        session.close();
    }
}
