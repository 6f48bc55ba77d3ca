package dev.pileus.desktop.settings.certificates;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.cluster.ClusterStatus;
import dev.pileus.desktop.connections.wizard.ConnectServices;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.repair.certificates.MemberCertificateRequest;
import dev.pileus.model.settings.certificates.AcmeRequest;
import dev.pileus.model.text.Phrase;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/// Registers the actions that replace the certificates of the open cluster and its members.
public final class CertificateActions {
    private CertificateActions() {}

    /// Registers the actions, until the connection ends.
    public static void offer(ClusterContext context, ConnectServices services) {
        context.offer(
                Action.of(
                                ClusterStatus.REPLACE_CERTIFICATE,
                                Phrase.of("certificate.do"),
                                MaterialDesignC.CERTIFICATE_OUTLINE,
                                entity ->
                                        entity instanceof Entity.Console
                                                && context.image().cluster().enabled(),
                                _ -> open(context, services))
                        .needs(Right.ADMINISTER));
        context.offer(
                Action.of(
                                ClusterStatus.RENEW_CERTIFICATE,
                                Phrase.of("certificate.member.do"),
                                MaterialDesignC.CERTIFICATE_OUTLINE,
                                entity ->
                                        entity instanceof Entity.Member(var name)
                                                && context.image().member(name).isPresent(),
                                member ->
                                        context.plans()
                                                .propose(
                                                        new MemberCertificateRequest(
                                                                member.name())))
                        .in(Action.Section.MORE)
                        .needs(Right.ADMINISTER, _ -> new Entity.Console()));
    }

    private static void open(ClusterContext context, ConnectServices services) {
        context.<AcmeRequest>ask(
                finished -> new CertificateWorkflow(context, services, finished),
                request -> context.plans().propose(request));
    }
}
