package dev.pileus.desktop.views;

import dev.pileus.api.MemberState.Usage;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.views.MemberTable.Row;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.forecast.status.RoleTexts;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/// The columns of the [MemberTable] whose texts are composed. An unknown figure is blank.
final class MemberColumns {
    private static final Phrase BLANK = Phrase.verbatim("");

    private MemberColumns() {}

    /// Names the database role as the map does. A filter also finds the server's names.
    static Column<Row> roles() {
        return Column.word(
                "roles",
                row -> RoleTexts.of(row.member().roles()),
                row -> String.join(", ", row.member().roles()));
    }

    static Column<Row> load() {
        return figure(
                "load",
                load ->
                        load.load().isEmpty() || load.processors() == 0
                                ? BLANK
                                : Phrase.of(
                                        "views.members.load",
                                        load.load().getAsDouble(),
                                        load.processors()),
                load -> load.processorShare().orElse(-1));
    }

    static Column<Row> memory() {
        return figure(
                "memory",
                load ->
                        load.memoryTotal() == 0
                                ? BLANK
                                : Phrase.of(
                                        "views.members.memory",
                                        percent(load.memoryUsed(), load.memoryTotal()),
                                        new Phrase.Bytes(load.memoryTotal())),
                MemberLoad::memoryShare);
    }

    static Column<Row> uptime() {
        return figure(
                "uptime",
                load -> load.uptime().map(MemberColumns::coarse).orElse(BLANK),
                load -> load.uptime().map(Duration::toSeconds).orElse(-1L));
    }

    private static Phrase coarse(Duration uptime) {
        if (uptime.toDays() > 1) {
            return Phrase.of("views.members.days", uptime.toDays());
        }
        return uptime.toHours() > 1
                ? Phrase.of("views.members.hours", uptime.toHours())
                : Phrase.of("views.members.minutes", uptime.toMinutes());
    }

    static Column<Row> instances() {
        return new Column<>(
                "instances",
                row -> row.instances().map(MemberColumns::count).orElse(BLANK),
                _ -> "",
                Comparator.comparingInt(
                        row -> row.instances().map(MemberTable.Instances::all).orElse(-1)),
                Column.Manner.plain());
    }

    private static Phrase count(MemberTable.Instances instances) {
        return instances.stopped() == 0
                ? Phrase.of("views.members.instances", instances.all())
                : Phrase.of(
                        "views.members.instances.stopped", instances.all(), instances.stopped());
    }

    /// Describes the usage of each storage pool, and sorts by the fullest.
    static Column<Row> storage() {
        return figure(
                "storage",
                load -> new Phrase.Joined(" · ", pools(load).map(MemberColumns::fill).toList()),
                load ->
                        pools(load)
                                .mapToInt(pool ->
                                        percent(pool.getValue().used(), pool.getValue().total()))
                                .max()
                                .orElse(-1));
    }

    private static Phrase fill(Map.Entry<String, Usage> pool) {
        var usage = pool.getValue();
        return Phrase.of(
                "views.pool.fill",
                pool.getKey(),
                percent(usage.used(), usage.total()),
                new Phrase.Bytes(usage.total()));
    }

    private static Stream<Map.Entry<String, Usage>> pools(MemberLoad load) {
        return load.pools().entrySet().stream()
                .filter(pool -> pool.getValue().total() > 0)
                .sorted(Map.Entry.comparingByKey());
    }

    /// Returns a share in percent, rounded down.
    private static int percent(long used, long total) {
        return (int) (100.0 * used / total);
    }

    private static Column<Row> figure(
            String id, Function<MemberLoad, Phrase> text, ToDoubleFunction<MemberLoad> order) {
        return new Column<>(
                id,
                row -> row.image().load().map(text).orElse(BLANK),
                _ -> "",
                Comparator.comparingDouble(
                        row -> row.image().load().map(order::applyAsDouble).orElse(-1.0)),
                Column.Manner.plain());
    }
}
