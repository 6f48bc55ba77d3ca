package dev.pileus.desktop.views;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberState.Usage;
import dev.pileus.desktop.cluster.InstanceStates;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.figures.MemberHost;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.forecast.status.MemberStanding;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/// Defines the table of cluster members, with the columns of `incus cluster list`. The status
/// column comes early, where no long text can push it out of view.
final class MemberTable implements TableDefinition<MemberTable.Row> {
    private final Supplier<Map<String, MemberHost>> hosts;

    /// A table row: a cluster member and the details of its host.
    ///
    /// @param host version, kernel and hardware; empty unless the member answers and they have been
    ///   read, which is done for visible rows first
    record Row(MemberImage image, MemberStanding standing, Optional<MemberHost> host) {
        ClusterMember member() {
            return image.member();
        }
    }

    MemberTable(Supplier<Map<String, MemberHost>> hosts) {
        this.hosts = hosts;
    }

    @Override
    public View.Place place() {
        return View.Place.MEMBERS;
    }

    @Override
    public Ikon icon() {
        return MaterialDesignS.SERVER;
    }

    @Override
    public UnreadPart.Part part() {
        return UnreadPart.Part.MEMBERS;
    }

    @Override
    public List<Column<Row>> columns() {
        return List.of(
                Column.<Row>of("name", row -> row.image().name())
                        .dotted(row -> row.standing().tone()),
                Column.word("status", row -> row.standing().name(), row -> row.member().status()),
                Column.of("roles", row -> String.join(", ", row.member().roles())),
                Column.<Row>of("architecture", row -> row.member().architecture()).spare(),
                Column.of("domain", row -> row.member().failureDomain()),
                Column.of("groups", row -> String.join(", ", row.member().groups())),
                Column.<Row>of("description", row -> row.member().description()).spare(),
                Column.of("version", row -> row.host().map(MemberHost::version).orElse("")),
                Column.of("kernel", row -> row.host().map(MemberHost::kernel).orElse("")),
                Column.word(
                        "hardware",
                        row -> row.host().map(MemberHost::size).orElse(Phrase.verbatim("")),
                        _ -> ""),
                new Column<>(
                        "storage",
                        row -> storage(row.image()),
                        _ -> "",
                        Comparator.comparingInt(row -> fullest(row.image())),
                        Column.Manner.plain()),
                Column.of("url", row -> row.member().url()),
                Column.word(
                        "message",
                        row -> States.message(row.image()),
                        row -> row.member().message()));
    }

    /// Describes the usage of each storage pool on a member.
    private static Phrase storage(MemberImage member) {
        return new Phrase.Joined(
                " · ",
                pools(member)
                        .map(pool ->
                                Phrase.of(
                                        "views.pool.fill",
                                        pool.getKey(),
                                        percent(pool.getValue()),
                                        new Phrase.Bytes(pool.getValue().total())))
                        .toList());
    }

    private static int fullest(MemberImage member) {
        return pools(member).mapToInt(pool -> percent(pool.getValue())).max().orElse(-1);
    }

    private static Stream<Map.Entry<String, Usage>> pools(MemberImage member) {
        return member.load().stream()
                .flatMap(load -> load.pools().entrySet().stream())
                .filter(pool -> pool.getValue().total() > 0)
                .sorted(Map.Entry.comparingByKey());
    }

    /// Returns the used share of a pool in percent, rounded down.
    private static int percent(Usage usage) {
        return (int) (100.0 * usage.used() / usage.total());
    }

    @Override
    public List<String> dispensable() {
        return List.of(
                "url",
                "kernel",
                "hardware",
                "message",
                "storage",
                "version",
                "groups",
                "domain",
                "roles");
    }

    @Override
    public String filter() {
        return "status:online domain:rack-a";
    }

    @Override
    public List<Row> rows(ClusterImage image) {
        var work = OwnWork.of(image);
        var known = hosts.get();
        return image.members().stream()
                .map(member ->
                        new Row(
                                member,
                                MemberStanding.of(member, work),
                                Optional.ofNullable(known.get(member.name()))))
                .toList();
    }

    @Override
    public Optional<Phrase> filterCaution(String filter, int rows) {
        return rows > InstanceStates.MOST_WATCHED
                        && filter.matches(".*((version|kernel|hardware):|\\d\\.).*")
                ? Optional.of(Phrase.of("views.members.hosts"))
                : Optional.empty();
    }

    @Override
    public Entity entity(Row row) {
        return new Entity.Member(row.image().name());
    }

    @Override
    public Optional<String> adding() {
        return Optional.of("member.add");
    }

    @Override
    public CountBadge badge(ClusterImage image) {
        return new CountBadge(
                image.members().size(), Tone.NEUTRAL, MemberStanding.missing(image).size());
    }
}
