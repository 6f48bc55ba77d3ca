package dev.pileus.model.forecast.status;

import dev.pileus.model.cluster.ImageTexts;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.FailureImpact;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Describes the predicted effects of a member's or failure domain's failure, for "What if it
/// fails?".
public final class FailureTexts {
    private static final int NAMED = 4;

    private FailureTexts() {}

    /// Returns the tone of the effect on the database, which is green only if all effects are
    /// known.
    public static Tone tone(FailureImpact impact) {
        if (impact.after().state() == Quorum.State.LOST) {
            return Tone.DANGER;
        }
        return impact.after().holds() && impact.doubts().isEmpty() ? Tone.OK : Tone.CAUTION;
    }

    private static Phrase database(FailureImpact impact) {
        var after = impact.after();
        return switch (after.state()) {
            case LOST ->
                    Phrase.of(impact.stopsDatabase() ? "status.fails.stops" : "status.fails.lost");
            case UNKNOWN, STANDALONE -> Phrase.of("status.fails.unknown");
            case SAFE, NONE_TO_SPARE ->
                    impact.votes() == 0
                            ? Phrase.of("status.fails.noVote")
                            : Phrase.of("status.fails.votes", after.online(), after.voters());
        };
    }

    /// Returns one sentence for each effect, that on the database first.
    public static List<Phrase> lines(FailureImpact impact) {
        var sentences = new ArrayList<Phrase>();
        sentences.add(database(impact));
        boolean hidden = impact.doubts().stream().anyMatch(FailureTexts::hidesInstances);
        if (!impact.instances().isEmpty() || !hidden) {
            sentences.add(
                    Phrase.of(
                            "status.fails.instances",
                            impact.instances().size(),
                            Phrase.firstOf(
                                    impact.instances().stream().map(InstanceKey::title).toList(),
                                    NAMED,
                                    ", ")));
        }
        if (!impact.doubts().isEmpty()) {
            sentences.add(DoubtTexts.of(impact.doubts()));
        }
        if (impact.stopped() > 0) {
            sentences.add(Phrase.of("status.fails.stopped", impact.stopped()));
        }
        if (impact.shared() > 0) {
            sentences.add(
                    impact.healing() > 0
                            ? Phrase.of("status.fails.healing", impact.healing(), impact.shared())
                            : Phrase.of("status.fails.shared", impact.shared()));
        }
        if (impact.all() > impact.shared()) {
            sentences.add(Phrase.of("status.fails.local", impact.all() - impact.shared()));
        }
        if (!impact.images().isEmpty()) {
            sentences.add(
                    Phrase.of(
                            "status.fails.images",
                            impact.images().stream()
                                    .map(ImageTexts::name)
                                    .distinct()
                                    .collect(Collectors.joining(", ")),
                            impact.images().size()));
        }
        if (!impact.imagesKnown()) {
            sentences.add(Phrase.of("status.fails.images.unknown"));
        }
        return sentences;
    }

    private static boolean hidesInstances(Doubt doubt) {
        return doubt instanceof Doubt.Restricted
                || (doubt instanceof Doubt.Pending(var part) && holdsInstances(part))
                || (doubt instanceof Doubt.Unread(var unread) && holdsInstances(unread.part()));
    }

    private static boolean holdsInstances(UnreadPart.Part part) {
        return part != UnreadPart.Part.POOLS && part != UnreadPart.Part.NETWORKS;
    }
}
