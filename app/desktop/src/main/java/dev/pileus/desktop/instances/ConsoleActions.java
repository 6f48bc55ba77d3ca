package dev.pileus.desktop.instances;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.inspector.DetailPage.DetailTab;
import dev.pileus.desktop.inspector.Inspector;
import dev.pileus.desktop.preferences.Settings;
import dev.pileus.desktop.shell.Content;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Phrase;
import org.kordamp.ikonli.materialdesign2.MaterialDesignM;

/// Adds the console to the page of an instance.
///
/// @param settings remember the guest's keyboard layout
public record ConsoleActions(ClusterContext context, Settings settings) {
    private static final String TAB = "console";

    /// Registers the tab and the action that opens it, until the connection ends.
    public void addTo(Inspector inspector) {
        var title = Phrase.of("instances.do.console");
        inspector.addToPage(
                new DetailTab(TAB, title, Entity.Instance.class::isInstance, this::content),
                context.lifetime());
        context.offer(
                Action.of(
                                "instance.console",
                                title,
                                MaterialDesignM.MONITOR,
                                Entity.Instance.class::isInstance,
                                instance -> context.shell().views().openPage(instance, TAB))
                        .needs(Right.CONSOLE)
                        .in(Action.Section.OPEN));
    }

    private Content content(Subject instance) {
        var key = new InstanceKey(instance.project(), instance.name());
        return (_, shown) -> new ConsoleTab(context, key, settings, shown).open();
    }
}
