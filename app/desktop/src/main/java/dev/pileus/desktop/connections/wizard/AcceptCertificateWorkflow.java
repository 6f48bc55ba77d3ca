package dev.pileus.desktop.connections.wizard;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.cluster.ClusterStatus;
import dev.pileus.desktop.connections.wizard.ConnectInputs.Comparison;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.wizards.WizardDialog;
import dev.pileus.desktop.wizards.WizardWorkflow;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Trouble.UnknownCertificate;
import dev.pileus.model.connections.CertificateAcceptance;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import dev.pileus.trust.Fingerprint;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/// Lets the user compare and accept the new certificate of the open cluster. The connection stays
/// open, and with it every view and running job.
public final class AcceptCertificateWorkflow extends WizardWorkflow<UnknownCertificate> {
    private final ClusterContext context;
    private final CertificateAcceptance acceptance;
    private final Runnable accepted;
    private final StringProperty pasted = new SimpleStringProperty("");

    private AcceptCertificateWorkflow(
            ClusterContext context,
            CertificateAcceptance acceptance,
            UnknownCertificate change,
            Runnable accepted) {
        super(context.tasks(), change);
        this.context = context;
        this.acceptance = acceptance;
        this.accepted = accepted;
        watch(List.of(pasted));
    }

    /// Registers the action until the connection ends. A read-only connection has it too.
    ///
    /// @param refresh reads the cluster again
    public static void offer(ClusterContext context, ConnectServices services, Runnable refresh) {
        var acceptance = new CertificateAcceptance(services.book(), services.connector());
        context.offer(
                Action.of(
                        ClusterStatus.ACCEPT_CERTIFICATE,
                        Phrase.of("connect.accept"),
                        MaterialDesignC.CERTIFICATE_OUTLINE,
                        entity -> entity instanceof Entity.Console && change(context).isPresent(),
                        _ ->
                                change(context)
                                        .ifPresent(change ->
                                                start(context, acceptance, change, refresh))));
    }

    private static Optional<UnknownCertificate> change(ClusterContext context) {
        return context.image().link() instanceof Link.Interrupted(UnknownCertificate change, _)
                ? Optional.of(change)
                : Optional.empty();
    }

    private static void start(
            ClusterContext context,
            CertificateAcceptance acceptance,
            UnknownCertificate change,
            Runnable refresh) {
        WizardDialog.open(
                context.shell(),
                context.lifetime(),
                close ->
                        new AcceptCertificateWorkflow(
                                context,
                                acceptance,
                                change,
                                () -> {
                                    refresh.run();
                                    close.run();
                                }));
    }

    @Override
    public Phrase title() {
        return Phrase.of("connect.accept.title");
    }

    @Override
    protected List<Phrase> steps() {
        return List.of(ConnectPage.CERTIFICATE);
    }

    @Override
    protected Phrase step(UnknownCertificate page) {
        return ConnectPage.CERTIFICATE;
    }

    @Override
    protected Node open(UnknownCertificate page, Messages messages, Lifetime shown) {
        return new FingerprintPages(pasted, messages, shown)
                .changed(context.clusterName(), page.pinned(), Fingerprint.of(page.presented()));
    }

    @Override
    protected Optional<Phrase> nextTitle(UnknownCertificate page) {
        return Optional.of(Phrase.of("connect.next.accept"));
    }

    @Override
    protected boolean isComplete(UnknownCertificate page) {
        return Comparison.of(pasted.get(), Fingerprint.of(page.presented())) == Comparison.SAME;
    }

    @Override
    protected void advance(UnknownCertificate page) {
        var name = context.clusterName();
        newAttempt();
        await(
                Phrase.of("connect.wait.save"),
                () -> {
                    acceptance.accept(context.connection(), Fingerprint.of(page.presented()));
                    return Phrase.of("connect.accept.done", name);
                },
                result -> {
                    accepted.run();
                    context.shell().tell(Tone.OK, result);
                });
    }

    @Override
    protected WizardError explain(UnknownCertificate page, Throwable failure) {
        return ConnectErrors.unsaved(failure);
    }
}
