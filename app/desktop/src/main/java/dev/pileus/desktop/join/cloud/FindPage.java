package dev.pileus.desktop.join.cloud;

import static dev.pileus.desktop.join.cloud.CloudNodes.column;
import static dev.pileus.desktop.join.cloud.CloudNodes.heading;
import static dev.pileus.desktop.theme.Widgets.label;
import static dev.pileus.desktop.theme.Widgets.row;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.model.join.cloud.ServerRow;
import dev.pileus.model.join.cloud.ServerSearch;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// The page that lists the servers which wait in `cloud join`, with the results of their checks.
final class FindPage {
    private static final double NAME = 150;
    private static final double ADDRESS = 140;
    private static final double HARDWARE = 160;
    private static final double DISKS = 220;
    private static final double CHECKS = 200;

    /// The maximum height of the server table in pixels; more servers scroll, so that the check
    /// results below stay visible.
    private static final double TABLE_HEIGHT = 270;

    private final SearchSession session;
    private final Messages messages;
    private final Lifetime shown;

    FindPage(SearchSession session, Messages messages, Lifetime shown) {
        this.session = session;
        this.messages = messages;
        this.shown = shown;
    }

    Node draw() {
        var remarks = RowBox.ofRemarks("cloud-verdict", messages);
        Runnable judge =
                () ->
                        remarks.show(
                                Stream.of(
                                                session.failure.get().stream(),
                                                session
                                                        .status
                                                        .get()
                                                        .flatMap(ServerSearch.Status::endRemark)
                                                        .stream(),
                                                session.servers.get().remarks().stream())
                                        .flatMap(Function.identity())
                                        .toList());
        shown.follow(session.servers, _ -> judge.run());
        shown.follow(session.status, _ -> judge.run());
        shown.follow(session.failure, _ -> judge.run());
        var invitation =
                new VBox(
                        6,
                        Widgets.paragraph(messages.text("cloud.find.run"), "quiet-text"),
                        new PassphraseBox(session, messages, shown));
        return CloudNodes.page(
                new Form(messages, shown).add(invitation).add(table()).add(remarks), "cloud-find");
    }

    private Node table() {
        var head =
                row(
                        0,
                        heading(messages, NAME, Phrase.of("cloud.column.server")),
                        heading(messages, ADDRESS, Phrase.of("cloud.column.address")),
                        heading(messages, HARDWARE, Phrase.of("cloud.column.hardware")),
                        heading(messages, DISKS, Phrase.of("cloud.column.disks")),
                        heading(messages, CHECKS, Phrase.of("cloud.column.checks")));
        head.getStyleClass().add("cloud-head");
        var rows = new RowBox<>(0, this::server);
        rows.setId("cloud-servers");
        CloudNodes.alignWith(rows, head);
        var nothing = Widgets.paragraph(messages.text("cloud.find.none"), "quiet-text");
        nothing.getStyleClass().add("cloud-row");
        shown.follow(
                session.servers,
                servers -> {
                    rows.show(servers.rows());
                    Widgets.show(nothing, servers.rows().isEmpty());
                });
        var scroll = CloudNodes.scrolling(new VBox(rows, nothing), TABLE_HEIGHT);
        var address = addressLine();
        return new VBox(head, scroll, listening(address), address);
    }

    private Node server(ServerRow server) {
        var tick =
                CloudNodes.tick(
                        CloudNodes.id("cloud-server", server.name()),
                        server.name(),
                        server.chosen(),
                        chosen ->
                                session.servers.set(
                                        session.servers.get().choose(server.address(), chosen)));
        tick.getStyleClass().add("server-name");
        tick.setDisable(!server.selectable());
        var checks = messages.text(server.checks().headline());
        tick.setAccessibleText(String.join(", ", server.name(), server.address(), checks));
        var lines =
                new VBox(
                        row(
                                0,
                                column(NAME, tick),
                                column(ADDRESS, label(server.address(), "cell-text")),
                                column(
                                        HARDWARE,
                                        label(messages.text(server.hardware()), "cell-text")),
                                column(
                                        DISKS,
                                        Widgets.paragraph(
                                                messages.text(server.freeDisks()), "cell-text")),
                                column(
                                        CHECKS,
                                        CloudNodes.mark(server.checks().tone()),
                                        label(checks, "cell-text"))));
        server.reasons()
                .forEach(reason -> lines.getChildren().add(CloudNodes.note(messages, reason)));
        lines.getStyleClass().add("cloud-row");
        return lines;
    }

    private Node listening(Node address) {
        var where = label("", "quiet-text");
        where.setId("cloud-listening");
        var again = Widgets.link("cloud-check", messages.text("cloud.find.check"), session::check);
        var add =
                Widgets.link(
                        "cloud-by-address",
                        messages.text("cloud.find.byAddress"),
                        () -> {
                            Widgets.show(address, true);
                            address.lookup("#cloud-address").requestFocus();
                        });
        Runnable update =
                () -> {
                    var status = session.status.get();
                    var text =
                            session.checking.get()
                                    ? Phrase.of("cloud.find.checking")
                                    : status.map(ServerSearch.Status::listening)
                                            .orElse(
                                                    Phrase.of(
                                                            session.failure.get().isPresent()
                                                                    ? "cloud.find.ended"
                                                                    : "cloud.find.starting"));
                    where.setText(messages.text(text));
                    add.setDisable(status.filter(one -> one.ended().isEmpty()).isEmpty());
                };
        shown.follow(session.status, _ -> update.run());
        shown.follow(session.checking, _ -> update.run());
        shown.follow(session.failure, _ -> update.run());
        return row(8, where, Widgets.gap(), again, add);
    }

    private Node addressLine() {
        var refusal = new RowBox<Remark>(0, remark -> CloudNodes.note(messages, remark));
        var prompt = messages.text("cloud.find.address");
        var field = CloudNodes.field("cloud-address", prompt, "", _ -> refusal.show(List.of()));
        field.setPromptText(prompt);
        HBox.setHgrow(field, Priority.ALWAYS);
        Runnable add =
                () ->
                        session.add(field.getText())
                                .ifPresentOrElse(
                                        why -> refusal.show(List.of(new Remark(Tone.DANGER, why))),
                                        field::clear);
        // Consumes the Enter key, which would otherwise also press the wizard's default button.
        field.addEventFilter(
                KeyEvent.KEY_PRESSED,
                key -> {
                    if (key.getCode() == KeyCode.ENTER) {
                        key.consume();
                        add.run();
                    }
                });
        var line =
                new VBox(
                        4,
                        row(
                                8,
                                field,
                                Widgets.link("cloud-add", messages.text("cloud.find.add"), add)),
                        refusal);
        Widgets.show(line, false);
        return line;
    }
}
