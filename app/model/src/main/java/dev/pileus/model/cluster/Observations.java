package dev.pileus.model.cluster;

import java.util.AbstractList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What the console knows about a cluster beyond the components of [ClusterImage], as one immutable
/// value per type. A missing value was not observed, and proves nothing.
///
/// The released record cannot gain a component, so the values travel with its list `unread`. They
/// take no part in the image's `equals`; `ClusterDelta` reports their change as `unread`.
public final class Observations {
    public static final Observations NONE = new Observations(Map.of());

    private final Map<Class<?>, Record> values;

    private Observations(Map<Class<?>, Record> values) {
        this.values = Map.copyOf(values);
    }

    public static Observations of(ClusterImage image) {
        return image.unread() instanceof Carrier carrier ? carrier.observations : NONE;
    }

    /// Returns a copy of the image in which the value replaces that of its type.
    public static ClusterImage add(ClusterImage image, Record value) {
        return new ClusterImage(
                image.takenAt(),
                image.link(),
                image.server(),
                image.cluster(),
                image.members(),
                image.groups(),
                image.instances(),
                image.operations(),
                image.warnings(),
                image.certificates(),
                of(image).with(value).attachTo(image.unread()),
                image.definitions(),
                image.pending());
    }

    public <T extends Record> Optional<T> get(Class<T> type) {
        return Optional.ofNullable(values.get(type)).map(type::cast);
    }

    /// Returns a copy in which the value replaces that of its type.
    public Observations with(Record value) {
        var all = new HashMap<>(values);
        all.put(value.getClass(), value);
        return new Observations(all);
    }

    /// Returns an immutable copy of the list that carries these observations into an image.
    public List<UnreadPart> attachTo(List<UnreadPart> unread) {
        return new Carrier(List.copyOf(unread), this);
    }

    /// Returns an immutable copy of the list, with the observations that it carries.
    public static List<UnreadPart> copyOf(List<UnreadPart> unread) {
        return unread instanceof Carrier ? unread : List.copyOf(unread);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Observations those && values.equals(those.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    private static final class Carrier extends AbstractList<UnreadPart> {
        private final List<UnreadPart> unread;
        private final Observations observations;

        Carrier(List<UnreadPart> unread, Observations observations) {
            this.unread = unread;
            this.observations = observations;
        }

        @Override
        public UnreadPart get(int index) {
            return unread.get(index);
        }

        @Override
        public int size() {
            return unread.size();
        }
    }
}
