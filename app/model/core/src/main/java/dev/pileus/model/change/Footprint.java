package dev.pileus.model.change;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Subject;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// What a request touches: objects, each with the right that it takes, and members.
///
/// A request occupies a member if it changes the member itself, changes which instances it has, or
/// copies data from or to its disks. A write to the cluster database alone occupies none, nor does
/// a start, a stop, or the deletion of a volume or snapshot: they may be needed to end an outage.
public record Footprint(List<Touch> touches) {
    public static final Footprint NONE = new Footprint(List.of());

    public sealed interface Touch {}

    public record Access(Right right, Subject subject) implements Touch {}

    public record Occupation(String member) implements Touch {}

    public record Removal(String member) implements Touch {}

    /// What is touched in another cluster, whose state was read as a [Need].
    public record Elsewhere(ClusterImage image, Footprint footprint) implements Touch {}

    public Footprint {
        touches = List.copyOf(touches);
    }

    public static Footprint of(Right right, Subject subject) {
        return NONE.and(right, subject);
    }

    public Footprint and(Right right, Subject subject) {
        return plus(Stream.of(new Access(right, subject)));
    }

    public Footprint and(Footprint other) {
        return plus(other.touches.stream());
    }

    /// Adds the right to stop and start those of the instances that match.
    public Footprint stopping(Collection<Instance> instances, Predicate<Instance> stops) {
        return plus(
                instances.stream()
                        .filter(stops)
                        .map(one -> new Entity.Instance(one.project(), one.name()))
                        .map(one -> new Access(Right.POWER, one)));
    }

    /// Occupies members. An empty name, as of a volume on a shared pool, stands for none.
    public Footprint on(Collection<String> members) {
        return plus(members.stream().filter(name -> !name.isEmpty()).map(Occupation::new));
    }

    public Footprint on(String... members) {
        return on(List.of(members));
    }

    /// Occupies the members that store the instances and custom volumes of a subject.
    public Footprint onMembersOf(Subject subject, ClusterImage image) {
        return on(image.instancesOf(subject).stream().map(Instance::location).toList())
                .on(
                        subject.all().stream()
                                .map(one -> one instanceof Entity.Volume it ? it.location() : "")
                                .toList());
    }

    public Footprint removing(String member) {
        return plus(Stream.of(new Removal(member)));
    }

    /// Adds what is touched in another cluster.
    public Footprint elsewhere(ClusterImage other, Footprint there) {
        return plus(Stream.of(new Elsewhere(other, there)));
    }

    /// Returns the footprint of the undo, which deletes what was created and the reverse.
    Footprint reversed() {
        return NONE.plus(touches.stream().map(Footprint::reversed));
    }

    private static Touch reversed(Touch touch) {
        return switch (touch) {
            case Access(var right, var subject) when right == Right.CREATE ->
                    new Access(Right.DELETE, subject);
            case Access(var right, var subject) when right == Right.DELETE ->
                    new Access(Right.CREATE, subject);
            case Elsewhere(var image, var there) -> new Elsewhere(image, there.reversed());
            case Access _, Occupation _, Removal _ -> touch;
        };
    }

    private Footprint plus(Stream<? extends Touch> more) {
        return new Footprint(Stream.concat(touches.stream(), more).toList());
    }
}
