package dev.pileus.desktop.resources;

import dev.pileus.api.MemberState.Usage;
import dev.pileus.api.StoragePool;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.content.Fact;
import dev.pileus.desktop.content.PlainPage;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.state.Availability;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.health.PlacedFindings;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;

/// Shows storage pools.
final class StoragePoolResourceView extends ResourceView<StoragePool> {
    StoragePoolResourceView() {
        super(ResourceKinds.POOL, View.Place.STORAGE, MaterialDesignD.DATABASE_OUTLINE);
    }

    /// A table row: a storage pool with its usage across the cluster.
    ///
    /// @param used bytes, summed over the members that report usage
    /// @param total bytes, summed over the members that report usage
    /// @param partial whether the sums lack a member
    /// @param fullest the member with the highest percentage in use
    private record Row(
            StoragePool pool, State state, long used, long total, boolean partial, Fill fullest) {
        static Row of(StoragePool pool, ClusterImage image) {
            // Counts a shared pool once, since every member reports the same usage for it.
            boolean shared = image.capabilities().storage().isShared(pool);
            int counted = shared ? 1 : image.members().size();
            var byMember = usages(pool, image);
            var usages = byMember.values().stream().limit(counted).toList();
            return new Row(
                    pool,
                    State.of(pool, image),
                    usages.stream().mapToLong(Usage::used).sum(),
                    usages.stream().mapToLong(Usage::total).sum(),
                    usages.size() < counted,
                    shared ? Fill.UNKNOWN : Fill.fullest(byMember));
        }

        private static Map<String, Usage> usages(StoragePool pool, ClusterImage image) {
            var availability = new Availability.Lookup(image);
            var usages = new LinkedHashMap<String, Usage>();
            for (var member : image.members()) {
                availability
                        .usage(member, pool.name())
                        .ifPresent(usage -> usages.put(member.name(), usage));
            }
            return usages;
        }
    }

    /// A pool's state, in which a finding takes the place of `Created`.
    private record State(Tone tone, Phrase name) {
        static State of(StoragePool pool, ClusterImage image) {
            return PlacedFindings.in(image)
                    .worst(new Entity.StoragePool(pool.name()))
                    .map(finding -> new State(finding.tone(), finding.brief()))
                    .orElse(
                            new State(
                                    States.defined(pool.status()),
                                    States.definition(pool.status())));
        }
    }

    /// How full a pool is on a member.
    ///
    /// @param member empty if no member reports usage, or if the pool is shared
    private record Fill(String member, int percent) {
        private static final Fill UNKNOWN = new Fill("", 0);

        static Fill of(String member, Usage usage) {
            return new Fill(member, (int) (100.0 * usage.used() / usage.total()));
        }

        static Fill fullest(Map<String, Usage> byMember) {
            return byMember.entrySet().stream()
                    .map(usage -> of(usage.getKey(), usage.getValue()))
                    .max(Comparator.comparingInt(Fill::percent))
                    .orElse(UNKNOWN);
        }

        Phrase text() {
            return Phrase.verbatim(member.isEmpty() ? "" : percent + " % · " + member);
        }
    }

    @Override
    public Table<StoragePool, ?> table() {
        return new Table<StoragePool, Row>(
                "driver:zfs",
                "pool.create",
                List.of(
                        Column.<Row>of("name", row -> row.pool().name())
                                .dotted(row -> row.state().tone()),
                        Column.word(
                                "status", row -> row.state().name(), row -> row.pool().status()),
                        Column.of("driver", row -> row.pool().driver()),
                        sum("occupied", Row::used),
                        sum("size", Row::total),
                        new Column<>(
                                "fullest",
                                row -> row.fullest().text(),
                                row -> row.fullest().member(),
                                Comparator.comparingInt(row -> row.fullest().percent()),
                                Column.Manner.plain()),
                        Column.number("count", row -> row.pool().locations().size()),
                        Column.number("users", row -> row.pool().usedBy().size()),
                        Column.of("description", row -> row.pool().description())),
                Row::of,
                Row::pool);
    }

    /// Returns a column of bytes, in which a sum that lacks a member is marked as a lower bound.
    private static Column<Row> sum(String id, Function<Row, Long> bytes) {
        var plain = Column.bytes(id, bytes);
        return new Column<>(
                id,
                row ->
                        row.partial() && bytes.apply(row) > 0
                                ? Phrase.of("views.atLeast", plain.text().apply(row))
                                : plain.text().apply(row),
                _ -> "",
                Comparator.comparing(bytes),
                Column.Manner.plain());
    }

    @Override
    public PlainPage page(StoragePool pool, ClusterImage cluster) {
        var state = State.of(pool, cluster);
        return new PlainPage(
                Phrase.verbatim(pool.name()),
                state.tone(),
                PlainPage.joined(Phrase.verbatim(pool.driver()), state.name()),
                List.of(
                        Fact.of("inspector.group.members", PlainPage.sorted(pool.locations())),
                        UsedByLines.fact(pool.usedBy()),
                        Fact.of("inspector.description", pool.description())));
    }

    @Override
    public String detail(StoragePool pool) {
        return pool.driver();
    }
}
