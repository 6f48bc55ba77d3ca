package dev.pileus.desktop.connections.wizard;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.FactTable.Fact;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Form.Choice;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.connections.ConnectionNames;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Route;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javafx.scene.Node;
import javafx.scene.layout.HBox;

/// Draws the pages of the connect wizard.
final class ConnectPages {
    private final ConnectWorkflow workflow;
    private final ConnectInputs inputs;
    private final StockRemotes remotes;
    private final Messages messages;
    private final Lifetime lifetime;

    ConnectPages(
            ConnectWorkflow workflow, StockRemotes remotes, Messages messages, Lifetime lifetime) {
        this.workflow = workflow;
        this.inputs = workflow.inputs();
        this.remotes = remotes;
        this.messages = messages;
        this.lifetime = lifetime;
    }

    Node open(ConnectPage page) {
        return switch (page) {
            case ConnectPage.Choose _ -> choose();
            case ConnectPage.Reach(var connection) -> reach(connection);
            case ConnectPage.Unlock unlock -> unlock(unlock);
            case ConnectPage.Compare compare ->
                    new FingerprintPages(workflow.inputs().expected, messages, lifetime)
                            .compare(compare);
            case ConnectPage.Mismatch mismatch ->
                    new FingerprintPages(workflow.inputs().expected, messages, lifetime)
                            .mismatch(mismatch);
            case ConnectPage.Trust trust -> new TrustPage(workflow, messages, lifetime).open(trust);
            case ConnectPage.Login(var signOn) -> signOn.open(messages, lifetime);
            case ConnectPage.Name name -> name(name);
        };
    }

    private Form form() {
        return new Form(messages, lifetime);
    }

    private Node reach(SavedConnection connection) {
        var form =
                form().heading(
                                Phrase.of("connect.reach", connection.name()),
                                Phrase.verbatim(ConnectionNames.addressesOf(connection)));
        return (Route.canBeChosenFor(connection.endpoints()) ? inputs.route.addTo(form) : form)
                .node();
    }

    private Note sshNote() {
        return inputs.ssh.get().isBlank() || inputs.nameServer()
                ? Note.neutral("connect.ssh.note")
                : new Note(Tone.DANGER, Phrase.of("connect.route.bastion.bad"));
    }

    private Node choose() {
        var found = form().add(new OfferList(inputs.offer, remotes, workflow, messages, lifetime));
        var address =
                form().section(Phrase.of("connect.way.address"))
                        .text(
                                "connect-address",
                                inputs.address,
                                Phrase.of("connect.address.prompt"))
                        .note(this::addressNote, inputs.address);
        var token =
                form().section(Phrase.of("connect.way.token"))
                        .token("connect-token", inputs.token, workflow::next)
                        .changing(
                                "connect-token-facts",
                                () -> inputs.readToken().draw(messages),
                                inputs.token);
        var socket =
                form().section(Phrase.of("connect.socket.path"))
                        .code("connect-socket", inputs.socket, Phrase.of("connect.socketExample"))
                        .note(Phrase.of("connect.socket.usual"));
        var ssh =
                form().section(Phrase.of("connect.route.bastion.field"))
                        .code("connect-ssh", inputs.ssh, Phrase.verbatim("admin@node1.example.com"))
                        .note(this::sshNote, inputs.ssh, inputs.way);
        var route = inputs.route.addTo(form()).node();
        lifetime.follow(inputs.way, way -> Widgets.show(route, way.takesRoute()));
        return form().heading(Phrase.of("connect.choose"), this::explainWay, inputs.way)
                .choice(
                        inputs.way,
                        List.of(
                                way(ConnectInputs.Way.FOUND, found),
                                way(ConnectInputs.Way.ADDRESS, address),
                                way(ConnectInputs.Way.TOKEN, token),
                                way(ConnectInputs.Way.SOCKET, socket),
                                way(ConnectInputs.Way.SSH, ssh)))
                .add(route)
                .node();
    }

    private Phrase explainWay() {
        return Phrase.of("connect.choose." + word(inputs.way.get()));
    }

    private static Choice<ConnectInputs.Way> way(ConnectInputs.Way way, Form content) {
        return new Choice<>(
                way, "connect-way-" + word(way), Phrase.of("connect.way." + word(way)), content);
    }

    static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private Note addressNote() {
        return inputs.addressFault()
                .map(fault -> new Note(Tone.DANGER, fault))
                .orElse(Note.neutral("connect.address.note"));
    }

    private Node unlock(ConnectPage.Unlock page) {
        var form =
                form().heading(Phrase.of("connect.unlock"), Phrase.verbatim(page.key().toString()))
                        .section(Phrase.of("connect.unlock.passphrase"))
                        .secret("connect-passphrase", inputs.passphrase)
                        .note(Phrase.of("connect.unlock.note"));
        if (page.connection().identity() instanceof IdentityChoice.Files) {
            var own =
                    Widgets.button(
                            "connect-use-own",
                            messages.text("connect.fail.key.useOwn"),
                            () -> workflow.useOwnCertificate(page.connection()));
            form.add(new HBox(own));
        }
        return form.node();
    }

    private Node name(ConnectPage.Name page) {
        var server = page.cluster().server();
        var connection = page.cluster().connection();
        var facts = new ArrayList<Fact>();
        facts.add(
                new Fact(
                        "connect.name.product",
                        Phrase.verbatim(
                                server.product().title()
                                        + " "
                                        + server.environment().serverVersion())));
        facts.add(
                new Fact(
                        "connect.name.answering",
                        Phrase.verbatim(server.environment().serverName())));
        RouteInputs.describe(page.cluster().route())
                .ifPresent(route -> facts.add(new Fact("connect.route", route)));
        connection
                .pin()
                .ifPresent(pin ->
                        facts.add(
                                new Fact(
                                        Phrase.of("connect.name.pin"),
                                        Phrase.verbatim(Form.grouped(pin)),
                                        true)));
        return form().id("connect-name-page")
                .verdict(
                        Tone.OK,
                        Phrase.of(
                                server.environment().serverClustered()
                                        ? "connect.name.cluster"
                                        : "connect.name.server",
                                ConnectionNames.addressOf(connection)),
                        Phrase.of("connect.name.connected"))
                .facts(facts)
                .section(Phrase.of("connect.name"))
                .text("connect-name", inputs.name, Phrase.verbatim(""))
                .note(
                        () ->
                                workflow.nameFault(page)
                                        .map(fault -> new Note(Tone.DANGER, fault))
                                        .orElse(Note.neutral("connect.name.note")),
                        inputs.name)
                .node();
    }
}
