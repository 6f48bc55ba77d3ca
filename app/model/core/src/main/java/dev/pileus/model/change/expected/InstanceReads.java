package dev.pileus.model.change.expected;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState;
import dev.pileus.model.change.readback.Reading;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Reads;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/// Reads instances in one round: the first few singly, since a list is slow in a large cluster, and
/// the others from one list.
record InstanceReads(Reading reading) {
    private static final int SINGLY = 12;

    /// The states are listed once more than one in so many of the cluster's instances is asked for.
    private static final int SHARE = 10;

    Map<InstanceKey, Instance> all() {
        return reading.shared(server -> byKey(server.instances().list()));
    }

    /// Returns an instance; empty if it does not exist.
    Optional<Instance> instance(InstanceKey key) {
        if (count("instances") > SINGLY) {
            return Optional.ofNullable(all().get(key));
        }
        var calls = reading.server().instances();
        // The member that an instance has just left can answer 404, too.
        return Reads.ifFound(() -> calls.get(key.project(), key.name()).value())
                .or(() -> Optional.ofNullable(all().get(key)));
    }

    InstanceState state(InstanceKey key) {
        return reading.shared(_ -> readState(key), key);
    }

    private InstanceState readState(InstanceKey key) {
        int asked = count("states");
        return Optional.of(key)
                .filter(_ -> asked > SINGLY && asked > all().size() / SHARE)
                .map(_ ->
                        reading.shared(server -> byKey(server.instances().listWithStates()))
                                .get(key))
                .map(Instance::state)
                .orElseGet(() -> reading.server().instances().state(key.project(), key.name()));
    }

    private int count(String kind) {
        return reading.shared(_ -> new AtomicInteger(), kind).incrementAndGet();
    }

    private static Map<InstanceKey, Instance> byKey(List<Instance> instances) {
        return instances.stream()
                .collect(Collectors.toMap(InstanceKey::of, one -> one, (one, _) -> one));
    }
}
