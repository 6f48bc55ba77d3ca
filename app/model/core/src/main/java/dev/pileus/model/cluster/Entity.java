package dev.pileus.model.cluster;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Identifies a member, instance, pool or other cluster resource that can be selected and acted
/// upon. Holds names only; the current state is in [ClusterImage].
public sealed interface Entity extends Subject {
    /// Returns the only entity of a list, a [Several] if there are more, or empty if there is none.
    static Optional<Entity> of(List<Entity> all) {
        return all.size() > 1 ? Optional.of(new Several(all)) : all.stream().findFirst();
    }

    /// Returns the entity for one or more members.
    ///
    /// @param names at least one
    static Entity ofMembers(Collection<String> names) {
        return of(names.stream().<Entity>map(Member::new).toList()).orElseThrow();
    }

    @Override
    String name();

    @Override
    default String project() {
        return "";
    }

    @Override
    default List<Entity> all() {
        return List.of(this);
    }

    /// A multiple selection: two or more entities of the same kind.
    @JsonTypeName("several")
    record Several(List<Entity> all) implements Entity {
        public Several {
            all = List.copyOf(all);
        }

        @Override
        public String name() {
            return all.stream().map(Entity::name).collect(Collectors.joining(", "));
        }
    }

    /// The application itself, the target of actions that need no selection.
    @JsonTypeName("console")
    record Console() implements Entity {
        @Override
        public String name() {
            return "";
        }
    }

    /// The cluster that is open.
    @JsonTypeName("cluster")
    record Cluster(String name) implements Entity {}

    @JsonTypeName("member")
    record Member(String name) implements Entity {}

    /// A server that has been invited into the cluster.
    @JsonTypeName("expected-member")
    record ExpectedMember(String name) implements Entity {}

    @JsonTypeName("instance")
    record Instance(String project, String name) implements Entity {}

    @JsonTypeName("group")
    record Group(String name) implements Entity {}

    @JsonTypeName("storage-pool")
    record StoragePool(String name) implements Entity {}

    /// A custom volume of a storage pool.
    ///
    /// @param location the member that stores it; empty on a shared pool or a standalone server
    @JsonTypeName("volume")
    record Volume(String pool, String project, String name, String location) implements Entity {}

    @JsonTypeName("network")
    record Network(String project, String name) implements Entity {}

    @JsonTypeName("image")
    record Image(String project, String fingerprint) implements Entity {
        /// Number of fingerprint digits in the display name.
        private static final int SHOWN = 12;

        @Override
        public String name() {
            return fingerprint.substring(0, Math.min(SHOWN, fingerprint.length()));
        }
    }

    @JsonTypeName("profile")
    record Profile(String project, String name) implements Entity {}

    @JsonTypeName("project")
    record Project(String name) implements Entity {}

    @JsonTypeName("operation")
    record Operation(String name) implements Entity {}

    @JsonTypeName("warning")
    record Warning(String name) implements Entity {}

    @JsonTypeName("certificate")
    record Certificate(String name) implements Entity {}
}
