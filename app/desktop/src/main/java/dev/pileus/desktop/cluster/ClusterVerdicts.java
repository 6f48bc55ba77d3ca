package dev.pileus.desktop.cluster;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Summarizes a cluster's quorum and certificate for `--dump`.
public final class ClusterVerdicts {
    private ClusterVerdicts() {}

    /// Returns how many failures the database survives; empty for a standalone server.
    public static Optional<Phrase> quorum(ClusterImage image) {
        var quorum = Quorum.of(image);
        return switch (quorum.state()) {
            case SAFE -> quorum("safe", quorum);
            case NONE_TO_SPARE -> quorum("tight", quorum);
            case LOST -> quorum(lacksVoters(image, quorum) ? "lost" : "leaderless", quorum);
            case UNKNOWN -> quorum("unknown", quorum);
            case STANDALONE -> Optional.empty();
        };
    }

    private static Optional<Phrase> quorum(String verdict, Quorum quorum) {
        var key = "status.quorum." + verdict;
        return Optional.of(Phrase.of(key, quorum.online(), quorum.voters(), quorum.survives()));
    }

    /// Returns whether too many voters are known to be silent. Otherwise only the lack of a leader
    /// is known, and the number of answering voters may be far too low.
    private static boolean lacksVoters(ClusterImage image, Quorum quorum) {
        long silent = image.voters().stream().filter(MemberImage::isSilent).count();
        return quorum.voters() - silent < quorum.majority();
    }

    /// Returns the days until the certificate expires; empty if the server does not report it.
    public static Optional<Phrase> certificate(ClusterImage image, Instant now) {
        return ClusterCertificate.expiry(image)
                .map(expiry ->
                        expiry.isBefore(now)
                                ? Phrase.of("status.certificate.expired")
                                : Phrase.of(
                                        "status.certificate.days",
                                        Duration.between(now, expiry).toDays()));
    }
}
