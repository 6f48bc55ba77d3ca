package dev.pileus.command;

import static dev.pileus.command.CommandTree.children;
import static dev.pileus.command.CommandTree.oneLine;
import static dev.pileus.command.CommandTree.options;
import static dev.pileus.command.CommandTree.withDescendants;
import static java.util.stream.Collectors.joining;

import dev.pileus.base.ShellWords;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Writes the scripts that complete a command's subcommands, options and values.
///
/// Does not use picocli's `AutoComplete`. Its script takes any word for a subcommand, so that
/// `check --connect backup` offers the options of `backup`. In zsh it shows no descriptions, and
/// cannot be loaded from `fpath`.
public final class ShellCompletion {
    private ShellCompletion() {}

    public static String bash(CommandSpec root) {
        var cases = new StringBuilder();
        for (var command : withDescendants(root)) {
            var words = new ArrayList<String>();
            children(command).forEach(child -> words.add(child.name()));
            command.positionalParameters().forEach(parameter -> words.addAll(choices(parameter)));
            for (var option : options(command)) {
                for (var name : option.names()) {
                    words.add(name);
                    if (option.arity().max() > 0) {
                        cases.append(
                                bashCase(
                                        ShellWords.quoted(command.qualifiedName() + ":" + name),
                                        bashValue(option)));
                    }
                }
            }
            var offer = "words=" + ShellWords.quoted(String.join(" ", words));
            cases.append(
                    bashCase(
                            ShellWords.quoted(command.qualifiedName() + ":") + "*",
                            command.positionalParameters().stream()
                                            .anyMatch(ShellCompletion::isPath)
                                    ? "if [[ $typed == -* ]]; then "
                                            + offer
                                            + "; else compopt -o default; fi"
                                    : offer));
        }
        return """
        _%1$s() {
            local typed=${COMP_WORDS[COMP_CWORD]} command=%1$s word words=
            for word in "${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
                case "$command $word" in
                    %2$s) command+=" $word" ;;
                esac
            done
            case "$command:${COMP_WORDS[COMP_CWORD-1]}" in
        %3$s    esac
            mapfile -t COMPREPLY < <(compgen -W "$words" -- "$typed")
        }
        complete -F _%1$s %1$s
        """
                .formatted(root.name(), subcommands(root), cases);
    }

    private static String bashCase(String pattern, String action) {
        return "        " + pattern + ") " + action + " ;;\n";
    }

    private static String bashValue(OptionSpec option) {
        return isPath(option)
                ? "compopt -o default"
                : "words=" + ShellWords.quoted(String.join(" ", choices(option)));
    }

    public static String zsh(CommandSpec root) {
        var cases = new StringBuilder();
        for (var command : withDescendants(root)) {
            var specifications = new ArrayList<String>();
            for (var option : options(command)) {
                var description =
                        oneLine(option.description()).replaceAll("[\\[\\]\\\\]", "\\\\$0");
                var value = option.arity().max() == 0 ? "" : zshValue(option);
                for (var name : option.names()) {
                    specifications.add(name + "[" + description + "]" + value);
                }
            }
            command.positionalParameters()
                    .forEach(parameter ->
                            specifications.add(
                                    (parameter.isMultiValue() ? "*" : "") + zshValue(parameter)));
            if (!children(command).isEmpty()) {
                specifications.add(
                        children(command).stream()
                                .map(CommandSpec::name)
                                .collect(joining(" ", ":command:(", ")")));
            }
            cases.append("        ")
                    .append(ShellWords.quoted(command.qualifiedName()))
                    .append(") _arguments");
            specifications.forEach(
                    one -> cases.append(" \\\n            ").append(ShellWords.quoted(one)));
            cases.append(" ;;\n");
        }
        return """
        #compdef %1$s
        _%1$s() {
            local subcommand=%1$s
            while (( CURRENT > 2 )); do
                case "$subcommand $words[2]" in
                    %2$s) subcommand+=" $words[2]" ;;
                    *) break ;;
                esac
                shift words
                (( CURRENT-- ))
            done
            case $subcommand in
        %3$s    esac
        }
        # loaded from fpath, or sourced
        if [[ $funcstack[1] == _%1$s ]]; then _%1$s "$@"; else compdef _%1$s %1$s; fi
        """
                .formatted(root.name(), subcommands(root), cases);
    }

    private static String zshValue(ArgSpec argument) {
        var choices = choices(argument);
        var values = choices.isEmpty() ? " " : "(" + String.join(" ", choices) + ")";
        return ":"
                + argument.paramLabel().replace(":", "\\:")
                + ":"
                + (isPath(argument) ? "_files" : values);
    }

    /// Returns a `case` pattern that matches the full name of every subcommand.
    private static String subcommands(CommandSpec root) {
        return withDescendants(root).stream()
                .skip(1)
                .map(command -> ShellWords.quoted(command.qualifiedName()))
                .collect(joining(" | "));
    }

    /// Returns the allowed values of an argument, taken from a label such as `global|local` or from
    /// its completion candidates.
    private static List<String> choices(ArgSpec argument) {
        var choices = new ArrayList<String>();
        if (argument.paramLabel().contains("|")) {
            choices.addAll(List.of(argument.paramLabel().split("\\|", -1)));
        } else if (argument.completionCandidates() != null) {
            argument.completionCandidates().forEach(choices::add);
        }
        return choices;
    }

    private static boolean isPath(ArgSpec argument) {
        return argument.type() == Path.class
                || argument.paramLabel().equals(BackupLocationOptions.LABEL);
    }
}
