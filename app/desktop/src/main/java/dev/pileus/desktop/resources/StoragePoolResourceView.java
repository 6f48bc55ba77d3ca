package dev.pileus.desktop.resources;

import dev.pileus.api.MemberState.Usage;
import dev.pileus.api.StoragePool;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.content.Fact;
import dev.pileus.desktop.content.PlainPage;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.text.Phrase;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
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
    private record Row(StoragePool pool, long used, long total, boolean partial, Fill fullest) {
        static Row of(StoragePool pool, ClusterImage image) {
            // Counts a shared pool once, since every member reports the same usage for it.
            int counted =
                    image.capabilities().storage().isShared(pool) ? 1 : image.members().size();
            var usages =
                    image.members().stream()
                            .flatMap(member -> member.load().stream())
                            .flatMap(load ->
                                    Optional.ofNullable(load.pools().get(pool.name())).stream())
                            .limit(counted)
                            .toList();
            return new Row(
                    pool,
                    usages.stream().mapToLong(Usage::used).sum(),
                    usages.stream().mapToLong(Usage::total).sum(),
                    usages.size() < counted,
                    Fill.fullest(pool, image));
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

        static Fill fullest(StoragePool pool, ClusterImage image) {
            return image.capabilities().storage().isShared(pool)
                    ? UNKNOWN
                    : image.members().stream()
                            .flatMap(member ->
                                    member
                                            .load()
                                            .map(load -> load.pools().get(pool.name()))
                                            .filter(usage -> usage.total() > 0)
                                            .map(usage -> of(member.name(), usage))
                                            .stream())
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
                                .dotted(row -> States.defined(row.pool().status())),
                        Column.word(
                                "status",
                                row -> States.definition(row.pool().status()),
                                row -> row.pool().status()),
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
        return new PlainPage(
                Phrase.verbatim(pool.name()),
                States.defined(pool.status()),
                PlainPage.joined(Phrase.verbatim(pool.driver()), States.definition(pool.status())),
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
