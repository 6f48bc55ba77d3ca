package dev.pileus.model.resources;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What a kind adds to the plan that creates, edits or deletes one of its resources.
///
/// @param effects the intended results
public record KindReview(List<Remark> obstacles, List<Remark> cautions, List<Remark> effects) {
    public static final KindReview NONE = new KindReview(List.of(), List.of(), List.of());

    public KindReview {
        obstacles = List.copyOf(obstacles);
        cautions = List.copyOf(cautions);
        effects = List.copyOf(effects);
    }

    public static KindReview refusal(Phrase why) {
        return new KindReview(List.of(new Remark(Tone.DANGER, why)), List.of(), List.of());
    }

    /// Asks the kind of a subject in a registered collection.
    ///
    /// @param after empty for a deletion
    public static KindReview of(Subject subject, Optional<Record> after, ClusterImage image) {
        return of(ResourceKinds.collectionOf(subject), subject, after, image);
    }

    private static <S extends Subject, U extends Record> KindReview of(
            CollectionKind<S, ?, U> kind,
            Subject subject,
            Optional<Record> after,
            ClusterImage image) {
        var types = kind.descriptor();
        return kind.review(types.subject().cast(subject), after.map(types.writable()::cast), image);
    }

    public KindReview and(KindReview other) {
        return new KindReview(
                both(obstacles, other.obstacles),
                both(cautions, other.cautions),
                both(effects, other.effects));
    }

    private static List<Remark> both(List<Remark> first, List<Remark> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
