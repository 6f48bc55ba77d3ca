package dev.pileus.desktop.settings.certificates;

import dev.pileus.client.remotes.Remote;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.change.BriefingPane;
import dev.pileus.desktop.settings.certificates.CertificateWorkflow.Page;
import dev.pileus.desktop.settings.certificates.CertificateWorkflow.Way;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.CheckList;
import dev.pileus.desktop.wizards.CheckList.Check;
import dev.pileus.desktop.wizards.CheckList.Mark;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Form.Choice;
import dev.pileus.model.settings.certificates.CertificateCheck;
import dev.pileus.model.settings.certificates.CertificateReplacement.Presented;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/// Draws the pages of the wizard that replaces a cluster's certificate.
final class CertificatePages {
    private static final int NAMES_SHOWN = 4;
    private static final double HALF = 280;

    private final CertificateWorkflow workflow;
    private final Messages messages;
    private final Lifetime lifetime;

    CertificatePages(CertificateWorkflow workflow, Messages messages, Lifetime lifetime) {
        this.workflow = workflow;
        this.messages = messages;
        this.lifetime = lifetime;
    }

    Node open(Page page) {
        return switch (page) {
            case Page.Choose() -> choose();
            case Page.Check check -> check(check);
            case Page.Done done -> done(done);
        };
    }

    private Form form() {
        return new Form(messages, lifetime);
    }

    private Node choose() {
        var ways = new ArrayList<Choice<Way>>();
        ways.add(way(Way.NEW, form().explanation(Phrase.of("certificate.new"))));
        ways.add(way(Way.FILES, files()));
        if (workflow.offersAcme()) {
            ways.add(way(Way.ACME, workflow.acme.addTo(form())));
        }
        return form().heading(Phrase.of("certificate.choose"), Phrase.of("certificate.choose.hint"))
                .changing(
                        "certificate-acme",
                        () -> workflow.acmeStatus().map(this::box),
                        workflow.cluster())
                .choice(workflow.way, ways)
                .node();
    }

    private Form files() {
        return form().section(Phrase.of("certificate.file"))
                .file(
                        "certificate-file",
                        workflow.certificateFile,
                        Phrase.of("certificate.file.prompt"))
                .section(Phrase.of("certificate.key"))
                .file("certificate-key", workflow.keyFile, Phrase.of("certificate.key.prompt"))
                .note(Phrase.of("certificate.key.note"));
    }

    private Node box(Remark remark) {
        return form().verdict(remark.tone(), remark.headline(), remark.detail()).node();
    }

    private static Choice<Way> way(Way way, Form content) {
        var word = way.name().toLowerCase(Locale.ROOT);
        return new Choice<>(
                way, "certificate-way-" + word, Phrase.of("certificate.way." + word), content);
    }

    private Node check(Page.Check page) {
        var sides =
                new HBox(
                        16,
                        side("certificate.now", page.now()),
                        side("certificate.next", page.next().certificate()));
        sides.getChildren().forEach(side -> HBox.setHgrow(side, Priority.ALWAYS));
        var cluster = workflow.cluster();
        var clients = workflow.remotesThatExpect(Fingerprint.of(page.now())).size();
        var effects = new VBox();
        var briefing =
                new BriefingPane(effects, messages, new SimpleBooleanProperty(), _ -> List.of());
        lifetime.follow(cluster, _ -> briefing.show(workflow.effects(page, messages)));
        var form =
                form().id("certificate-checks")
                        .add(effects)
                        .changing("certificate-acme-off", this::acmeOff, cluster)
                        .add(sides)
                        .section(Phrase.of("certificate.checks"))
                        .changing(
                                "certificate-list",
                                () -> Optional.of(checks(page.next(), clients)),
                                cluster)
                        .changing("certificate-verdict", () -> verdict(page), cluster);
        if (workflow.way.get() == Way.FILES) {
            form.section(Phrase.of("certificate.command")).command(workflow.command());
        }
        return form.node();
    }

    private Optional<Node> acmeOff() {
        var remark =
                new Remark(
                        Tone.CAUTION,
                        Phrase.of("certificate.plan.acmeOff"),
                        Phrase.of("certificate.plan.acmeOff.detail"));
        return workflow.acmeStatus().map(_ -> box(remark));
    }

    private Node side(String title, X509Certificate certificate) {
        var names = List.copyOf(CertificateCheck.names(certificate)).stream().sorted().toList();
        var shown =
                names.stream()
                        .limit(NAMES_SHOWN)
                        .map(name -> ZEROS.matcher(name).replaceFirst("::"))
                        .collect(Collectors.joining(", "));
        var box =
                new VBox(
                        4,
                        Widgets.wrapped(messages.text(title), "field-title"),
                        Widgets.wrapped(certificate.getSubjectX500Principal().getName(), "strong"),
                        Widgets.wrapped(
                                names.size() > NAMES_SHOWN ? shown + " …" : shown, "quiet-text"),
                        Widgets.wrapped(
                                messages.text(
                                        Phrase.of(
                                                "certificate.until",
                                                new Phrase.Day(
                                                        certificate.getNotAfter().toInstant()),
                                                workflow.daysLeft(certificate),
                                                CertificateCheck.kind(certificate))),
                                "quiet-text"),
                        Widgets.wrapped(Fingerprint.of(certificate).shortForm() + "…", "mono"));
        box.getStyleClass().add("command-box");
        box.setPrefWidth(HALF);
        return box;
    }

    /// Matches a run of zero groups in an IPv6 address, to be abbreviated as `::`.
    private static final Pattern ZEROS = Pattern.compile("(?:^|:)0(?::0)+(?::|$)");

    /// Builds the list of checks on the new cluster certificate.
    ///
    /// @param clients the number of `incus` and `lxc` remotes that pin the current certificate
    private Node checks(ClientIdentity next, int clients) {
        var checks = new ArrayList<Check>();
        checks.add(new Check(Mark.DONE, Phrase.of("certificate.check.pair")));
        workflow.checks(next).forEach(check -> checks.add(check(check)));
        if (clients > 0) {
            checks.add(
                    new Check(
                            Mark.DOUBTFUL,
                            Phrase.of("certificate.check.clients", clients),
                            Phrase.of("certificate.check.clients.detail")));
        }
        // What needs attention comes first, since the list may not fit the page.
        checks.sort(Comparator.comparing(check -> check.mark() == Mark.DONE));
        return CheckList.of(messages, checks);
    }

    private Check check(CertificateCheck check) {
        var mark =
                switch (check.verdict()) {
                    case HOLDS -> Mark.DONE;
                    case DOUBTFUL -> Mark.DOUBTFUL;
                    case FAILS -> Mark.FAILED;
                };
        return switch (check) {
            case CertificateCheck.Dates(var verdict, var from, var until) ->
                    new Check(
                            mark,
                            Phrase.of("certificate.check.dates"),
                            Phrase.of(
                                    verdict == CertificateCheck.Verdict.DOUBTFUL
                                            ? "certificate.check.dates.soon"
                                            : "certificate.check.dates.detail",
                                    new Phrase.Day(from),
                                    new Phrase.Day(until)));
            case CertificateCheck.Names(var _, var members, var missing) ->
                    new Check(
                            mark,
                            Phrase.of("certificate.check.names"),
                            missing.isEmpty()
                                    ? Phrase.of("certificate.check.names.all", members)
                                    : Phrase.of(
                                            "certificate.check.names.missing",
                                            String.join(", ", missing)));
            case CertificateCheck.Strength(var _, var kind) ->
                    new Check(mark, Phrase.of("certificate.check.strength"), Phrase.verbatim(kind));
            case CertificateCheck.Usage _ ->
                    new Check(mark, Phrase.of("certificate.check.usage"), Phrase.verbatim(""));
            case CertificateCheck.Tokens tokens ->
                    new Check(mark, tokens.caution().headline(), tokens.caution().detail());
            case CertificateCheck.Online online ->
                    new Check(mark, Phrase.of("certificate.check.online"), hindrance(online));
        };
    }

    /// Names the members that do not respond; empty text if the check passed.
    private static Phrase hindrance(CertificateCheck.Online check) {
        if (check.verdict() == CertificateCheck.Verdict.HOLDS) {
            return Phrase.verbatim("");
        }
        return check.silent().isEmpty()
                ? Phrase.of("certificate.check.online.unknown")
                : Phrase.of("certificate.check.online.silent", String.join(", ", check.silent()));
    }

    /// Returns a box with the first reason why the certificate cannot be replaced; empty if there
    /// is none.
    private Optional<Node> verdict(Page.Check page) {
        return workflow.obstacles(page).stream().findFirst().map(this::box);
    }

    private Node done(Page.Done page) {
        var form = form().id("certificate-done");
        if (page.presented().containsValue(Presented.OLD)) {
            verdict(form, Tone.DANGER, "partly");
        } else if (page.presented().containsValue(Presented.UNKNOWN)) {
            verdict(form, Tone.CAUTION, "unseen");
        } else {
            verdict(form, Tone.OK, "done");
        }
        passOn(form, page.next());
        form.section(Phrase.of("certificate.members"))
                .add(
                        CheckList.of(
                                messages,
                                page.presented().entrySet().stream()
                                        .map(CertificatePages::presented)
                                        .toList()));
        if (!page.unsaved().isEmpty()) {
            form.verdict(
                    Tone.CAUTION,
                    Phrase.of("certificate.unsaved", page.unsaved()),
                    Phrase.of("certificate.unsaved.detail", page.next().fingerprint().shortForm()));
        }
        if (!page.remotes().isEmpty()) {
            form.section(Phrase.of("certificate.clients"))
                    .note(Phrase.of("certificate.clients.note"));
            page.remotes().forEach(remote -> form.add(remote(remote, page.next().certificate())));
        }
        return form.node();
    }

    /// Adds what other clients need: the fingerprint to copy, and the certificate to save.
    private void passOn(Form form, ClientIdentity next) {
        var save =
                Widgets.button(
                        "certificate-save",
                        messages.text("certificate.save"),
                        () -> workflow.save(next.chain()));
        lifetime.follow(workflow.savedFile, file -> save.setDisable(file.isBlank()));
        save.setMinWidth(Button.USE_PREF_SIZE);
        var file = form().newFile("certificate-save-file", workflow.savedFile).node();
        HBox.setHgrow(file, Priority.ALWAYS);
        form.section(Phrase.of("certificate.passOn"))
                .command(next.fingerprint().hex())
                .note(Phrase.of("certificate.passOn.note"))
                .section(Phrase.of("certificate.save.file"))
                .add(Widgets.row(8, file, save))
                .changing(
                        "certificate-saved",
                        () -> workflow.saveResult.get().map(note -> Form.remark(messages, note)),
                        workflow.saveResult);
    }

    private static void verdict(Form form, Tone tone, String word) {
        form.verdict(
                tone,
                Phrase.of("certificate." + word),
                Phrase.of("certificate." + word + ".detail"));
    }

    private static Check presented(Map.Entry<String, Presented> member) {
        var name = Phrase.verbatim(member.getKey());
        return switch (member.getValue()) {
            case NEW -> new Check(Mark.DONE, name, Phrase.of("certificate.presents"));
            case OLD -> new Check(Mark.FAILED, name, Phrase.of("certificate.presentsNot"));
            case UNKNOWN -> new Check(Mark.DOUBTFUL, name, Phrase.of("certificate.presentsUnseen"));
        };
    }

    /// Returns a row whose button pins the new certificate in a remote of the `incus` or `lxc`
    /// client.
    private Node remote(Remote remote, X509Certificate certificate) {
        var name = new Label(remote.client().command() + ": " + remote.name());
        Widgets.stretch(name);
        var button = new Button(messages.text("certificate.repin"));
        button.setId("certificate-repin-" + remote.name());
        button.setOnAction(_ -> {
            try {
                var before = remote.repin(certificate);
                name.setText(messages.text("certificate.repinned", remote.name(), before));
                button.setDisable(true);
            } catch (IOException unwritable) {
                name.setText(String.valueOf(unwritable.getMessage()));
            }
        });
        return Widgets.row(12, name, button);
    }
}
