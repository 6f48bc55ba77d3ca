package dev.pileus.model.repair.database;

import dev.pileus.api.Product;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The database members whose daemons are stopped during a recovery. The daemons of our engine
/// follow the recovered one by themselves, so only that one is stopped.
///
/// @param recovered the member whose copy becomes the cluster's
/// @param others those that the console stops and starts
/// @param byHand the names of those whose hosts it cannot reach or identify
record SurvivingMembers(Inspection recovered, List<Inspection> others, List<String> byHand) {

    static SurvivingMembers of(Diagnosis diagnosis) {
        var recovered = diagnosis.latest().orElseThrow();
        var others = new ArrayList<Inspection>();
        var byHand = new ArrayList<String>();
        if (recovered.commands().product() != Product.PILEUS) {
            for (var name : diagnosis.othersWithCopy(true)) {
                diagnosis
                        .inspectionOf(name)
                        .filter(Inspection::isVerified)
                        .ifPresentOrElse(others::add, () -> byHand.add(name));
            }
        }
        return new SurvivingMembers(recovered, List.copyOf(others), List.copyOf(byHand));
    }

    /// Returns the members that the console stops and starts, the recovered one first.
    List<Inspection> reached() {
        return Stream.concat(Stream.of(recovered), others.stream()).toList();
    }

    List<String> names() {
        return Stream.concat(reached().stream().map(Inspection::member), byHand.stream())
                .sorted()
                .toList();
    }

    /// Tells the user to stop the daemons that the console cannot, if there are any.
    Optional<Remark> stopByHand() {
        var commands = recovered.commands();
        return byHandNames()
                .map(names ->
                        new Remark(
                                Tone.CAUTION,
                                Phrase.of("repair.others", names),
                                Phrase.of(
                                        "repair.others.detail",
                                        commands.stop(),
                                        commands.start())));
    }

    /// Tells the user to start those daemons again.
    Optional<Phrase> startByHand() {
        return byHandNames()
                .map(names ->
                        Phrase.of("repair.others.start", names, recovered.commands().start()));
    }

    private Optional<String> byHandNames() {
        return Optional.of(String.join(", ", byHand)).filter(_ -> !byHand.isEmpty());
    }

    /// Starts daemons after a failure, and says which of them run; blocks.
    static List<Phrase> startAgain(List<Inspection> stopped) {
        var byResult =
                stopped.stream()
                        .collect(
                                Collectors.partitioningBy(member ->
                                        RepairSteps.succeeds(member, member.commands().start())));
        var sentences = new ArrayList<Phrase>();
        byResult.getOrDefault(true, List.of())
                .forEach(member -> sentences.add(Phrase.of("repair.restarted", member.member())));
        var failed = byResult.getOrDefault(false, List.of());
        if (!failed.isEmpty()) {
            sentences.add(leftStopped(failed));
        }
        return sentences;
    }

    static Phrase leftStopped(List<Inspection> members) {
        return Phrase.of(
                "repair.leftStopped",
                RepairSteps.names(members),
                members.getFirst().commands().start());
    }
}
