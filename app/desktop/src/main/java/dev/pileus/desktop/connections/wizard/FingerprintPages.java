package dev.pileus.desktop.connections.wizard;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.connections.wizard.ConnectInputs.Comparison;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.FactTable;
import dev.pileus.desktop.wizards.FactTable.Fact;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.connections.ConnectionNames;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import dev.pileus.trust.Fingerprint;
import java.util.List;
import java.util.Optional;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/// Draws the pages on which the user checks the server's certificate.
final class FingerprintPages {
    private final ConnectWorkflow workflow;
    private final ConnectInputs inputs;
    private final Messages messages;
    private final Lifetime lifetime;

    FingerprintPages(ConnectWorkflow workflow, Messages messages, Lifetime lifetime) {
        this.workflow = workflow;
        this.inputs = workflow.inputs();
        this.messages = messages;
        this.lifetime = lifetime;
    }

    Node compare(ConnectPage.Compare page) {
        var fingerprint = Widgets.label(Form.grouped(page.fingerprint()), "mono", "fingerprint");
        fingerprint.setId("connect-fingerprint");
        var facts =
                FactTable.of(
                        messages,
                        List.of(
                                new Fact(
                                        "connect.compare.subject",
                                        Phrase.verbatim(
                                                page.presented()
                                                        .getSubjectX500Principal()
                                                        .getName())),
                                new Fact(
                                        "connect.compare.until",
                                        new Phrase.Day(
                                                page.presented().getNotAfter().toInstant()))));
        var certificate = new VBox(10, fingerprint, facts);
        certificate.getStyleClass().add("command-box");
        return new Form(messages, lifetime)
                .heading(
                        Phrase.of("connect.compare"),
                        Phrase.of(
                                "connect.compare.hint",
                                ConnectionNames.addressOf(page.connection())))
                .add(certificate)
                .section(Phrase.of("connect.compare.where"))
                .command("incus info | grep certificate_fingerprint")
                .command("lxc info | grep certificate_fingerprint")
                .section(Phrase.of("connect.compare.expected"))
                .code("connect-expected", inputs.expected, Phrase.of("connect.compare.prompt"))
                .changing(
                        "connect-verdict",
                        () -> verdict(workflow.comparison(page)),
                        inputs.expected)
                .node();
    }

    private Optional<Node> verdict(Comparison comparison) {
        var tone =
                switch (comparison) {
                    case BY_EYE -> Tone.NEUTRAL;
                    case SAME -> Tone.OK;
                    case UNREADABLE -> Tone.CAUTION;
                    case DIFFERENT -> Tone.DANGER;
                };
        var text = Phrase.of("connect.compare." + ConnectPages.word(comparison));
        return comparison == Comparison.BY_EYE
                ? Optional.empty()
                : Optional.of(Form.remark(messages, new Note(tone, text)));
    }

    Node mismatch(ConnectPage.Mismatch page) {
        var kind = ConnectPages.word(page.expectation());
        return new Form(messages, lifetime)
                .id("connect-mismatch")
                .verdict(
                        Tone.DANGER,
                        Phrase.of("connect.mismatch", ConnectionNames.addressOf(page.connection())),
                        Phrase.of("connect.mismatch." + kind))
                .section(Phrase.of("connect.mismatch.expected." + kind))
                .add(fingerprint("connect-mismatch-expected", page.expected()))
                .section(Phrase.of("connect.mismatch.presented"))
                .add(fingerprint("connect-mismatch-presented", page.presented(), "wrong"))
                .explanation(Phrase.of("connect.mismatch.advice." + kind))
                .node();
    }

    private static Node fingerprint(String id, Fingerprint fingerprint, String... styleClasses) {
        var label =
                Widgets.wrapped(Form.grouped(fingerprint), "mono", "command-box", "fingerprint");
        label.setId(id);
        label.setMaxWidth(Double.MAX_VALUE);
        label.getStyleClass().addAll(styleClasses);
        return label;
    }
}
