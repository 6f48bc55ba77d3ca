package dev.pileus.desktop.cluster;

import dev.pileus.desktop.shell.Pill;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.forecast.status.DoubtTexts;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Summarizes a cluster's quorum for the top bar, and its certificate for `--dump`.
public final class ClusterVerdicts {
    private ClusterVerdicts() {}

    /// Returns how many failures the database survives; empty for a standalone server.
    public static Optional<Pill> quorum(ClusterImage image) {
        var quorum = Quorum.of(image);
        return switch (quorum.state()) {
            case SAFE -> Optional.of(withReason(quorum("safe", Tone.OK, quorum), image));
            case NONE_TO_SPARE ->
                    Optional.of(withReason(quorum("tight", Tone.CAUTION, quorum), image));
            case LOST ->
                    Optional.of(
                            quorum(
                                    lacksVoters(image, quorum) ? "lost" : "leaderless",
                                    Tone.DANGER,
                                    quorum));
            case UNKNOWN -> Optional.of(withReason(quorum("unknown", Tone.NEUTRAL, quorum), image));
            case STANDALONE -> Optional.empty();
        };
    }

    /// Returns the pill of a cluster that has never been read, if it says that it has no leader.
    static Optional<Pill> leaderless(ClusterImage image) {
        var text = Phrase.of("status.quorum.leaderless");
        return image.link() instanceof Link.Interrupted lost
                        && lost.trouble() instanceof Trouble.NoLeader
                ? Optional.of(
                        new Pill(
                                Tone.DANGER,
                                text,
                                text,
                                Phrase.of("status.quorum.leaderless.unread")))
                : Optional.empty();
    }

    private static Pill quorum(String verdict, Tone tone, Quorum quorum) {
        var key = "status.quorum." + verdict;
        return new Pill(
                tone,
                Phrase.of(key, quorum.online(), quorum.voters(), quorum.survives()),
                Phrase.of(key + ".brief", quorum.online(), quorum.voters()),
                Phrase.of(key + ".hint", quorum.majority()));
    }

    /// Adds to the tooltip why some voters are not counted. If the quorum is uncertain, a green
    /// pill becomes a caution.
    private static Pill withReason(Pill pill, ClusterImage image) {
        var doubts = Doubt.aboutQuorum(image);
        return doubts.isEmpty()
                ? pill
                : new Pill(
                        pill.tone() == Tone.OK ? Tone.CAUTION : pill.tone(),
                        pill.text(),
                        pill.brief(),
                        new Phrase.Joined(" ", List.of(pill.hint(), DoubtTexts.of(doubts))));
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
