package dev.pileus.desktop.rolling;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.wizards.WizardDialog;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.hosts.HostSettings;
import dev.pileus.model.hosts.SavedHosts;
import dev.pileus.model.hosts.services.HostWatch;
import dev.pileus.model.repair.outage.KnownMembers;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignR;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/// Asks the services on an open cluster's hosts, and offers the form that says how.
final class HostServiceWiring {
    private final RollingContext context;
    private final Supplier<SavedHosts> hosts;
    private final Sources sources;
    private final HostWatch watch;
    private final Runnable saved;

    /// Starts asking, until the connection ends.
    ///
    /// @param hosts never called on the FX thread
    HostServiceWiring(
            RollingContext context,
            Supplier<SavedHosts> hosts,
            Sources sources,
            InstantSource time,
            Consumer<Record> observations,
            Runnable saved) {
        this.saved = saved;
        this.context = context;
        this.hosts = hosts;
        this.sources = sources;
        watch = new HostWatch(hosts, time, observations);
        context.lifetime().atEnd(watch::close);
    }

    void offer() {
        var lifetime = context.lifetime();
        var shell = context.shell();
        lifetime.follow(context.image(), watch::show);
        lifetime.follow(
                shell.selection().entity(),
                chosen ->
                        watch.select(
                                chosen.filter(Entity.Member.class::isInstance).map(Subject::name)));
        add("services.hosts", MaterialDesignS.SERVER_NETWORK, this::edit);
        add("services.again", MaterialDesignR.REFRESH, watch::askAgain);
    }

    private void add(String id, Ikon icon, Runnable run) {
        context.shell()
                .actions()
                .add(
                        Action.of(
                                        id,
                                        Phrase.of(id),
                                        icon,
                                        entity ->
                                                entity instanceof Entity.Console
                                                        && hasHosts(context.image().getValue()),
                                        _ -> run.run())
                                .in(Action.Section.NONE),
                        context.lifetime());
    }

    private static boolean hasHosts(ClusterImage image) {
        return image.cluster().enabled() || !(image.link() instanceof Link.Connected);
    }

    private void edit() {
        context.tasks()
                .start(
                        "read host settings",
                        context.lifetime(),
                        () -> hosts.get().offered(),
                        this::open,
                        failure -> context.shell().tell(Tone.DANGER, ErrorTexts.of(failure)));
    }

    private void open(HostSettings settings) {
        var image = context.image().getValue();
        Runnable changed =
                () -> {
                    watch.askAgain();
                    saved.run();
                };
        WizardDialog.open(
                context.shell(),
                context.lifetime(),
                close ->
                        new HostSettingsWorkflow(
                                context.tasks(),
                                image,
                                settings,
                                typed -> save(typed, image),
                                changed,
                                close));
    }

    private HostSettingsWorkflow.Saved save(HostSettings settings, ClusterImage image) {
        var file = hosts.get();
        file.save(settings);
        return new HostSettingsWorkflow.Saved(
                file.hosts(), new KnownMembers(sources, image).hosts());
    }
}
