package dev.pileus.model.compare;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.compare.ComparisonRow.Weight;
import dev.pileus.model.compare.Trait.Kind;
import dev.pileus.model.text.NaturalOrder;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The members of a cluster side by side.
///
/// @param members those that were compared, in natural order
/// @param rows those that matter first, and the equal ones last
/// @param gaps what could not be compared
public record Comparison(
        List<String> members, List<ComparisonRow> rows, List<Gap> gaps, HostReadings hosts) {
    /// The most columns of values that stay readable side by side.
    private static final int MOST_COLUMNS = 4;

    /// Something that should have been compared, and was not.
    ///
    /// @param members empty if it concerns all
    public record Gap(List<String> members, Phrase reason) {}

    /// Members that share a column.
    ///
    /// @param mixed whether it collects several small groups, whose values differ
    public record Column(List<String> members, boolean mixed) {
        public Phrase title() {
            return mixed
                    ? Phrase.of("compare.others", members.size())
                    : DifferenceRules.names(members);
        }
    }

    public Comparison {
        members = List.copyOf(members);
        rows = List.copyOf(rows);
        gaps = List.copyOf(gaps);
    }

    /// Compares the members that have traits, without asking a server. Takes time linear in them.
    public static Comparison of(
            ClusterImage image,
            Map<String, MemberTraits> reported,
            HostReadings hosts,
            List<Gap> gaps) {
        var members = new LinkedHashMap<String, MemberTraits>();
        reported.keySet().stream()
                .sorted(NaturalOrder.IGNORING_CASE)
                .forEach(name ->
                        members.put(
                                name,
                                reported.getOrDefault(name, MemberTraits.NONE)
                                        .and(hosts.of(name))));
        var traits =
                members.values().stream()
                        .flatMap(own -> own.values().keySet().stream())
                        .collect(Collectors.toSet());
        var rules = new DifferenceRules(image, members, hosts);
        var rows =
                new TreeSet<>(traits)
                        .stream()
                                .map(trait -> rules.row(trait, values(trait, members)))
                                // A single known value is equal to nothing.
                                .filter(row ->
                                        row.weight() != Weight.EQUAL || row.values().size() > 1)
                                .sorted(Comparator.comparing(ComparisonRow::weight))
                                .toList();
        return new Comparison(List.copyOf(members.keySet()), rows, gaps, hosts);
    }

    private static Map<String, String> values(Trait trait, Map<String, MemberTraits> members) {
        var values = new LinkedHashMap<String, String>();
        members.forEach(
                (name, own) -> own.value(trait).ifPresent(value -> values.put(name, value)));
        return values;
    }

    public List<ComparisonRow> rows(Weight weight) {
        return rows.stream().filter(row -> row.weight() == weight).toList();
    }

    /// Returns the differences, and the pending updates and reboots.
    public List<ComparisonRow> notable() {
        return rows.stream().filter(row -> row.weight() != Weight.EQUAL).toList();
    }

    /// Groups the members that have the same value in every notable row. The largest group comes
    /// first, and then those with a difference that matters.
    public List<List<String>> groups() {
        var notable = notable();
        var byValues = new LinkedHashMap<List<Optional<String>>, List<String>>();
        for (var member : members) {
            var values =
                    notable.stream()
                            .map(row -> Optional.ofNullable(row.values().get(member)))
                            .toList();
            byValues.computeIfAbsent(values, _ -> new ArrayList<>()).add(member);
        }
        var groups = new ArrayList<>(byValues.values());
        groups.sort(Comparator.comparingInt(group -> -group.size()));
        Set<String> atFault =
                rows(Weight.MATTERS).stream()
                        .flatMap(row -> row.deviating().stream())
                        .collect(Collectors.toSet());
        groups.subList(Math.min(1, groups.size()), groups.size())
                .sort(Comparator.comparing(group -> !atFault.contains(group.getFirst())));
        return groups;
    }

    /// Returns a column for each group; if there are too many, the last collects the rest.
    public List<Column> columns() {
        var groups = groups();
        int own = groups.size() <= MOST_COLUMNS ? groups.size() : MOST_COLUMNS - 1;
        var columns = new ArrayList<Column>();
        groups.subList(0, own).forEach(group -> columns.add(new Column(group, false)));
        if (own < groups.size()) {
            columns.add(
                    new Column(
                            groups.stream().skip(own).flatMap(Collection::stream).toList(), true));
        }
        return columns;
    }

    /// Returns the members with pending work of a kind, [Kind#REBOOT] or [Kind#UPDATES].
    public List<String> pending(Kind kind) {
        return rows.stream()
                .filter(row -> row.trait().kind() == kind)
                .flatMap(row -> row.deviating().stream())
                .toList();
    }

    /// Returns whether a pending update would replace a daemon, which all members must get
    /// together.
    public boolean updatesDaemon() {
        return hosts.byMember().values().stream().anyMatch(HostTraits::updatesDaemon);
    }

    /// Says what no row shows about updates: that none is pending, with the age of the evidence,
    /// and on which hosts they are unknown.
    public List<Phrase> updateNotes() {
        var notes = new ArrayList<Phrase>();
        var read = members.stream().filter(hosts.byMember()::containsKey).toList();
        var listed =
                read.stream()
                        .filter(member ->
                                hosts.of(member).value(new Trait(Kind.UPDATES)).isPresent())
                        .toList();
        if (!listed.isEmpty() && pending(Kind.UPDATES).isEmpty()) {
            notes.add(
                    Phrase.of(
                            "compare.upToDate",
                            listed.size(),
                            DifferenceRules.listAge(hosts, listed)));
        }
        var unlisted = new ArrayList<>(read);
        unlisted.removeAll(Set.copyOf(listed));
        if (!unlisted.isEmpty()) {
            notes.add(Phrase.of("compare.noLists", DifferenceRules.names(unlisted)));
        }
        return notes;
    }

    /// Returns the result in one line.
    public Remark summary() {
        int matter = rows(Weight.MATTERS).size();
        var sentences = new ArrayList<Phrase>();
        if (members.size() < 2) {
            sentences.add(Phrase.of("compare.summary.alone"));
        } else if (notable().stream().anyMatch(ComparisonRow::differs)) {
            sentences.add(Phrase.of("compare.summary.matter", matter));
        } else {
            sentences.add(
                    Phrase.of(
                            isComplete() ? "compare.summary.equal" : "compare.summary.equalSoFar",
                            members.size()));
        }
        for (var kind : List.of(Kind.REBOOT, Kind.UPDATES)) {
            if (!pending(kind).isEmpty()) {
                sentences.add(Phrase.of("compare.summary." + kind.name(), pending(kind).size()));
            }
        }
        boolean settled = gaps.isEmpty() && sentences.size() == 1;
        var tone = matter > 0 ? Tone.CAUTION : settled ? Tone.OK : Tone.NEUTRAL;
        return new Remark(tone, new Phrase.Joined(" ", sentences));
    }

    private boolean isComplete() {
        return gaps.isEmpty()
                && rows.stream().allMatch(row -> row.values().size() == members.size());
    }
}
