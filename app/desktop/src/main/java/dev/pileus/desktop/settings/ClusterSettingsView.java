package dev.pileus.desktop.settings;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import java.util.function.Function;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/// Registers the settings view of the open cluster with the window. Nothing is built or loaded
/// until the view is shown. FX thread only.
public final class ClusterSettingsView {

    private final ClusterContext context;
    private final ObjectProperty<SettingsTab> tab =
            new SimpleObjectProperty<>(SettingsTab.DATABASE);
    private final ObjectProperty<CountBadge> badge = new SimpleObjectProperty<>(CountBadge.NONE);
    private Optional<Function<SettingsEditor, Content>> scriptlet = Optional.empty();
    private @Nullable SettingsPages pages;

    public ClusterSettingsView(ClusterContext context) {
        this.context = context;
    }

    /// Supplies the upper part of the Placement tab. It is shown only to an administrator of a
    /// server that has scriptlets.
    ///
    /// @param part called once, when the view is first shown; its content is opened anew for each
    ///   visit of the tab and for each language
    public ClusterSettingsView withScriptlet(Function<SettingsEditor, Content> part) {
        scriptlet = Optional.of(part);
        return this;
    }

    /// Registers the settings view, an action for each tab, and the actions on trusted clients,
    /// until the connection ends.
    public void offer() {
        new AccessActions(context).offer();
        var views = context.shell().views();
        views.add(
                new View(
                        View.Place.SETTINGS,
                        MaterialDesignT.TUNE,
                        Phrase.of("settings.title"),
                        badge,
                        this::open),
                context.lifetime());
        for (var one : SettingsTab.values()) {
            context.offer(
                    Action.of(
                                    one.actionId(),
                                    Phrase.of("settings.open", one.title()),
                                    MaterialDesignT.TUNE,
                                    Entity.Console.class::isInstance,
                                    _ -> {
                                        tab.set(one);
                                        views.show(View.Place.SETTINGS);
                                    })
                            .in(Action.Section.NONE));
        }
    }

    private Node open(Messages messages, Lifetime lifetime) {
        if (pages == null) {
            var editor = new SettingsEditor(context);
            context.lifetime().follow(editor.state(), state -> badge.set(state.badge()));
            pages = new SettingsPages(context, editor, scriptlet.map(part -> part.apply(editor)));
        }
        return new SettingsFrame(pages, tab, messages, lifetime).node();
    }
}
