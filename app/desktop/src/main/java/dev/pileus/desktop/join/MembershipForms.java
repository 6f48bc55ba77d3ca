package dev.pileus.desktop.join;

import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.layout.FlowPane;

/// Draws one input page of a checked join or a replacement.
record MembershipForms(MembershipInputs inputs, Form form) {
    /// A link that leaves the wizard for a join without checks.
    record OtherWay(String id, Phrase title, Runnable open) {}

    Node server(ClusterImage image, List<OtherWay> otherWays) {
        JoinPages.addName(
                form,
                inputs.member,
                () -> inputs.nameFault(image),
                () -> Note.neutral("join.name.note"));
        addServer();
        var links = new FlowPane(16, 4);
        for (var way : otherWays) {
            links.getChildren()
                    .add(Widgets.link(way.id(), form.messages().text(way.title()), way.open()));
        }
        form.add(Widgets.styled(links, "join-links"));
        return JoinPages.addPlacement(form, inputs.member, image).node();
    }

    Node newHost() {
        form.explanation(Phrase.of("join.replace.intro", inputs.name()));
        addServer();
        var store = form.part();
        inputs.store.addTo(store);
        return form.section(Phrase.of("join.backups"))
                .tick("join-backups", Phrase.of("join.backups.use"), inputs.usesBackups)
                .changing(
                        "join-store",
                        () -> Optional.<Node>of(store.node()).filter(_ -> inputs.usesBackups.get()),
                        inputs.usesBackups)
                .node();
    }

    private void addServer() {
        Node address =
                form.part()
                        .section(Phrase.of("join.server.tokenAddress"))
                        .code(
                                "join-token-address",
                                inputs.tokenAddress,
                                Phrase.of("join.settings.usual"))
                        .node();
        form.section(Phrase.of("join.server"))
                .code("join-server", inputs.server, Phrase.verbatim("ssh://USER@HOST"))
                .note(
                        () ->
                                Note.neutral(
                                        inputs.token().isEmpty()
                                                ? "join.server.note"
                                                : "join.server.token"),
                        inputs.server)
                .changing(
                        "join-token",
                        () -> Optional.of(address).filter(_ -> !inputs.token().isEmpty()),
                        inputs.server);
    }

    Node settings(OwnKeyInputs.Offers offers) {
        var suggested = offers.review().address();
        form.explanation(
                        Phrase.of(
                                inputs.replaces ? "join.replace.settings" : "join.settings",
                                inputs.name()))
                .section(Phrase.of("join.address"))
                .code(
                        "join-address",
                        inputs.member.address,
                        Phrase.of(
                                suggested.isEmpty()
                                        ? "join.settings.required"
                                        : "join.settings.usual"));
        if (!suggested.isEmpty()) {
            form.note(Phrase.of("join.keys.default", suggested));
        }
        inputs.keys.addTo(form, offers, inputs.replaces);
        return form.node();
    }
}
