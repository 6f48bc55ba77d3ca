package dev.pileus.desktop.map;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.actions.ActionMenu;
import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.theme.Icons;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Messages;
import java.util.List;
import javafx.beans.property.BooleanProperty;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.MenuButton;
import javafx.scene.control.SeparatorMenuItem;
import org.kordamp.ikonli.materialdesign2.MaterialDesignW;

/// The menu above the map with the jobs on the whole cluster, and the preview of a failure.
final class MaintenanceMenu extends MenuButton {
    private static final List<String> JOBS =
            List.of(MapView.BALANCE, MapMenu.MAINTAIN, "cluster.shutdown", "cluster.startup");

    /// The toolbar's width in pixels below which an icon replaces the title.
    private static final double NARROW = 640;

    private final Messages messages;
    private final Actions actions;
    private final CheckMenuItem whatIf;

    MaintenanceMenu(Messages messages, Actions actions, BooleanProperty previewsFailure) {
        super(messages.text("frame.maintenance"), Icons.of(MaterialDesignW.WRENCH_OUTLINE));
        this.messages = messages;
        this.actions = actions;
        setId("map-maintenance");
        setAccessibleText(getText());
        getStyleClass().add("labeled");
        setMinWidth(USE_PREF_SIZE);
        whatIf = new CheckMenuItem(messages.text("inspector.fails"));
        whatIf.setId("menu-what-if");
        whatIf.selectedProperty().bindBidirectional(previewsFailure);
        getItems().add(whatIf);
        setOnShowing(_ -> fill());
    }

    void fitInto(double toolbarWidth) {
        boolean narrow = toolbarWidth > 0 && toolbarWidth < NARROW;
        setContentDisplay(narrow ? ContentDisplay.GRAPHIC_ONLY : ContentDisplay.TEXT_ONLY);
    }

    private void fill() {
        var console = new Entity.Console();
        var offered = actions.offeredFor(console);
        List<Action> jobs =
                JOBS.stream()
                        .flatMap(id -> offered.stream().filter(job -> job.id().equals(id)))
                        .toList();
        getItems().setAll(ActionMenu.items(jobs, console, messages));
        if (!jobs.isEmpty()) {
            getItems().add(new SeparatorMenuItem());
        }
        getItems().add(whatIf);
    }
}
