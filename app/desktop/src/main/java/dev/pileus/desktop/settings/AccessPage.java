package dev.pileus.desktop.settings;

import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.shell.View;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.CopyBox;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.status.DoubtTexts;
import dev.pileus.model.settings.access.OpenToken;
import dev.pileus.model.settings.access.TrustedClient;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Draws the trusted clients and the open tokens, each with its actions.
final class AccessPage {

    /// The maximum number of clients or tokens listed; a link leads to the full list in the
    /// Certificates view.
    private static final int MOST_ROWS = 30;

    private final ClusterContext context;
    private final Messages messages;

    /// A list of trusted clients or open tokens.
    ///
    /// @param doubt why the list may be incomplete
    private record Listing<T>(List<T> items, Optional<Phrase> doubt) {

        static <T> Listing<T> of(List<T> items, ClusterImage image, Part part) {
            return new Listing<>(items, Doubt.about(image, part).map(DoubtTexts::of));
        }
    }

    private record TokenRow(OpenToken open, Phrase expiry, boolean outdated) {}

    AccessPage(ClusterContext context, Messages messages) {
        this.context = context;
        this.messages = messages;
    }

    SettingsForm addTo(SettingsForm form) {
        var issue =
                Widgets.button(
                        "access-issue",
                        messages.text(AccessActions.ISSUE),
                        () -> context.shell().actions().run(AccessActions.ISSUE));
        issue.setMinWidth(Region.USE_PREF_SIZE);
        var heading = Widgets.uncut(messages.text("access.clients"), "settings-heading");
        Widgets.stretch(heading);
        var head =
                Widgets.row(
                        12,
                        heading,
                        context.guarded(issue, AccessActions.ISSUE, new Entity.Console()));
        return form.add(head)
                .changing(
                        "access-clients",
                        risks ->
                                Listing.of(
                                        TrustedClient.in(risks.image()),
                                        risks.image(),
                                        Part.CERTIFICATES),
                        clients -> draw(clients, "access.clients.none", this::client))
                .heading(Phrase.of("access.tokens"))
                .changing(
                        "access-tokens",
                        risks -> Listing.of(tokens(risks.image()), risks.image(), Part.OPERATIONS),
                        this::drawTokens);
    }

    private List<Node> drawTokens(Listing<TokenRow> tokens) {
        var nodes = new ArrayList<>(draw(tokens, "access.tokens.none", this::token));
        if (!tokens.items().isEmpty() && !context.image().capabilities().access().storesTokens()) {
            nodes.add(Widgets.uncut(messages.text("access.tokens.volatile"), "quiet-text"));
        }
        return nodes;
    }

    private static List<TokenRow> tokens(ClusterImage image) {
        return OpenToken.in(image).stream()
                .map(open ->
                        new TokenRow(open, open.expiry(image.takenAt()), open.isOutdated(image)))
                .toList();
    }

    private <T> List<Node> draw(Listing<T> listing, String none, Function<T, Node> row) {
        var nodes = new ArrayList<Node>();
        listing.doubt()
                .ifPresent(why -> nodes.add(Widgets.uncut(messages.text(why), "table-caution")));
        if (listing.items().isEmpty() && listing.doubt().isEmpty()) {
            nodes.add(Widgets.uncut(messages.text(none), "quiet-text"));
        }
        listing.items().stream().limit(MOST_ROWS).map(row).forEach(nodes::add);
        if (listing.items().size() > MOST_ROWS) {
            var title = messages.text("access.all", listing.items().size());
            nodes.add(
                    Widgets.link(
                            "access-all",
                            title,
                            () -> context.shell().views().show(View.Place.CERTIFICATES)));
        }
        return nodes;
    }

    private Node client(TrustedClient client) {
        var name =
                new FlowPane(
                        10,
                        0,
                        Widgets.uncut(client.name(), "settings-name"),
                        Widgets.uncut(client.shortFingerprint(), "settings-key", "mono"));
        if (client.own()) {
            name.getChildren()
                    .add(Widgets.uncut(messages.text("access.own"), "pill", "tone-accent"));
        }
        var entity = new Entity.Certificate(client.entry().fingerprint());
        var actions = context.shell().actions();
        var id = client.shortFingerprint();
        return row(
                client.name(),
                name,
                client.rights(),
                context.guarded(
                        Widgets.link(
                                "access-restrict-" + id,
                                messages.text(AccessActions.RESTRICT),
                                () -> actions.run(AccessActions.RESTRICT, entity)),
                        AccessActions.RESTRICT,
                        entity),
                context.guarded(
                        Widgets.link(
                                "access-revoke-" + id,
                                messages.text(AccessActions.REVOKE),
                                () -> actions.run(AccessActions.REVOKE, entity)),
                        AccessActions.REVOKE,
                        entity));
    }

    private Node token(TokenRow token) {
        var open = token.open();
        var copy = CopyBox.button(messages, Phrase.of("access.copy"), open.token().encode());
        copy.setId("access-copy-" + open.operation());
        Widgets.show(copy, !token.outdated());
        return row(
                open.name(),
                Widgets.uncut(open.name(), "settings-name"),
                token.outdated()
                        ? Phrase.of("access.outdated")
                        : new Phrase.Joined(" · ", List.of(open.scope().title(), token.expiry())),
                copy,
                Widgets.link(
                        "access-revoke-" + open.operation(),
                        messages.text(AccessActions.REVOKE),
                        () -> new AccessActions(context).revoke(open)));
    }

    private Node row(String subject, Node name, Phrase facts, Button change, Button revoke) {
        var words = new VBox(2, name, Widgets.uncut(messages.text(facts), "quiet-text"));
        words.setMinWidth(0);
        HBox.setHgrow(words, Priority.ALWAYS);
        revoke.getStyleClass().add("revoking");
        List.of(change, revoke)
                .forEach(button -> button.setAccessibleText(button.getText() + " " + subject));
        var row = new HBox(4, words, change, revoke);
        row.getStyleClass().add("access-row");
        return row;
    }
}
