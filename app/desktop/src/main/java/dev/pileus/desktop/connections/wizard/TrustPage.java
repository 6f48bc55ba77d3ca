package dev.pileus.desktop.connections.wizard;

import dev.pileus.base.ShellWords;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.connections.wizard.ConnectInputs.Introduction;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.CopyBox;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Form.Choice;
import dev.pileus.model.connections.ConnectionNames;
import dev.pileus.model.connections.Logins;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.PemCertificates;
import java.util.ArrayList;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/// Draws the page that gains a server's trust: by single sign-on, trust token, trust password or by
/// hand.
final class TrustPage {
    private static final String CLIENT = "pileus";

    private final ConnectWorkflow workflow;
    private final ConnectInputs inputs;
    private final Messages messages;
    private final Lifetime lifetime;

    TrustPage(ConnectWorkflow workflow, Messages messages, Lifetime lifetime) {
        this.workflow = workflow;
        this.inputs = workflow.inputs();
        this.messages = messages;
        this.lifetime = lifetime;
    }

    Node open(ConnectPage.Trust page) {
        var refusal = page.refusal();
        var ways = new ArrayList<Choice<Introduction>>();
        if (Logins.isOffered(refusal.server())) {
            ways.add(
                    introduction(
                            Introduction.SIGN_ON,
                            "connect-trust-sign-on",
                            "connect.trust.bySignOn",
                            new Form(messages, lifetime)
                                    .explanation(Phrase.of("connect.trust.signOn"))));
        }
        ways.add(
                introduction(
                        Introduction.TOKEN,
                        "connect-trust-token",
                        "connect.trust.byToken",
                        new Form(messages, lifetime)
                                .section(Phrase.of("connect.trust.tokenCommand"))
                                .command(
                                        refusal.isIncus()
                                                ? "incus config trust add " + CLIENT
                                                : "lxc config trust add --name " + CLIENT)
                                .section(Phrase.of("connect.way.token"))
                                .token(
                                        "connect-trust-token-field",
                                        inputs.trustToken,
                                        workflow::next)
                                .changing(
                                        "connect-trust-token-facts",
                                        () -> inputs.readTrustToken().draw(messages),
                                        inputs.trustToken)));
        if (refusal.passwordMayHelp()) {
            ways.add(
                    introduction(
                            Introduction.PASSWORD,
                            "connect-trust-password",
                            "connect.trust.byPassword",
                            new Form(messages, lifetime)
                                    .section(Phrase.of("connect.trust.password"))
                                    .secret("connect-trust-password-field", inputs.password)
                                    .note(Phrase.of("connect.trust.password.note"))));
        }
        ways.add(
                introduction(
                        Introduction.BY_HAND,
                        "connect-trust-by-hand",
                        "connect.trust.byHand",
                        new Form(messages, lifetime)
                                .section(Phrase.of("connect.trust.certificate"))
                                .add(ownCertificate(page))
                                .section(Phrase.of("connect.trust.handCommand"))
                                .command(
                                        (refusal.isIncus()
                                                        ? "incus config trust add-certificate "
                                                        : "lxc config trust add ")
                                                + ShellWords.forTerminal(
                                                        page.certificate().toString()))));
        return new Form(messages, lifetime)
                .id("connect-trust")
                .heading(
                        Phrase.of("connect.trust", ConnectionNames.addressOf(page.connection())),
                        Phrase.of("connect.trust.hint"))
                .choice(inputs.introduction, ways)
                .node();
    }

    private static Choice<Introduction> introduction(
            Introduction value, String id, String title, Form content) {
        return new Choice<>(value, id, Phrase.of(title), content);
    }

    /// Shows the client certificate, with a button that copies it for an administrator elsewhere.
    private Node ownCertificate(ConnectPage.Trust page) {
        var shown = page.refusal().shown();
        var fingerprint = Widgets.label(Form.grouped(shown.fingerprint()), "mono", "fingerprint");
        var file = Widgets.label(page.certificate().toString(), "field-note");
        Widgets.stretch(file);
        var copy =
                CopyBox.button(
                        messages,
                        Phrase.of("connect.trust.copyCertificate"),
                        PemCertificates.text(shown.chain()));
        var line = Widgets.row(8, file, copy);
        var box = new VBox(8, fingerprint, line);
        box.getStyleClass().add("command-box");
        return box;
    }
}
