package dev.pileus.model.resources;

import dev.pileus.api.Project;
import dev.pileus.api.StatusCode;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Versioned;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.IdentityView;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/// A kind whose configuration reaches the instances that use it. Its edits get a plan that names
/// those instances, a conflict check and an undo.
public interface SharedKind<S extends Subject, T, U extends Record>
        extends ResourceKind<S, T, U>, Editable<S, T, U> {
    @Override
    default Optional<T> find(Subject subject, ClusterImage image) {
        return ResourceKind.super.find(subject, image);
    }

    @Override
    default Versioned<T> get(ServerApi server, S subject) {
        return ResourceKind.super.get(server, subject);
    }

    @Override
    default void update(ServerApi server, S subject, U update, String etag) {
        ResourceKind.super.update(server, subject, update, etag);
    }

    @Override
    default List<Doubt> doubts(S subject, ClusterImage image) {
        var doubts = new ArrayList<Doubt>();
        // Only the resources of the default project have users in other projects.
        if ((image.isRestricted() && subject.project().equals(Project.DEFAULT))
                || IdentityView.in(image).mayMiss(subject.project())) {
            doubts.add(new Doubt.Restricted());
        }
        Doubt.about(image, UnreadPart.Part.INSTANCES).ifPresent(doubts::add);
        parts().forEach(part -> Doubt.about(image, part).ifPresent(doubts::add));
        doubt(image).filter(one -> !doubts.contains(one)).ifPresent(doubts::add);
        // A server may list the instances of an unreachable member without their devices.
        var unread =
                image.instances().stream()
                        .filter(one ->
                                one.statusCode() == StatusCode.ERROR
                                        && one.expandedDevices().isEmpty())
                        .map(InstanceKey::of)
                        .toList();
        if (!unread.isEmpty()) {
            doubts.add(new Doubt.InstanceStates(unread));
        }
        return doubts;
    }

    /// Returns the parts of an image, besides the instances, that the other methods read.
    default List<UnreadPart.Part> parts() {
        return isClusterWide()
                ? List.of(descriptor().part())
                : List.of(descriptor().part(), UnreadPart.Part.PROJECTS);
    }

    @Override
    default Optional<Function<T, SharedConfig>> history() {
        return Optional.of(this::fields);
    }

    /// One effect of an edit on an instance.
    ///
    /// @param text completes a sentence that begins with the instance, such as "loses disk data"
    record Impact(Phrase text, Harm harm) {
        /// How much an instance loses.
        public enum Harm {
            NONE,
            /// It may lose some of its traffic, and keeps the rest.
            LIMITED,
            /// It loses a device, network or disk, or may do so.
            DISRUPTED,
            /// It is certain to lose all traffic in some direction.
            CUT_OFF
        }

        public Impact(Phrase text, boolean disrupts) {
            this(text, disrupts ? Harm.DISRUPTED : Harm.NONE);
        }

        public boolean disrupts() {
            return harm != Harm.NONE;
        }

        static final Impact CHANGED = new Impact(Phrase.of("config.impact.changed"), false);

        /// Returns the impact of changed keys, of which each disrupts unless it is known not to.
        static List<Impact> ofKeys(List<FieldChange> changes, Pattern harmless, Phrase disruption) {
            return changes.stream()
                    .filter(change ->
                            change.is(SharedConfig.Section.CONFIG)
                                    || change.is(SharedConfig.Section.MEMBERS))
                    .map(change ->
                            harmless.matcher(change.field().key()).matches()
                                    ? new Impact(Phrase.of("config.impact.harmless"), false)
                                    : new Impact(disruption, true))
                    .toList();
        }
    }
}
