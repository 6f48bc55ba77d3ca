package dev.pileus.model.repair.database;

import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.repair.RaftMembers;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Recommends the member whose copy of the database survives a loss of quorum.
///
/// @param member the inspected member with the newest entry; empty if none of them has a copy
/// @param uninspected the answering members with a copy that were not inspected
/// @param newerButSilent the inspected members that do not answer, and have a newer entry
/// @param damaged the inspected members with a damaged log, which are recommended only if all are
/// @param basis how far the entries could be compared
public record SurvivorAdvice(
        Optional<String> member,
        List<String> uninspected,
        List<String> newerButSilent,
        List<String> damaged,
        Basis basis) {
    /// Orders members by how recent their copy of the database is, the best last. Among equal
    /// copies a voter is better, since a write does not wait for stand-bys.
    static final Comparator<Inspection> BEST_LAST =
            Comparator.comparing((Inspection copy) -> !copy.hasDamagedLog())
                    .thenComparing(Inspection::raft, RaftMembers.BY_NEWEST)
                    .thenComparing(Inspection::isVoter);

    public SurvivorAdvice {
        uninspected = List.copyOf(uninspected);
        newerButSilent = List.copyOf(newerButSilent);
        damaged = List.copyOf(damaged);
    }

    /// How the recommended survivor was chosen.
    public enum Basis {
        /// The recommended member was the only candidate, so no database copies were compared.
        ONLY_COPY,
        NEWEST_ENTRY,
        /// A member has reported no Raft log position, so the database role decides: a voter is
        /// preferred.
        ROLE
    }

    /// Recommends a survivor among the inspected members that answer or, if none does, among all
    /// inspected members.
    public static SurvivorAdvice of(Diagnosis diagnosis) {
        var probes = diagnosis.probes();
        var copies = diagnosis.inspections().stream().filter(Inspection::hasCopy).toList();
        var answering = copies.stream().filter(one -> probes.answers(one.member())).toList();
        var usable = answering.isEmpty() ? copies : answering;
        var sound = usable.stream().filter(copy -> !copy.hasDamagedLog()).toList();
        var candidates = sound.isEmpty() ? usable : sound;
        boolean comparable = candidates.stream().allMatch(one -> one.raft().hasNewest());
        // Among members with equally recent database copies, prefers the one that was inspected
        // last, which saves the user a step.
        var best =
                candidates.reversed().stream()
                        .max(comparable ? BEST_LAST : Comparator.comparing(Inspection::isVoter));
        var uninspected =
                diagnosis.configurations().stream()
                        .flatMap(List::stream)
                        .filter(DatabaseMember::hasCopy)
                        .map(DatabaseMember::name)
                        .filter(name ->
                                probes.answers(name) && diagnosis.inspectionOf(name).isEmpty())
                        .distinct()
                        .toList();
        var newer =
                copies.stream()
                        .filter(one -> !usable.contains(one) && !one.hasDamagedLog() && comparable)
                        .filter(one -> best.filter(chosen -> isNewer(one, chosen)).isPresent())
                        .map(Inspection::member)
                        .toList();
        var basis =
                candidates.size() == 1
                        ? Basis.ONLY_COPY
                        : comparable ? Basis.NEWEST_ENTRY : Basis.ROLE;
        var damaged =
                copies.stream().filter(Inspection::hasDamagedLog).map(Inspection::member).toList();
        return new SurvivorAdvice(best.map(Inspection::member), uninspected, newer, damaged, basis);
    }

    private static boolean isNewer(Inspection one, Inspection other) {
        return RaftMembers.BY_NEWEST.compare(one.raft(), other.raft()) > 0;
    }

    /// Returns whether another member's copy of the database may be newer than the given
    /// survivor's.
    boolean hasDoubtsAbout(String survivor) {
        return !member.equals(Optional.of(survivor))
                || !uninspected.isEmpty()
                || !newerButSilent.isEmpty()
                || damaged.contains(survivor)
                || basis == Basis.ROLE;
    }

    /// Formats the recommendation as a remark, which warns if another member's database may be
    /// newer than that of `inspected`, the member that the user inspected last.
    public Remark remark(String inspected) {
        var details = new ArrayList<Phrase>();
        member.ifPresent(best -> {
            details.add(
                    Phrase.of(
                            switch (basis) {
                                case ONLY_COPY -> "repair.advice.only";
                                case NEWEST_ENTRY -> "repair.advice.newest";
                                case ROLE -> "repair.advice.role";
                            }));
            if (!best.equals(inspected)) {
                details.add(Phrase.of("repair.advice.other", best));
            }
        });
        if (!damaged.isEmpty()) {
            details.add(Phrase.of("repair.advice.damaged", String.join(", ", damaged)));
        }
        if (!uninspected.isEmpty()) {
            details.add(Phrase.of("repair.advice.uninspected", String.join(", ", uninspected)));
        }
        if (!newerButSilent.isEmpty()) {
            details.add(Phrase.of("repair.advice.silent", String.join(", ", newerButSilent)));
        }
        return new Remark(
                hasDoubtsAbout(inspected) ? Tone.CAUTION : Tone.NEUTRAL,
                member.map(best -> Phrase.of("repair.advice", best))
                        .orElse(Phrase.of("repair.advice.noCopy", inspected)),
                new Phrase.Joined(" ", details));
    }
}
