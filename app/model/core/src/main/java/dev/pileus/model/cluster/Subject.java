package dev.pileus.model.cluster;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Identifies what can be selected and acted upon. Unlike [Entity] it is open: a new kind of
/// resource implements it as a record of names.
public interface Subject {
    /// Returns the only subject of a list, a multiple selection if there are more, or empty if
    /// there is none. A multiple selection of entities is an [Entity.Several].
    static Optional<Subject> of(List<? extends Subject> all) {
        record Multiple(List<Subject> all) implements Subject {
            @Override
            public String name() {
                return all.stream().map(Subject::name).collect(Collectors.joining(", "));
            }
        }
        if (all.stream().allMatch(Entity.class::isInstance)) {
            return Entity.of(all.stream().map(Entity.class::cast).toList())
                    .map(Subject.class::cast);
        }
        return Optional.of(all.size() == 1 ? all.getFirst() : new Multiple(List.copyOf(all)));
    }

    /// Returns the display name.
    String name();

    /// Returns the project's name; empty if the subject belongs to no project.
    default String project() {
        return "";
    }

    /// Returns the subjects of a multiple selection, otherwise a list of this subject alone.
    default List<? extends Subject> all() {
        return List.of(this);
    }
}
