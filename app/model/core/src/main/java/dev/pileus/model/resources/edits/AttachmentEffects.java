package dev.pileus.model.resources.edits;

import dev.pileus.api.Instance;
import dev.pileus.base.CommaList;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.resources.Attachable;
import dev.pileus.model.resources.FieldChange;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.SharedConfig.Section;
import dev.pileus.model.resources.SharedKind.Impact;
import dev.pileus.model.text.Phrase;
import java.util.LinkedHashSet;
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

    /// Returns a sentence for each resource that the changes attach or detach.
    static List<Phrase> describe(List<FieldChange> changes) {
        var sentences = new LinkedHashSet<Phrase>();
        for (var kind : ResourceKinds.COLLECTIONS) {
            if (kind instanceof Attachable attachable) {
                var noun = "history.noun." + kind.eventNoun();
                for (var change : changes) {
                    added(change, attachable.key())
                            .map(name -> Phrase.of("config.shared.attaches", Phrase.of(noun, name)))
                            .forEach(sentences::add);
                    added(change.reversed(), attachable.key())
                            .map(name -> Phrase.of("config.shared.detaches", Phrase.of(noun, name)))
                            .forEach(sentences::add);
                }
            }
        }
        return List.copyOf(sentences);
    }

    /// Returns the names that a list gains, which is a configuration key or the key of a device.
    private static Stream<String> added(FieldChange change, String key) {
        var entry = change.is(Section.CONFIG) && change.field().key().equals(key) ? "" : key;
        var before = CommaList.items(change.before().getOrDefault(entry, ""));
        return CommaList.items(change.after().getOrDefault(entry, "")).stream()
                .filter(name -> !before.contains(name));
    }

    private Stream<Attachable> kinds() {
        return ResourceKinds.ALL.stream()
                .filter(kind -> kind instanceof Attachable && kind.isSupported(image))
                .map(Attachable.class::cast);
    }
}
