package dev.pileus.model.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Arranges the remarks of a plan for display: the worst first, and each cause once. Plans and
/// their files keep the remarks as they were computed.
public final class ShownRemarks {
    /// The most remarks that are joined for a common detail; more would read worse than a list.
    private static final int MOST_JOINED = 10;

    private ShownRemarks() {}

    /// Returns the dangers, the cautions and the other remarks, each in their given order.
    public static List<Remark> of(List<Remark> remarks, Messages messages) {
        var causes = new LinkedHashMap<Object, List<Remark>>();
        var seen = new HashSet<String>();
        var homeless =
                remarks.stream()
                        .filter(one ->
                                argument(one.detail(), "plan.caution.nowhere.stops").isPresent())
                        .flatMap(one -> argument(one.headline(), "plan.caution.nowhere").stream())
                        .collect(Collectors.toSet());
        remarks.stream()
                .sorted(
                        Comparator.comparingInt(one ->
                                one.tone() == Tone.DANGER ? 0 : one.tone() == Tone.CAUTION ? 1 : 2))
                // The remark that they have nowhere to go also says that these instances stop.
                .filter(one ->
                        argument(one.headline(), "plan.caution.stops")
                                .filter(homeless::contains)
                                .isEmpty())
                .filter(one -> seen.add(messages.text(one.sentences())))
                .forEach(one ->
                        causes.computeIfAbsent(cause(one, messages), _ -> new ArrayList<>())
                                .add(one));
        return causes.entrySet().stream()
                .flatMap(cause ->
                        cause.getKey() instanceof NoTarget
                                ? Stream.of(explained(cause.getValue()))
                                : joined(cause.getValue()))
                .toList();
    }

    /// The cause of all remarks which say that a member's instances have nowhere to go.
    private record NoTarget(String member) {}

    private static Object cause(Remark remark, Messages messages) {
        var detail = messages.text(remark.detail());
        return argument(remark.headline(), "rollingrun.gate.stuck")
                .or(() -> argument(remark.headline(), "plan.caution.lastOnline"))
                .or(() -> argument(remark.detail(), "plan.caution.nowhere."))
                .or(() ->
                        argument(remark.headline(), "rollingrun.caution.memory")
                                .filter(_ -> repeatsNoTarget(remark)))
                .<Object>map(member ->
                        new NoTarget(
                                member instanceof Phrase name
                                        ? messages.text(name)
                                        : member.toString()))
                .orElse(detail.isEmpty() ? remark : List.of(remark.tone(), detail));
    }

    private static boolean repeatsNoTarget(Remark remark) {
        return argument(remark.detail(), "health.room.noTarget.detail").isPresent();
    }

    /// Returns the first argument of a message whose key begins with `prefix`.
    private static Optional<Object> argument(Phrase phrase, String prefix) {
        return phrase instanceof Phrase.Keyed(var key, var arguments) && key.startsWith(prefix)
                ? arguments.stream().findFirst()
                : Optional.empty();
    }

    /// Returns the worst remark of a cause, with what the others add as its detail.
    private static Remark explained(List<Remark> alike) {
        var worst = alike.getFirst();
        var rest =
                alike.stream().skip(1).filter(one -> !repeatsNoTarget(one)).map(Remark::sentences);
        var details =
                Stream.concat(
                                Stream.of(worst.detail())
                                        .filter(one -> !one.equals(Phrase.verbatim(""))),
                                rest)
                        .toList();
        return alike.size() == 1
                ? worst
                : new Remark(worst.tone(), worst.headline(), new Phrase.Joined(" ", details));
    }

    private static Stream<Remark> joined(List<Remark> alike) {
        var first = alike.getFirst();
        return alike.size() == 1 || alike.size() > MOST_JOINED
                ? alike.stream()
                : Stream.of(
                        new Remark(
                                first.tone(),
                                new Phrase.Joined(
                                        " ", alike.stream().map(Remark::headline).toList()),
                                first.detail()));
    }
}
