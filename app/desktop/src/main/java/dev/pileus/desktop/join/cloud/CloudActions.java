package dev.pileus.desktop.join.cloud;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.connections.wizard.ConnectServices;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.View;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.desktop.wizards.WizardDialog;
import dev.pileus.model.change.MicroCloud;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.connections.Target;
import dev.pileus.model.join.cloud.CloudTarget;
import dev.pileus.model.join.cloud.LookupSource;
import dev.pileus.model.join.cloud.ServerSearch;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.function.Consumer;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/// Registers the actions that build a cluster from servers found on the local network, and that add
/// such servers to the open cluster.
public final class CloudActions {
    private final Shell shell;
    private final Tasks tasks;
    private final ConnectServices services;
    private final LookupSource lookups;

    public CloudActions(Shell shell, Tasks tasks, ConnectServices services, LookupSource lookups) {
        this.shell = shell;
        this.tasks = tasks;
        this.services = services;
        this.lookups = lookups;
    }

    /// Registers the action that builds a new cluster, which needs no connection.
    ///
    /// @param opener opens the saved connection of a cluster that was built
    public void offerBuild(Lifetime lifetime, Consumer<Target> opener) {
        var target = CloudTarget.newCluster(services.own(), services.self(), services.book());
        Runnable open =
                () -> WizardDialog.open(shell, lifetime, close -> workflow(target, close, opener));
        shell.actions()
                .add(
                        Action.of(
                                "cloud.build",
                                Phrase.of("cloud.do.build"),
                                MaterialDesignS.SERVER_NETWORK,
                                Entity.Console.class::isInstance,
                                _ -> open.run()),
                        lifetime);
    }

    /// Registers the action that adds servers to a connected cluster.
    public void offerAdd(ClusterContext context) {
        var target = CloudTarget.openCluster(context.connection());
        context.offer(
                Action.of(
                                "member.nearby",
                                Phrase.of("cloud.do.add"),
                                MaterialDesignS.SERVER_PLUS,
                                entity ->
                                        entity instanceof Entity.Console
                                                && context.image().cluster().enabled(),
                                _ -> context.open(close -> workflow(target, close, _ -> {})))
                        .unless(_ ->
                                MicroCloud.joinObstacle(context.image()).map(Remark::sentences))
                        .needs(Right.ADMINISTER));
    }

    private CloudWorkflow workflow(CloudTarget target, Runnable close, Consumer<Target> opener) {
        var search = new ServerSearch(lookups, target, services.time());
        return new CloudWorkflow(
                shell,
                tasks,
                search,
                target,
                result -> {
                    close.run();
                    shell.views().show(View.Place.MAP);
                    result.connection().map(Target.Name::new).ifPresent(opener);
                    result.remarks()
                            .forEach(remark ->
                                    shell.notices()
                                            .add(
                                                    WindowNotice.of(
                                                            remark.tone(), remark.sentences())));
                });
    }
}
