package dev.pileus.desktop.views;

import dev.pileus.api.Instance;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Messages;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;

/// The note below the instances that says why usage columns are blank.
///
/// @param image has the polled states
record UnreportedUsage(ObservableValue<ClusterImage> image) implements Content {
    @Override
    public Node open(Messages messages, Lifetime lifetime) {
        var note = Widgets.paragraph("", "quiet-text");
        note.setId("usage-unreported");
        Runnable show =
                () -> {
                    if (note.getScene() != null) {
                        note.setText(
                                reasons(image.getValue().instances()).stream()
                                        .map(messages::text)
                                        .collect(Collectors.joining("\n")));
                    }
                    Widgets.show(note, !note.getText().isEmpty());
                };
        lifetime.follow(image, _ -> show.run());
        lifetime.follow(note.sceneProperty(), _ -> show.run());
        return note;
    }

    /// Returns message keys. Servers send 0 or -1 for what they cannot measure.
    static Set<String> reasons(List<Instance> instances) {
        var keys = new TreeSet<String>();
        for (var instance : instances) {
            var state = instance.state();
            if (state == null || state.pid() <= 0) {
                continue;
            }
            if (state.cpu().usage() <= 0 || state.memory().usage() <= 0) {
                keys.add(
                        instance.isVirtualMachine()
                                ? "views.unreported.machine"
                                : "views.unreported.container");
            }
            var root = state.disk().get("root");
            if (root == null || root.usage() <= 0) {
                keys.add("views.unreported.disk");
            }
            if (state.network().values().stream().allMatch(one -> one.type().equals("loopback"))) {
                keys.add("views.unreported.network");
            }
        }
        return keys;
    }
}
