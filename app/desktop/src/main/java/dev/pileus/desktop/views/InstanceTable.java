package dev.pileus.desktop.views;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.api.Server;
import dev.pileus.desktop.cluster.InstanceAddresses;
import dev.pileus.desktop.cluster.InstanceStates;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.content.Column;
import dev.pileus.desktop.content.PlainPage;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.shell.CountBadge;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.shell.View;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.figures.Figure;
import dev.pileus.model.cluster.figures.UsageLog;
import dev.pileus.model.cluster.figures.UsageSample;
import dev.pileus.model.cluster.state.Tags;
import dev.pileus.model.forecast.start.Mobility;
import dev.pileus.model.forecast.status.InstanceReach;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.health.PlacedFindings;
import dev.pileus.model.health.PlacedFindings.Placed;
import dev.pileus.model.instances.schedules.SnapshotSettings;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/// Defines the table of the instances of all projects, with the columns of `incus list` and their
/// resource usage.
final class InstanceTable implements TableDefinition<InstanceTable.Row> {
    /// A table row: an instance with its addresses, migratability and resource usage.
    ///
    /// @param unknown whether its status is shown as unknown
    /// @param finding the worst error or warning about it, in brief
    /// @param mobility whether it can be migrated, or why not
    /// @param usage empty unless the instance is running and its state is polled; visible rows are
    ///   polled first
    record Row(
            Instance instance,
            List<String> ipv4,
            List<String> ipv6,
            List<String> tags,
            boolean unknown,
            Tone tone,
            Optional<Phrase> finding,
            Phrase mobility,
            Optional<UsageSample> usage) {
        Phrase status() {
            var state = States.name(instance, unknown);
            return finding.map(brief -> PlainPage.joined(state, brief)).orElse(state);
        }

        /// Returns the sum of the given usage metrics; empty if one of them is unknown.
        OptionalDouble figure(Figure... parts) {
            return usage.filter(sample ->
                            Stream.of(parts).allMatch(part -> sample.of(part).isPresent()))
                    .map(sample ->
                            OptionalDouble.of(
                                    Stream.of(parts)
                                            .mapToDouble(part -> sample.of(part).orElseThrow())
                                            .sum()))
                    .orElse(OptionalDouble.empty());
        }

        Phrase tagText() {
            return new Phrase.Joined(
                    ", ",
                    tags.stream()
                            .map(tag ->
                                    Tags.isOwn(instance, tag)
                                            ? Phrase.verbatim(tag)
                                            : Phrase.of("tags.inherited", tag))
                            .toList());
        }

        /// Creates a row with the instance's addresses and usage, and drops the rest of its runtime
        /// state.
        static Row of(Instance instance, ClusterImage image, Phrase mobility, UsageLog usage) {
            var key = InstanceKey.of(instance);
            var findings = PlacedFindings.in(image);
            boolean unknown = InstanceReach.isUnknown(instance, image);
            return new Row(
                    instance.state() == null ? instance : instance.withState(null),
                    InstanceAddresses.ipv4(instance),
                    InstanceAddresses.ipv6(instance),
                    Tags.of(instance),
                    unknown,
                    findings.tone(instance, unknown),
                    findings.outageOf(key).or(() -> findings.riskOf(key)).map(Placed::brief),
                    mobility,
                    instance.state() == null ? Optional.empty() : usage.current(key));
        }

        /// Returns whether the row holds this very `Instance` object (by reference). Always false
        /// for an instance with polled runtime state, since the row holds a copy without that
        /// state.
        @SuppressWarnings("ReferenceEquality")
        boolean shows(Instance other) {
            return instance == other;
        }
    }

    /// The cluster data that a row depends on besides its instance; rows are reused only while it
    /// is unchanged.
    ///
    /// @param failing the members whose last probe has failed
    private record Basis(
            Server server,
            ClusterDefinitions definitions,
            Set<String> failing,
            List<ClusterMember> members,
            PlacedFindings findings) {
        static Basis of(ClusterImage image) {
            return new Basis(
                    image.server(),
                    image.definitions(),
                    States.silent(image),
                    image.members().stream().map(MemberImage::member).toList(),
                    PlacedFindings.in(image));
        }
    }

    private final Supplier<UsageLog> usage;
    private @Nullable Basis basis;
    private List<Row> rows = List.of();

    InstanceTable(Supplier<UsageLog> usage) {
        this.usage = usage;
    }

    @Override
    public View.Place place() {
        return View.Place.INSTANCES;
    }

    @Override
    public Ikon icon() {
        return MaterialDesignC.CUBE_OUTLINE;
    }

    @Override
    public UnreadPart.Part part() {
        return UnreadPart.Part.INSTANCES;
    }

    @Override
    public List<Column<Row>> columns() {
        return List.of(
                Column.<Row>of("name", row -> row.instance().name()).dotted(Row::tone),
                Column.word(
                        "status",
                        Row::status,
                        row -> row.unknown() ? "Unknown" : row.instance().status()),
                Column.of("location", row -> row.instance().location()),
                Column.of("ipv4", row -> String.join(", ", row.ipv4())),
                Column.<Row>of("ipv6", row -> String.join(", ", row.ipv6())).spare(),
                Column.measured("cpu", Figure.CPU.unit(), row -> row.figure(Figure.CPU)),
                Column.measured("memory", Figure.MEMORY.unit(), row -> row.figure(Figure.MEMORY)),
                Column.measured("disk", Figure.DISK.unit(), row -> row.figure(Figure.DISK)),
                Column.measured(
                        "network",
                        Figure.SENT.unit(),
                        row -> row.figure(Figure.RECEIVED, Figure.SENT)),
                Column.<Row>word(
                                "type",
                                row -> States.type(row.instance()),
                                row -> row.instance().type())
                        .spare(),
                Column.of("project", row -> row.instance().project()),
                Column.<Row>word(
                                "schedule",
                                row ->
                                        SnapshotSettings.brief(
                                                row.instance().setting(SnapshotSettings.SCHEDULE)),
                                row -> row.instance().setting(SnapshotSettings.SCHEDULE))
                        .spare(),
                Column.word(
                        "tags",
                        row -> row.tags().isEmpty() ? Phrase.verbatim("") : row.tagText(),
                        row -> String.join("\n", row.tags())),
                Column.word("moves", Row::mobility, _ -> ""));
    }

    @Override
    public List<String> dispensable() {
        return List.of("network", "disk", "cpu", "memory", "ipv4", "moves", "tags");
    }

    @Override
    public Set<String> hiddenWhileBlank() {
        return Set.of("tags");
    }

    @Override
    public Optional<Content> footer(Shell shell, ShownCluster cluster) {
        return Optional.of(new UnreportedUsage(cluster.states().image()));
    }

    @Override
    public String filter() {
        return "status:running location:node1 tag:db -web";
    }

    @Override
    public Optional<Phrase> filterCaution(String filter, int rows) {
        return rows > InstanceStates.MOST_WATCHED && filter.matches(".*(ip(v[46]?)?:|\\d\\.).*")
                ? Optional.of(Phrase.of("views.instances.addresses"))
                : Optional.empty();
    }

    /// Returns one row per instance. Reuses the rows of unchanged instances: otherwise each poll of
    /// 100 instance states would recompute the migratability of all 20,000 instances.
    @Override
    public List<Row> rows(ClusterImage image) {
        var now = Basis.of(image);
        var reusable = now.equals(basis) ? rows : List.<Row>of();
        var mobility = new Mobility(image);
        var fresh = new ArrayList<Row>(image.instances().size());
        for (var instance : image.instances()) {
            int index = fresh.size();
            if (index < reusable.size() && reusable.get(index).shows(instance)) {
                fresh.add(reusable.get(index));
            } else {
                fresh.add(Row.of(instance, image, mobility.of(instance), usage.get()));
            }
        }
        basis = now;
        rows = Collections.unmodifiableList(fresh);
        return rows;
    }

    @Override
    public Entity entity(Row row) {
        return new Entity.Instance(row.instance().project(), row.instance().name());
    }

    @Override
    public Optional<String> adding() {
        return Optional.of("instance.create");
    }

    @Override
    public Optional<String> secondary() {
        return Optional.of("instance.import");
    }

    @Override
    public CountBadge badge(ClusterImage image) {
        return CountBadge.of(image.instances().size());
    }

    @Override
    public CountBadge badge(ClusterImage image, String project) {
        var own = image.instances().stream().filter(one -> one.project().equals(project));
        return CountBadge.of(own.count());
    }
}
