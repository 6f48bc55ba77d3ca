package dev.pileus.desktop.settings.certificates;

import dev.pileus.client.ClientException;
import dev.pileus.client.Failure;
import dev.pileus.client.remotes.Remote;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.connections.wizard.ConnectServices;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.desktop.wizards.WizardWorkflow;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError;
import dev.pileus.model.archives.TypedPath;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.briefing.Briefing;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.repair.certificates.ClusterCertificateRequest;
import dev.pileus.model.settings.certificates.AcmeRequest;
import dev.pileus.model.settings.certificates.AcmeStatus;
import dev.pileus.model.settings.certificates.CertificateChange;
import dev.pileus.model.settings.certificates.CertificateCheck;
import dev.pileus.model.settings.certificates.CertificateReplacement;
import dev.pileus.model.settings.certificates.CertificateReplacement.Presented;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.IdentityException;
import dev.pileus.trust.IdentityFiles;
import dev.pileus.trust.PemCertificates;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;

/// Wizard that replaces the cluster certificate: generates or loads a key pair, checks it, installs
/// it and reports which members present it.
final class CertificateWorkflow extends WizardWorkflow<CertificateWorkflow.Page> {
    private final ObservableValue<ClusterImage> cluster;
    private final ClusterConnection connection;
    private final ConnectServices services;
    private final StockCommands commands;
    private final Consumer<AcmeRequest> proposeAcme;

    /// Whether the wizard has a check box that confirms a change to a production cluster. If so,
    /// the box must be ticked to continue.
    private final boolean asksAboutProduction;

    /// Whether an attempt to replace the certificate may have switched ACME off.
    private boolean hadAcme;

    final AcmeForm acme;
    final ObjectProperty<Way> way = new SimpleObjectProperty<>(Way.NEW);
    final StringProperty certificateFile = new SimpleStringProperty("");
    final StringProperty keyFile = new SimpleStringProperty("");
    final StringProperty savedFile = new SimpleStringProperty("");
    final ObjectProperty<Optional<Note>> saveResult = new SimpleObjectProperty<>(Optional.empty());

    sealed interface Page {
        record Choose() implements Page {}

        /// Compares the current and the new certificate.
        ///
        /// @param now the certificate that the cluster currently presents
        record Check(X509Certificate now, ClientIdentity next) implements Page {}

        /// The wizard page that shows the result of replacing the certificate.
        ///
        /// @param presented which certificate each member presents, by member name
        /// @param remotes the local `incus` and `lxc` remotes that still pin the old certificate
        /// @param unsaved the error from updating this console's saved connections; empty on
        ///   success
        record Done(
                ClientIdentity next,
                Map<String, Presented> presented,
                List<Remote> remotes,
                String unsaved)
                implements Page {}
    }

    /// Where the new certificate comes from.
    enum Way {
        NEW,
        FILES,
        ACME
    }

    /// Creates the wizard.
    ///
    /// @param proposeAcme opens the plan that sets up ACME
    CertificateWorkflow(
            ClusterContext context, ConnectServices services, Consumer<AcmeRequest> proposeAcme) {
        super(context.tasks(), new Page.Choose());
        this.cluster = context.cluster().image();
        this.connection = context.connection();
        this.services = services;
        this.commands = context.commands();
        this.proposeAcme = proposeAcme;
        this.acme = new AcmeForm(context.image(), connection.current());
        if (AcmeStatus.of(context.image()).isPresent()) {
            way.set(Way.ACME);
        }
        watch(acme.inputs());

        this.asksAboutProduction = context.plans().productionQuestion().isPresent();
        watch(List.of(way, certificateFile, keyFile));
        observe(cluster);
    }

    /// Returns the stock client's command that installs the chosen files.
    String command() {
        return commands.updateCertificate(
                Stream.of(certificateFile, keyFile)
                        .flatMap(typed -> TypedPath.parseAllowingRelative(typed.get()).stream())
                        .map(Path::toString)
                        .toArray(String[]::new));
    }

    boolean offersAcme() {
        return Capabilities.of(image().server()).access().hasAcme();
    }

    /// Describes the next renewal; empty while ACME is off.
    Optional<Remark> acmeStatus() {
        return AcmeStatus.of(image()).map(status -> status.describe(services.time().instant()));
    }

    ObservableValue<ClusterImage> cluster() {
        return cluster;
    }

    private ClusterImage image() {
        return cluster.getValue();
    }

    @Override
    public Phrase title() {
        return Phrase.of("certificate.title");
    }

    @Override
    protected List<Phrase> steps() {
        return Stream.of("choose", "check", "done").map(CertificateWorkflow::step).toList();
    }

    private static Phrase step(String name) {
        return Phrase.of("certificate.step." + name);
    }

    @Override
    protected Phrase step(Page page) {
        return switch (page) {
            case Page.Choose() -> step("choose");
            case Page.Check _ -> step("check");
            case Page.Done _ -> step("done");
        };
    }

    @Override
    protected Node open(Page page, Messages messages, Lifetime shown) {
        return new CertificatePages(this, messages, shown).open(page);
    }

    @Override
    protected boolean isEnd(Page page) {
        return page instanceof Page.Done;
    }

    @Override
    protected Optional<Phrase> nextTitle(Page page) {
        return switch (page) {
            case Page.Choose() -> Optional.of(Phrase.of("certificate.next.choose"));
            case Page.Check _ -> Optional.of(Phrase.of("certificate.next.check"));
            case Page.Done _ -> Optional.empty();
        };
    }

    @Override
    protected boolean isComplete(Page page) {
        return switch (page) {
            case Page.Choose() ->
                    switch (way.get()) {
                        case NEW -> true;
                        case FILES -> !certificateFile.get().isBlank() && !keyFile.get().isBlank();
                        case ACME -> acme.request().fault().isEmpty();
                    };
            case Page.Check check -> obstacles(check).isEmpty();
            case Page.Done _ -> false;
        };
    }

    @Override
    protected boolean changesCluster(Page page) {
        return page instanceof Page.Check;
    }

    long daysLeft(X509Certificate certificate) {
        return Duration.between(services.time().instant(), certificate.getNotAfter().toInstant())
                .toDays();
    }

    List<CertificateCheck> checks(ClientIdentity next) {
        return CertificateCheck.of(next.certificate(), image(), services.time().instant());
    }

    List<Remark> obstacles(Page.Check page) {
        return preview(page).obstacles();
    }

    /// Returns what the replacement does to other clients. The checks stand for the plan's remarks.
    Briefing effects(Page.Check page, Messages messages) {
        return Briefing.of(preview(page).effects(image()), List.of(), messages);
    }

    private PlannedChange preview(Page.Check page) {
        return plan(page, _ -> {});
    }

    /// Plans to install the pair that the page shows, without reading its files again.
    private PlannedChange plan(Page.Check page, Consumer<Map<String, Presented>> presented) {
        var request =
                new ClusterCertificateRequest(page.next().fingerprint().hex(), Optional.empty());
        var facts =
                request.facts(
                        PlanFacts.of(image(), commands.remote()),
                        page.next(),
                        new CertificateChange.Client(
                                services.time(), connection::expect, presented),
                        (_, _) -> {});
        return Planner.plan(request, facts);
    }

    @Override
    protected void advance(Page page) {
        switch (page) {
            case Page.Choose() -> prepare();
            case Page.Check check -> replace(check);
            case Page.Done _ -> {
                // The last page has no next step.
            }
        }
    }

    private void prepare() {
        if (way.get() == Way.ACME) {
            proposeAcme.accept(acme.request());
            return;
        }
        var image = image();
        boolean fresh = way.get() == Way.NEW;
        var certificate = certificateFile.get();
        var key = keyFile.get();
        newAttempt();
        await(
                Phrase.of("certificate.wait.prepare"),
                () ->
                        new Page.Check(
                                present(image),
                                fresh
                                        ? create(image)
                                        : new IdentityFiles(path(certificate), path(key)).load()),
                this::show);
    }

    private static Path path(String typed) throws NoSuchFileException {
        return TypedPath.parseAllowingRelative(typed)
                .orElseThrow(() -> new NoSuchFileException(typed));
    }

    private static X509Certificate present(ClusterImage image) throws CertificateException {
        return PemCertificates.parse(image.server().environment().certificate()).getFirst();
    }

    private ClientIdentity create(ClusterImage image) {
        return CertificateReplacement.generate(image, services.time(), new SecureRandom());
    }

    /// Runs the plan that replaces the certificate. Its cautions count as accepted, since the page
    /// has shown them as warnings in its check list.
    private void replace(Page.Check page) {
        var before = Fingerprint.of(page.now());
        var next = page.next();
        var presented = new LinkedHashMap<String, Presented>();
        hadAcme |= acmeStatus().isPresent();
        var plan = plan(page, presented::putAll);
        var consent = asksAboutProduction ? Consent.to(plan).onProduction() : Consent.to(plan);
        newAttempt();
        await(
                Phrase.of("certificate.wait.replace"),
                () -> {
                    try {
                        PlanRunner.of(connection).runOrThrow(plan, consent);
                    } catch (StepPlan.FailedException failure) {
                        // A replaced certificate is pinned even if not every member presents it;
                        // the last page names those.
                        if (presented.isEmpty()) {
                            throw failure;
                        }
                    }
                    if (before.equals(next.fingerprint())) {
                        return new Page.Done(next, presented, List.of(), "");
                    }
                    // The plan cannot pin it: after an unanswered attempt, the image may no longer
                    // name the certificate that the saved connections expect.
                    var unsaved = remember(before, next.chain());
                    return new Page.Done(next, presented, remotesThatExpect(before), unsaved);
                },
                this::show);
    }

    /// Writes the certificate without its key. Refuses an existing file, which might be that key.
    void save(List<X509Certificate> chain) {
        var typed = savedFile.get();
        look(
                "save the certificate",
                () ->
                        Files.writeString(
                                path(typed),
                                PemCertificates.text(chain),
                                StandardOpenOption.CREATE_NEW),
                file -> tell(Tone.OK, Phrase.of("certificate.saved", file.toString())),
                failure ->
                        tell(
                                Tone.DANGER,
                                failure instanceof FileAlreadyExistsException
                                        ? Phrase.of("certificate.save.exists")
                                        : ErrorTexts.of(failure)));
    }

    private void tell(Tone tone, Phrase text) {
        saveResult.set(Optional.of(new Note(tone, text)));
    }

    /// Pins the new certificate in the saved connections.
    ///
    /// @return the error message; empty on success
    private String remember(Fingerprint before, List<X509Certificate> now) {
        try {
            services.expect(before, now, connection);
            return "";
        } catch (IOException unwritable) {
            return WizardError.wordsOf(unwritable);
        }
    }

    /// Returns the remotes of the local `incus` and `lxc` clients that pin the given certificate.
    List<Remote> remotesThatExpect(Fingerprint certificate) {
        return services.remotes().get().remotes().stream()
                .filter(remote ->
                        remote.pinned().map(Fingerprint::of).equals(Optional.of(certificate)))
                .toList();
    }

    /// Maps a failure to advice. The cluster is unchanged, unless the request got no response.
    @Override
    protected WizardError explain(Page page, Throwable failure) {
        var error = explain(failure);
        if (!(page instanceof Page.Check) || !hadAcme) {
            return error;
        }
        var advice = List.of(error.advice(), Phrase.of("certificate.plan.acmeLeftOff"));
        return new WizardError(
                error.headline(), error.words(), new Phrase.Joined(" ", advice), error.remedy());
    }

    private static WizardError explain(Throwable failure) {
        if (failure instanceof StepPlan.FailedException refused) {
            return new WizardError(refused.words(), "", Phrase.of("certificate.fail.unsent"));
        }
        if (failure instanceof IdentityException unusable) {
            var reason = ClusterCertificateRequest.explain(unusable);
            return new WizardError(
                    reason.headline(), WizardError.wordsOf(failure), reason.detail());
        }
        var advice =
                switch (failure) {
                    case ClientException other
                            when other.failure() instanceof Failure.UntrustedServer ->
                            "changed";
                    case ClientException lost when lost.isOutcomeUnknown() -> "unanswered";
                    default -> "refused";
                };
        return new WizardError(
                Phrase.of("certificate.fail." + advice),
                WizardError.wordsOf(failure),
                Phrase.of("certificate.fail." + advice + ".advice"));
    }

    /// Forbids cancelling the replacement, since a sent request cannot be withdrawn.
    @Override
    protected boolean canStop(Page page) {
        return !(page instanceof Page.Check);
    }
}
