package dev.pileus.model.resource.internal;

import dev.pileus.api.Instance;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Subject;
import dev.pileus.model.store.UnreadPart;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/// A kind whose configuration reaches the instances that use it. Its edits get a plan that names
/// those instances, a conflict check and an undo.
public interface SharedKind<S extends Subject, T, U extends Record> extends ResourceKind<S, T, U> {
    SharedConfig toFields(U update);

    U fromFields(SharedConfig fields);

    List<Instance> users(S subject, ClusterImage image);

    /// Returns what the changes do to one of the [#users]; empty if they do not reach it.
    List<Impact> impacts(S subject, Instance user, List<FieldChange> changes, ClusterImage image);

    /// Returns the parts of an image, besides the instances, that the other methods read.
    default List<UnreadPart.Part> parts() {
        return isClusterWide()
                ? List.of(descriptor().part())
                : List.of(descriptor().part(), UnreadPart.Part.PROJECTS);
    }

    default SharedConfig fields(T resource) {
        return toFields(writable(resource));
    }

    @Override
    default Optional<Function<T, SharedConfig>> history() {
        return Optional.of(this::fields);
    }

    /// One effect of an edit on an instance.
    ///
    /// @param text completes a sentence that begins with the instance, such as "loses disk data"
    /// @param disrupts whether the instance loses a device, network or disk, or may do so
    record Impact(Phrase text, boolean disrupts) {
        static final Impact CHANGED = new Impact(Phrase.of("config.impact.changed"), false);

        /// Returns the impact of changed keys, of which each disrupts unless it is known not to.
        static List<Impact> ofKeys(List<FieldChange> changes, Pattern harmless, Phrase disruption) {
            return changes.stream()
                    .filter(change -> change.is(SharedConfig.Section.CONFIG))
                    .map(change ->
                            harmless.matcher(change.field().name()).matches()
                                    ? new Impact(Phrase.of("config.impact.harmless"), false)
                                    : new Impact(disruption, true))
                    .toList();
        }
    }
}
