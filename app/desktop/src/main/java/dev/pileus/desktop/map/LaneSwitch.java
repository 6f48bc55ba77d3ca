package dev.pileus.desktop.map;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.map.MapActions.LaneMode;
import java.util.Map;
import java.util.Objects;
import javafx.beans.property.ObjectProperty;
import javafx.scene.control.Toggle;
import javafx.scene.control.ToggleGroup;

/// The buttons that choose how the map arranges its members. Exactly one is selected.
record LaneSwitch(Map<LaneMode, Toggle> buttons) {
    /// Keeps the buttons and the mode in step until `lifetime` ends.
    void bind(ObjectProperty<LaneMode> lanes, Lifetime lifetime) {
        var group = new ToggleGroup();
        for (var mode : LaneMode.values()) {
            var button = Objects.requireNonNull(buttons.get(mode));
            button.setUserData(mode);
            button.setToggleGroup(group);
        }
        group.selectedToggleProperty()
                .addListener((_, before, now) -> {
                    if (now == null) {
                        group.selectToggle(before);
                    } else {
                        lanes.set((LaneMode) now.getUserData());
                    }
                });
        lifetime.follow(lanes, mode -> group.selectToggle(buttons.get(mode)));
    }
}
