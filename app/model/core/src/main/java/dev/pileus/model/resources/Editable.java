package dev.pileus.model.resources;

import dev.pileus.api.Instance;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Versioned;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.resources.SharedKind.Impact;
import java.util.List;
import java.util.Optional;

/// What the plan for an edit needs of a [SharedKind] or of instances. The type parameters are those
/// of [ResourceKind].
public interface Editable<S extends Subject, T, U extends Record> {
    Optional<T> find(Subject subject, ClusterImage image);

    Versioned<T> get(ServerApi server, S subject);

    void update(ServerApi server, S subject, U update, String etag);

    /// Updates within a step; a kind whose update is an operation lets the user cancel it.
    default void update(StepContext context, S subject, U update, String etag) {
        update(context.server(), subject, update, etag);
    }

    U writable(T resource);

    SharedConfig toFields(U update);

    U fromFields(SharedConfig fields);

    List<Instance> users(S subject, ClusterImage image);

    /// Returns what the changes do to one of the [#users]; empty if they do not reach it.
    List<Impact> impacts(S subject, Instance user, List<FieldChange> changes, ClusterImage image);

    /// Returns why the list of [#users] may be incomplete.
    List<Doubt> doubts(S subject, ClusterImage image);

    /// Returns what else the plan for a change must say.
    ///
    /// @param after empty for a deletion
    default KindReview review(S subject, Optional<U> after, ClusterImage image) {
        return KindReview.NONE;
    }

    /// Returns what an edit does beyond its [#impacts] on the users.
    default List<Effect> effectsOfEdit(S subject, List<FieldChange> changes, ClusterImage image) {
        return List.of();
    }

    default SharedConfig fields(T resource) {
        return toFields(writable(resource));
    }
}
