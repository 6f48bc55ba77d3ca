package dev.pileus.desktop.views;

import dev.pileus.api.MemberState.Usage;
import dev.pileus.api.StoragePool;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.status.States;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.UnreadPart;
import dev.pileus.model.text.Phrase;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignD;

/// The storage pools, with their usage summed over the cluster.
final class StoragePoolTable implements TableDefinition<StoragePoolTable.Row> {
    /// A table row: a storage pool with its usage across the cluster.
    ///
    /// @param used bytes, summed over the members that report usage
    /// @param total bytes, summed over the members that report usage
    /// @param fullest the member with the highest percentage in use
    record Row(StoragePool pool, long used, long total, Fill fullest) {
        static Row of(StoragePool pool, ClusterImage image) {
            var usages =
                    image.members().stream()
                            .flatMap(member -> member.load().stream())
                            .flatMap(load ->
                                    Optional.ofNullable(load.pools().get(pool.name())).stream())
                            // Counts a shared pool once, since every member reports the same usage
                            // for it.
                            .limit(image.capabilities().isShared(pool) ? 1 : image.members().size())
                            .toList();
            return new Row(
                    pool,
                    usages.stream().mapToLong(Usage::used).sum(),
                    usages.stream().mapToLong(Usage::total).sum(),
                    Fill.fullest(pool, image));
        }
    }

    /// How full a pool is on a member.
    ///
    /// @param member empty if no member reports usage, or if the pool is shared
    record Fill(String member, int percent) {
        private static final Fill UNKNOWN = new Fill("", 0);

        static Fill fullest(StoragePool pool, ClusterImage image) {
            return image.capabilities().isShared(pool)
                    ? UNKNOWN
                    : image.members().stream()
                            .flatMap(member ->
                                    member
                                            .load()
                                            .map(load -> load.pools().get(pool.name()))
                                            .filter(usage -> usage.total() > 0)
                                            .map(usage ->
                                                    new Fill(
                                                            member.name(),
                                                            MemberTable.percent(usage)))
                                            .stream())
                            .max(Comparator.comparingInt(Fill::percent))
                            .orElse(UNKNOWN);
        }

        Phrase text() {
            return Phrase.verbatim(member.isEmpty() ? "" : percent + " % · " + member);
        }
    }

    @Override
    public View.Place place() {
        return View.Place.STORAGE;
    }

    @Override
    public Ikon icon() {
        return MaterialDesignD.DATABASE_OUTLINE;
    }

    @Override
    public UnreadPart.Part part() {
        return UnreadPart.Part.POOLS;
    }

    @Override
    public List<Column<StoragePoolTable.Row>> columns() {
        return List.of(
                Column.<Row>of("name", row -> row.pool().name())
                        .dotted(row -> States.defined(row.pool().status())),
                Column.word(
                        "status",
                        row -> States.definition(row.pool().status()),
                        row -> row.pool().status()),
                Column.of("driver", row -> row.pool().driver()),
                Column.bytes("occupied", Row::used),
                Column.bytes("size", Row::total),
                new Column<>(
                        "fullest",
                        row -> row.fullest().text(),
                        row -> row.fullest().member(),
                        Comparator.comparingInt(row -> row.fullest().percent()),
                        Column.Manner.plain()),
                Column.number("count", row -> row.pool().locations().size()),
                Column.number("users", row -> row.pool().usedBy().size()),
                Column.of("description", row -> row.pool().description()));
    }

    @Override
    public String filter() {
        return "driver:zfs";
    }

    @Override
    public List<StoragePoolTable.Row> rows(ClusterImage image) {
        return image.definitions().pools().stream().map(pool -> Row.of(pool, image)).toList();
    }

    @Override
    public Entity entity(StoragePoolTable.Row row) {
        return new Entity.StoragePool(row.pool().name());
    }

    @Override
    public Optional<String> adding() {
        return Optional.of("pool.create");
    }

    @Override
    public Optional<Content> footer(Shell shell, ShownCluster cluster) {
        return Optional.of(
                (messages, shown) -> new PoolUsageGrid(shell, cluster, messages, shown).node());
    }

    @Override
    public CountBadge badge(ClusterImage image) {
        return CountBadge.of(image.definitions().pools().size());
    }
}
