package dev.pileus.desktop.settings;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.change.RemarkBox;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.settings.SettingKey;
import dev.pileus.model.settings.SettingRisks;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.function.Function;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;

/// Builds one tab of the cluster settings from fields and remarks, top to bottom.
final class SettingsForm {

    static final int WIDEST = 900;

    private final SettingsEditor editor;
    private final ObservableValue<ClusterImage> image;
    private final Messages messages;
    private final Lifetime lifetime;
    private final VBox page = new VBox();

    SettingsForm(
            SettingsEditor editor,
            ObservableValue<ClusterImage> image,
            Messages messages,
            Lifetime lifetime) {
        this.editor = editor;
        this.image = image;
        this.messages = messages;
        this.lifetime = lifetime;
        page.getStyleClass().add("settings-page");
        page.setMaxWidth(WIDEST);
    }

    Messages messages() {
        return messages;
    }

    Node node() {
        var scroll = Widgets.scrolled(page, "settings-scroll");
        scroll.setHbarPolicy(ScrollPane.ScrollBarPolicy.NEVER);
        return scroll;
    }

    SettingsForm add(Content content) {
        return add(content.open(messages, lifetime));
    }

    SettingsForm add(Node node) {
        page.getChildren().add(node);
        return this;
    }

    SettingsForm heading(Phrase title) {
        return add(Widgets.uncut(messages.text(title), "settings-heading"));
    }

    /// Adds the field for a cluster-wide key whose title and description are built into the
    /// console.
    SettingsForm field(String key) {
        var title = Phrase.of("settings.field." + key);
        return add(
                new SettingField(
                                editor,
                                SettingsEditor.CLUSTER,
                                SettingKey.builtIn(key),
                                messages,
                                lifetime)
                        .titled(title));
    }

    /// Adds a box that explains why a setting or tab is unavailable, e.g. on a standalone server.
    SettingsForm notice(String name) {
        var key = "settings.notice." + name;
        return add(
                RemarkBox.of(
                        new Remark(Tone.NEUTRAL, Phrase.of(key), Phrase.of(key + ".detail")),
                        messages));
    }

    /// Adds boxes with remarks on the effects and risks of the edited values.
    SettingsForm remarks(Function<SettingRisks, List<Remark>> remarks) {
        return changing("", remarks, all -> RemarkBox.byTone(all, messages));
    }

    /// Adds nodes that are redrawn whenever an edit or a cluster update changes their content.
    <T> SettingsForm changing(
            String id, Function<SettingRisks, T> content, Function<T, List<Node>> draw) {
        var place = new VBox(8);
        place.setId(id);
        var shown =
                Bindings.createObjectBinding(
                        () -> content.apply(editor.risks()), editor.state(), image);
        lifetime.atEnd(shown::dispose);
        lifetime.follow(
                shown,
                now -> {
                    place.getChildren().setAll(draw.apply(now));
                    Widgets.show(place, !place.getChildren().isEmpty());
                });
        return add(place);
    }
}
