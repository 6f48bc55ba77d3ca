package dev.pileus.model.resources;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.resources.SharedKind.Impact;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// A kind that a key attaches to other resources or to devices, so that it has a say in the plans
/// for their edits.
public interface Attachable {
    /// Returns the key, which servers apply without detaching a device.
    String key();

    /// Returns why the resources of this kind may be outdated.
    Optional<Doubt> doubt(ClusterImage image);

    /// Returns what an edit does to each instance through the resources of this kind.
    ///
    /// @param edited an instance or a resource of any kind
    /// @param before its writable part
    Function<Instance, List<Impact>> forecast(
            Subject edited, Record before, Record after, ClusterImage image);

    /// Returns whether the [#forecast] tells the whole effect of a change.
    default boolean explains(FieldChange change) {
        return change.is(SharedConfig.Section.CONFIG)
                ? change.field().name().startsWith(key())
                : change.keys().equals(List.of(key()));
    }

    default boolean isConcernedBy(FieldChange change) {
        return explains(change) || change.keys().contains(key());
    }
}
