package dev.pileus.model.instances.forms;

import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.StockCommand;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.FieldChange;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.SharedConfig;
import dev.pileus.model.text.Secrets;
import java.util.List;
import java.util.stream.Collectors;

/// Words the changes of a form as commands of the stock client.
record FieldCommands(StockCommands commands, Entity subject) {
    /// Returns one command per line. Empty unless all changes are to keys or devices and hold no
    /// secret, since a part of the commands would do something else than the plan.
    String of(List<FieldChange> changes) {
        return changes.stream().allMatch(FieldCommands::isShown)
                ? changes.stream()
                        .map(change ->
                                change.is(SharedConfig.Section.DEVICES)
                                        ? device(change)
                                        : key(change))
                        .map(command ->
                                command.project(
                                                subject instanceof Entity.Project
                                                        ? ""
                                                        : subject.project())
                                        .line())
                        .collect(Collectors.joining("\n"))
                : "";
    }

    private static boolean isShown(FieldChange change) {
        return !change.is(SharedConfig.Section.LISTS)
                && !change.is(SharedConfig.Section.DESCRIPTION)
                && change.after().entrySet().stream()
                        .noneMatch(one ->
                                one.getValue().contains("\n")
                                        || Secrets.isSecret(
                                                change.field().key()
                                                        + (one.getKey().isEmpty()
                                                                ? ""
                                                                : "." + one.getKey()),
                                                one.getValue()));
    }

    private StockCommand key(FieldChange change) {
        var key = change.field().key();
        var value = change.after().get("");
        var command =
                value == null
                        ? command("unset").arguments(key)
                        : command("set").arguments(key + "=" + value);
        return command.flag("--target", change.field().member());
    }

    private StockCommand device(FieldChange change) {
        var name = change.field().name();
        var after = change.after();
        if (after.isEmpty()) {
            return command("device remove").arguments(name);
        }
        boolean adds = change.before().isEmpty();
        var command =
                adds
                        ? command("device add").arguments(name, after.getOrDefault("type", ""))
                        : command("device set").arguments(name);
        change.keys().stream()
                .filter(key -> !adds || !key.equals("type"))
                .forEach(key -> command.arguments(key + "=" + after.getOrDefault(key, "")));
        return command;
    }

    private StockCommand command(String verbs) {
        var noun =
                subject instanceof Entity.Instance
                        ? "config"
                        : ResourceKinds.of(subject).orElseThrow().descriptor().command();
        return commands.command(noun + " " + verbs).arguments(commands.named(subject.name()));
    }
}
