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
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import javafx.scene.layout.VBox;

/// Draws the pages on which the user checks the server's certificate.
final class FingerprintPages {
    private final StringProperty pasted;
    private final Messages messages;
    private final Lifetime lifetime;

    /// Creates the pages.
    ///
    /// @param pasted the fingerprint that the user has from another source
    FingerprintPages(StringProperty pasted, Messages messages, Lifetime lifetime) {
        this.pasted = pasted;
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
        var form =
                new Form(messages, lifetime)
                        .heading(
                                Phrase.of("connect.compare"),
                                Phrase.of(
                                        "connect.compare.hint",
                                        ConnectionNames.addressOf(page.connection())))
                        .add(certificate)
                        .section(Phrase.of("connect.compare.where"))
                        .command("incus info | grep certificate_fingerprint")
                        .command("lxc info | grep certificate_fingerprint")
                        .section(Phrase.of("connect.compare.expected"));
        return withComparison(form, page.fingerprint()).node();
    }

    private Form withComparison(Form form, Fingerprint presented) {
        return form.code("connect-expected", pasted, Phrase.of("connect.compare.prompt"))
                .changing(
                        "connect-verdict",
                        () -> verdict(Comparison.of(pasted.get(), presented)),
                        pasted);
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
        if (page.canBeAccepted()) {
            return changed(
                    page.connection().name(), Optional.of(page.expected()), page.presented());
        }
        return new Form(messages, lifetime)
                .id("connect-mismatch")
                .verdict(
                        Tone.DANGER,
                        Phrase.of("connect.mismatch", ConnectionNames.addressOf(page.connection())),
                        Phrase.of("connect.mismatch.token"))
                .section(Phrase.of("connect.mismatch.expected.token"))
                .add(fingerprint("connect-mismatch-expected", page.expected()))
                .section(Phrase.of("connect.mismatch.presented"))
                .add(fingerprint("connect-mismatch-presented", page.presented(), "wrong"))
                .explanation(Phrase.of("connect.mismatch.advice.token"))
                .node();
    }

    /// Draws the page on which the user compares a certificate that differs from the known one.
    ///
    /// @param pinned empty if only an authority has vouched for the former certificate
    Node changed(String cluster, Optional<Fingerprint> pinned, Fingerprint presented) {
        var form =
                new Form(messages, lifetime)
                        .id("connect-mismatch")
                        .verdict(
                                Tone.DANGER,
                                Phrase.of("opening.brief.certificate", cluster),
                                Phrase.of("connect.mismatch.pin"))
                        .section(Phrase.of("connect.mismatch.presented"))
                        .add(fingerprint("connect-mismatch-presented", presented));
        pinned.ifPresent(pin -> form.note(Phrase.of("connect.mismatch.former", pin.shortForm())));
        form.section(Phrase.of("connect.mismatch.paste"));
        return withComparison(form, presented)
                .note(Phrase.of("connect.mismatch.advice.pin"))
                .command("incus info | grep certificate_fingerprint")
                .command("lxc info | grep certificate_fingerprint")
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
