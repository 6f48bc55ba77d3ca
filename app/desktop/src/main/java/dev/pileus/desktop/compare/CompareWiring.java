package dev.pileus.desktop.compare;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.rolling.PendingWork;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.hosts.SavedHosts;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.function.Consumer;
import javafx.beans.property.SimpleObjectProperty;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/// Adds the tab Compare to an open cluster, while that has several members.
public final class CompareWiring {
    private CompareWiring() {}

    /// Registers the view until the connection ends.
    ///
    /// @param directory the console's configuration directory, which holds the host access
    /// @param observations adds a value to the live image
    /// @param checkHealth has the health checks ask the members again, which they rarely do
    /// @param rolling opens the wizard of a rolling maintenance
    public static void offer(
            ClusterContext context,
            Path directory,
            InstantSource time,
            Consumer<Record> observations,
            Runnable checkHealth,
            Consumer<PendingWork> rolling) {
        var session =
                new CompareSession(
                        context,
                        () -> new SavedHosts(context.connection(), directory),
                        time,
                        observations,
                        checkHealth);
        var shell = context.shell();
        var view =
                new View(
                        View.Place.COMPARE,
                        MaterialDesignC.COMPARE_HORIZONTAL,
                        Phrase.of("compare.view"),
                        new SimpleObjectProperty<>(CountBadge.NONE),
                        (messages, shown) ->
                                new ComparePage(session, shell.actions(), rolling, messages, shown)
                                        .node());
        var lifetime = context.lifetime();
        var offered = new SimpleObjectProperty<Lifetime>(lifetime.child());
        lifetime.follow(
                context.cluster().image().map(image -> image.members().size() > 1),
                several -> {
                    offered.get().close();
                    offered.set(lifetime.child());
                    if (several) {
                        shell.views().add(view, offered.get());
                    }
                });
        lifetime.follow(context.cluster().image(), session::follow);
        lifetime.follow(
                shell.views().shown(),
                shown -> session.setVisible(shown.filter(view::equals).isPresent()));
    }
}
