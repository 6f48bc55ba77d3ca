package dev.pileus.desktop.cluster;

import dev.pileus.api.Certificate;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.View;
import dev.pileus.desktop.shell.WindowNotice;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.settings.certificates.AcmeStatus;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Warns when a cluster, member or client certificate expires within 30 days, unless ACME is about
/// to renew it.
final class ExpiryNotice {
    private static final Duration IN_TIME = Duration.ofDays(30);

    private final Shell shell;
    private final InstantSource time;
    private List<Certificate> read = List.of();
    private Instant day = Instant.MIN;
    private Optional<WindowNotice> told = Optional.empty();

    ExpiryNotice(Shell shell, InstantSource time) {
        this.shell = shell;
        this.time = time;
    }

    private record Ending(Certificate certificate, Instant at) {}

    /// Refreshes the notice only when the certificates or the UTC date change, so that a dismissed
    /// notice stays away for the day.
    void show(ClusterImage image) {
        var now = time.instant();
        boolean renews = AcmeStatus.of(image).filter(acme -> acme.isOnSchedule(now)).isPresent();
        var certificates =
                ClusterCertificate.withTrusted(image).stream()
                        .filter(certificate -> !renews || !isOwn(certificate))
                        .toList();
        var today = now.truncatedTo(ChronoUnit.DAYS);
        if (certificates.equals(read) && today.equals(day)) {
            return;
        }
        read = certificates;
        day = today;
        told.ifPresent(shell.notices()::remove);
        told = soonest(certificates, now).map(ending -> notice(ending, now));
        told.ifPresent(shell.notices()::add);
    }

    /// Returns the certificate to warn about: the cluster's if it expires soon or has expired,
    /// otherwise the next to expire.
    private static Optional<Ending> soonest(List<Certificate> certificates, Instant now) {
        return certificates.stream()
                .flatMap(one ->
                        ClusterCertificate.expiry(one.certificate()).stream()
                                .map(at -> new Ending(one, at)))
                .filter(ending -> ending.at().isBefore(now.plus(IN_TIME)))
                .filter(ending -> ending.at().isAfter(now) || isOwn(ending.certificate()))
                .min(
                        Comparator.comparing((Ending ending) -> !isOwn(ending.certificate()))
                                .thenComparing(Ending::at));
    }

    private static boolean isOwn(Certificate certificate) {
        return certificate.type().equals(ClusterCertificate.TYPE);
    }

    private WindowNotice notice(Ending ending, Instant now) {
        var day = new Phrase.Day(ending.at());
        var text =
                !isOwn(ending.certificate())
                        ? Phrase.of("status.expiry.other", ending.certificate().name(), day)
                        : ending.at().isBefore(now)
                                ? Phrase.of("status.expiry.cluster.over", day)
                                : Phrase.of("status.expiry.cluster", day);
        var choice =
                isOwn(ending.certificate())
                        ? WindowNotice.Choice.of(shell.actions(), ClusterStatus.REPLACE_CERTIFICATE)
                        : Optional.of(
                                new WindowNotice.Choice(
                                        Phrase.of("status.expiry.show"),
                                        () -> shell.views().show(View.Place.CERTIFICATES)));
        return new WindowNotice(Tone.CAUTION, text, choice.stream().toList());
    }
}
