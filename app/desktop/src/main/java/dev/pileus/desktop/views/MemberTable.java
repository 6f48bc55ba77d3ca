package dev.pileus.desktop.views;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.StatusCode;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.cluster.InstanceStates;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.figures.MemberHost;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.maintenance.MemberVerdict.Answer;
import dev.pileus.model.forecast.status.MemberStanding;
import dev.pileus.model.forecast.status.RebootWords;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.health.PlacedFindings;
import dev.pileus.model.health.PlacedFindings.Placed;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/// Defines the table of cluster members. The status column comes early, where no long text can push
/// it out of view.
final class MemberTable implements TableDefinition<MemberTable.Row> {
    private final ShownCluster cluster;
    private final Tasks tasks;
    private Optional<RebootAnswers> reboots = Optional.empty();

    /// A table row: a cluster member and the details of its host.
    ///
    /// @param host version, kernel and hardware; empty unless the member answers and they have been
    ///   read, which is done for visible rows first
    /// @param instances empty while they are not listed
    /// @param reboot empty until it is computed, which is done only for visible rows
    record Row(
            MemberImage image,
            MemberStanding standing,
            Optional<Placed> finding,
            Optional<MemberHost> host,
            Optional<Instances> instances,
            Optional<RebootAnswers.Cell> reboot) {
        ClusterMember member() {
            return image.member();
        }
    }

    /// The number of a member's instances, and of those that are known to be stopped.
    record Instances(int all, int stopped) {
        static Instances of(List<Instance> instances) {
            return new Instances(
                    instances.size(),
                    (int)
                            instances.stream()
                                    .filter(instance -> instance.statusCode() == StatusCode.STOPPED)
                                    .count());
        }
    }

    MemberTable(ShownCluster cluster, Tasks tasks) {
        this.cluster = cluster;
        this.tasks = tasks;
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
                        .dotted(row ->
                                row.finding().map(Placed::tone).orElse(row.standing().tone())),
                Column.word("status", row -> row.standing().name(), row -> row.member().status()),
                MemberColumns.roles(),
                MemberColumns.load(),
                MemberColumns.memory(),
                MemberColumns.instances(),
                MemberColumns.uptime(),
                reboot(),
                Column.<Row>of("architecture", row -> row.member().architecture()).spare(),
                Column.of("domain", row -> row.member().failureDomain()),
                Column.of("groups", row -> String.join(", ", row.member().groups())),
                Column.<Row>of("description", row -> row.member().description()).spare(),
                Column.of("version", row -> row.host().map(MemberHost::version).orElse("")),
                Column.of("kernel", row -> row.host().map(MemberHost::kernel).orElse("")),
                Column.<Row>word(
                                "hardware",
                                row -> row.host().map(MemberHost::size).orElse(Phrase.verbatim("")),
                                _ -> "")
                        .spare(),
                MemberColumns.storage(),
                Column.<Row>of("url", row -> row.member().url()).spare(),
                Column.word("message", MemberTable::message, row -> row.member().message()));
    }

    /// Returns a member's finding, or else the server's message, unless that only says that it is
    /// online.
    private static Phrase message(Row row) {
        if (row.finding().isPresent()) {
            return row.finding().get().brief();
        }
        return row.image().answers() && row.image().condition() == MemberStatus.ONLINE
                ? Phrase.verbatim("")
                : States.message(row.image());
    }

    @Override
    public Set<String> hiddenWhileBlank() {
        return Set.of("message", "load", "uptime");
    }

    /// Does not sort a table that has answers only in sight, since that would change what is.
    private Column<Row> reboot() {
        return new Column<Row>(
                        "reboot",
                        row ->
                                row.reboot()
                                        .map(RebootAnswers.Cell::text)
                                        .orElse(Phrase.verbatim("")),
                        _ -> "",
                        Comparator.comparing(
                                row -> isLarge() ? Answer.UNKNOWN : answer(row),
                                MemberVerdict.SEVERITY),
                        Column.Manner.plain())
                .dotted(row ->
                        row.reboot().isPresent() ? RebootWords.tone(answer(row)) : Tone.NEUTRAL);
    }

    private static Answer answer(Row row) {
        return row.reboot().map(RebootAnswers.Cell::answer).orElse(Answer.UNKNOWN);
    }

    private boolean isLarge() {
        return cluster.image().get().members().size() > RebootAnswers.MOST;
    }

    @Override
    public Runnable computeInSight(
            Supplier<Stream<Subject>> inSight, Runnable changed, Lifetime shown) {
        var answers =
                new RebootAnswers(
                        tasks,
                        cluster.image()::get,
                        () -> inSight.get().limit(RebootAnswers.MOST).map(Subject::name).toList(),
                        changed,
                        shown);
        reboots = Optional.of(answers);
        return answers::update;
    }

    @Override
    public List<String> dispensable() {
        return List.of(
                "kernel",
                "groups",
                "storage",
                "version",
                "message",
                "domain",
                "uptime",
                "load",
                "memory",
                "instances",
                "roles");
    }

    @Override
    public String filter() {
        return "status:online domain:rack-a";
    }

    @Override
    public List<Row> rows(ClusterImage image) {
        var work = OwnWork.of(image);
        var known = cluster.hosts().known().getValue();
        var instances = image.instancesByMember();
        boolean listed = !image.pending().contains(UnreadPart.Part.INSTANCES);
        return image.members().stream()
                .map(member ->
                        new Row(
                                member,
                                MemberStanding.of(member, work),
                                PlacedFindings.in(image)
                                        .worst(member.name(), MemberStanding.of(member, work)),
                                Optional.ofNullable(known.get(member.name())),
                                Optional.of(
                                                Instances.of(
                                                        instances.getOrDefault(
                                                                member.name(), List.of())))
                                        .filter(_ -> listed),
                                reboots.flatMap(answers -> answers.of(member.name()))))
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
