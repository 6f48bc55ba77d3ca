package dev.pileus.model.internal.edits;

import dev.pileus.api.Instance;
import dev.pileus.model.internal.resource.Attachable;
import dev.pileus.model.internal.resource.FieldChange;
import dev.pileus.model.internal.resource.ResourceKinds;
import dev.pileus.model.internal.resource.SharedKind.Impact;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Subject;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// Asks the [Attachable] kinds of a server about an edit.
record AttachmentEffects(List<FieldChange> changes, ClusterImage image) {
    /// Returns what the edit does to each instance through attached resources.
    Function<Instance, List<Impact>> forecast(Subject subject, Record before, Record after) {
        var forecasts = kinds().map(one -> one.forecast(subject, before, after, image)).toList();
        return instance -> forecasts.stream().flatMap(one -> one.apply(instance).stream()).toList();
    }

    /// Returns the changes that have effects beyond the [#forecast].
    List<FieldChange> unexplained() {
        return changes.stream()
                .filter(change -> kinds().noneMatch(kind -> kind.explains(change)))
                .toList();
    }

    /// Returns the kinds of which the edit attaches or detaches a resource.
    List<Attachable> concerned() {
        return kinds().filter(kind -> changes.stream().anyMatch(kind::isConcernedBy)).toList();
    }

    private Stream<Attachable> kinds() {
        return ResourceKinds.ALL.stream()
                .filter(kind -> kind instanceof Attachable && kind.isSupported(image))
                .map(Attachable.class::cast);
    }
}
