package dev.pileus.model.health.checks;

import dev.pileus.api.Certificate;
import dev.pileus.base.ShellWords;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.MemberCertificates;
import dev.pileus.model.health.Finding;
import dev.pileus.model.health.Remedy;
import dev.pileus.model.health.Severity;
import dev.pileus.model.settings.certificates.AcmeStatus;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.PemCertificates;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds cluster, member and client certificates that expire soon. The severity depends on the
/// remaining share of the validity period, so that a short-lived certificate is not an error until
/// its renewal is overdue.
final class CertExpiryCheck implements HealthCheck {
    private static final Duration NOTICE = Duration.ofDays(30);
    private static final int LAST_PART = 10;

    @Override
    public void run(CheckRun run) {
        if (!run.has()) {
            return;
        }
        parse(run.image().server().environment().certificate())
                .ifPresentOrElse(
                        own -> judgeOwn(run, own),
                        () -> run.couldNotCheck(Phrase.of("health.gap.certificate")));
        if (!run.hasAdministrator() || !run.has(Part.CERTIFICATES)) {
            return;
        }
        for (var entry : run.image().certificates()) {
            boolean ofMember = MemberCertificates.isOfServer(entry);
            // Skips expired client certificates, since those clients are already locked out.
            parse(entry.certificate())
                    .filter(one -> ofMember || one.getNotAfter().toInstant().isAfter(run.now()))
                    .ifPresent(one ->
                            judge(
                                    run,
                                    one,
                                    MemberCertificates.subject(entry),
                                    Phrase.of("health.expiry.of", entry.name()),
                                    ofMember ? Severity.ERROR : Severity.WARNING,
                                    renewal(run, entry)));
        }
    }

    private static Remedy renewal(CheckRun run, Certificate entry) {
        return MemberCertificates.isOfServer(entry) && run.image().member(entry.name()).isPresent()
                ? new Remedy(
                        Phrase.of("health.expiry.member", ShellWords.quotedIfNeeded(entry.name())),
                        Phrase.of("certificate.member.do"),
                        new Remedy.Step.RenewCertificate(new Entity.Member(entry.name())))
                : Remedy.open(Phrase.of("health.expiry.renew"), Remedy.Page.CERTIFICATES);
    }

    /// Reports a certificate that ACME renews only if that fails, or its end is near all the same.
    private static void judgeOwn(CheckRun run, X509Certificate own) {
        var acme = AcmeStatus.of(run.image());
        var advice = Phrase.of(acme.isPresent() ? "health.expiry.acme" : "health.expiry.replace");
        var remedy = Remedy.open(advice, Remedy.Page.CERTIFICATES);
        var end = own.getNotAfter().toInstant();
        boolean ending =
                isNear(own.getNotBefore().toInstant(), end, run.now())
                        && run.now().plus(NOTICE).isAfter(end);
        if (acme.isEmpty() || ending) {
            judge(
                    run,
                    own,
                    Finding.CLUSTER,
                    Phrase.of("health.expiry.own"),
                    Severity.ERROR,
                    remedy);
        } else if (!acme.get().isOnSchedule(run.now())) {
            var status = acme.get().describe(run.now());
            run.found(
                    Severity.WARNING, Finding.CLUSTER, status.headline(), status.detail(), remedy);
        }
    }

    private static void judge(
            CheckRun run,
            X509Certificate certificate,
            String subject,
            Phrase name,
            Severity near,
            Remedy remedy) {
        var end = certificate.getNotAfter().toInstant();

        var left = Duration.between(run.now(), end);
        if (left.compareTo(NOTICE) >= 0) {
            return;
        }
        long passed =
                Stream.of(7, 1, 0)
                        .filter(days -> left.compareTo(Duration.ofDays(days)) < 0)
                        .count();
        var finding =
                run.found(
                        isNear(certificate.getNotBefore().toInstant(), end, run.now())
                                ? near
                                : Severity.NOTE,
                        subject,
                        passed,
                        left.isNegative()
                                ? Phrase.of("health.expiry.over", name)
                                : Phrase.of("health.expiry", name, left),
                        Phrase.of("health.expiry.evidence", new Phrase.FullMoment(end)),
                        remedy);
        if (remedy.step() instanceof Remedy.Step.RenewCertificate(var member)) {
            finding.onMember(member.name());
        }
    }

    static boolean isNear(Instant start, Instant end, Instant now) {
        return now.isAfter(end.minus(Duration.between(start, end).dividedBy(LAST_PART)));
    }

    private static Optional<X509Certificate> parse(String pem) {
        try {
            return pem.isBlank()
                    ? Optional.empty()
                    : PemCertificates.parse(pem).stream().findFirst();
        } catch (CertificateException unreadable) {
            return Optional.empty();
        }
    }
}
