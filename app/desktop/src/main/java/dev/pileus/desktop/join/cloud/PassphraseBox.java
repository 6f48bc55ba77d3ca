package dev.pileus.desktop.join.cloud;

import static dev.pileus.desktop.theme.Widgets.gap;
import static dev.pileus.desktop.theme.Widgets.label;
import static dev.pileus.desktop.theme.Widgets.row;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.CopyBox;
import dev.pileus.model.join.cloud.ServerSearch;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import javafx.animation.Animation;
import javafx.animation.KeyFrame;
import javafx.animation.Timeline;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// Shows the join command to run on each server, and the session passphrase with the time until it
/// expires.
final class PassphraseBox extends VBox {
    private final SearchSession session;
    private final Messages messages;
    private final Label words = label("", "passphrase");
    private final Label left = label("", "field-note");
    private final RowBox<String> copy;
    private final Button renew;

    PassphraseBox(SearchSession session, Messages messages, Lifetime shown) {
        this.session = session;
        this.messages = messages;
        copy =
                new RowBox<>(
                        0,
                        text ->
                                copyButton(
                                        "cloud-copy-passphrase",
                                        "cloud.find.copyPassphrase",
                                        text));
        copy.setAlignment(Pos.CENTER);
        renew = Widgets.link("cloud-renew", messages.text("cloud.find.renew"), session::start);
        words.getStyleClass().add("mono");
        words.setId("cloud-passphrase");
        left.setId("cloud-time-left");
        getStyleClass().add("command-box");
        var command = ServerSearch.JOIN_COMMAND;
        getChildren()
                .addAll(
                        row(
                                8,
                                label(command, "mono"),
                                gap(),
                                copyButton(
                                        "cloud-copy-command", "cloud.find.copyCommand", command)),
                        row(8, words, gap(), left, copy, renew));
        var clock = new Timeline(new KeyFrame(javafx.util.Duration.seconds(1), _ -> show()));
        clock.setCycleCount(Animation.INDEFINITE);
        clock.play();
        shown.atEnd(clock::stop);
        shown.follow(session.status, _ -> show());
        shown.follow(session.failure, _ -> show());
    }

    private Button copyButton(String id, String key, String text) {
        var button = CopyBox.button(messages, Phrase.of(key), text);
        button.setId(id);
        return button;
    }

    private void show() {
        var now = messages.moments().now();
        var status = session.status.get();
        var open = status.filter(one -> one.isOpen(now)).map(ServerSearch.Status::passphrase);
        words.setText(open.orElse(""));
        copy.show(open.stream().toList());
        left.setText(status.map(one -> messages.text(one.validity(now))).orElse(""));
        Widgets.show(
                renew, open.isEmpty() && (status.isPresent() || session.failure.get().isPresent()));
    }
}
