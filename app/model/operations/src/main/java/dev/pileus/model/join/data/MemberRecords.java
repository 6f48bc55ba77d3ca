package dev.pileus.model.join.data;

import dev.pileus.api.MemberUpdate;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.join.server.OwnKeys;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// All that a database holds about a dead member or a standalone server, and loses with its removal
/// or its join.
///
/// @param address a dead member's; empty for a standalone server
/// @param placement its failure domain, groups, roles and settings
/// @param keysKnown false if the cluster does not tell a dead member's [OwnKeys]
/// @param snapshotsKnown false if it does not tell the snapshots of the items
public record MemberRecords(
        String address,
        MemberUpdate placement,
        OwnKeys keys,
        boolean keysKnown,
        List<DataItem> items,
        boolean snapshotsKnown,
        List<Forward> forwards) {

    /// A forward of a bridge, which belongs to one member.
    ///
    /// @param entry the body of the request that creates it
    public record Forward(String network, JsonNode entry) {
        public String listenAddress() {
            return entry.path("listen_address").asString("");
        }
    }

    public MemberRecords {
        Stream.of(address, placement, keys).forEach(Objects::requireNonNull);
        items = List.copyOf(items);
        forwards = List.copyOf(forwards);
    }

    public boolean hasDataIn(String pool) {
        return items.stream().anyMatch(item -> item.pool().equals(pool));
    }

    /// Returns the record of an instance in a pool.
    public Optional<DataItem> instance(InstanceKey key, String pool) {
        return items.stream()
                .filter(item ->
                        item.type() == DataItem.Type.INSTANCE
                                && item.key().equals(key)
                                && item.pool().equals(pool))
                .findFirst();
    }

    /// Returns whether an item is an instance with the name, but not the UUID, of a recorded one.
    public boolean hasNamesakeOf(DataItem other) {
        var found = other.instance();
        return found != null
                && items.stream()
                        .anyMatch(item -> item.id().equals(other.id()) && item.isOtherThan(found));
    }

    /// Adds what an interrupted run has saved and the database no longer tells.
    ///
    /// @param dropped whether that run may have dropped the record of a saved item
    public MemberRecords completedBy(MemberRecords saved, Predicate<DataItem> dropped) {
        var all = new LinkedHashMap<String, DataItem>();
        items.forEach(item -> all.put(item.id(), item));
        for (var item : saved.items) {
            if (dropped.test(item)) {
                all.put(item.id(), item);
            } else if (item.power() == DataItem.Power.RUNNING) {
                all.computeIfPresent(item.id(), (_, present) -> present.with(item.power()));
            }
        }
        var values = new HashMap<>(saved.keys.values());
        values.putAll(keys.values());
        return new MemberRecords(
                address,
                placement,
                new OwnKeys(values),
                keysKnown,
                List.copyOf(all.values()),
                snapshotsKnown,
                forwards.isEmpty() ? saved.forwards : forwards);
    }

    public MemberRecords with(MemberUpdate other) {
        return new MemberRecords(address, other, keys, keysKnown, items, snapshotsKnown, forwards);
    }
}
