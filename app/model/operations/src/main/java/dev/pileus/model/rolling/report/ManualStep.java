package dev.pileus.model.rolling.report;

import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.text.NaturalOrder;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/// A command that the administrator has to run by hand, and the members on whose hosts it must run.
public record ManualStep(List<String> members, String command) {
    public ManualStep {
        members = List.copyOf(members);
    }

    /// Returns the commands that a paused run asks for, with identical commands merged, ordered by
    /// member name.
    public static List<ManualStep> of(Hold hold) {
        var groups = new LinkedHashMap<String, List<String>>();
        hold.commands().keySet().stream()
                .sorted(NaturalOrder.IGNORING_CASE)
                .forEach(member ->
                        groups.computeIfAbsent(
                                        hold.commands().getOrDefault(member, ""),
                                        _ -> new ArrayList<>())
                                .add(member));
        return groups.entrySet().stream()
                .map(group -> new ManualStep(group.getValue(), group.getKey()))
                .toList();
    }

    /// Lists commands, each below a comment that names its members.
    public static String script(List<ManualStep> steps) {
        return steps.stream()
                .map(step ->
                        "# %s\n%s\n"
                                .formatted(
                                        String.join(", ", step.members).replaceAll("\\R", " "),
                                        step.command))
                .collect(Collectors.joining());
    }

    public Phrase title() {
        return Phrase.of("rolling.manual.on", RunWords.names(members));
    }
}
