package dev.pileus.tooling;

import static dev.pileus.command.CommandTree.oneLine;

import dev.pileus.command.CommandTree;
import picocli.CommandLine.Model.CommandSpec;

/// Writes the man page of a command and all its subcommands, in roff.
final class ManPage {
    private static final String ENDING =
            """
            .SH ENVIRONMENT
            .TP
            .B PILEUS_DIR
            The directory of the member that the engine's commands act on.
            For pileus\\-engine it defaults to /var/lib/pileus/engine.
            .SH "EXIT STATUS"
            0 on success. Otherwise 1 or 2, with the reason on standard error,
            unless a command above names its own.
            .SH "SEE ALSO"
            The manual, in Markdown:
            .br
            """;

    private ManPage() {}

    static String of(CommandSpec root) {
        var name = escape(root.name());
        var page = new StringBuilder();
        page.append(".TH %s 1 \"\" Pileus \"Pileus manual\"\n.nh\n.ad l\n".formatted(name));
        page.append(
                ".SH NAME\n%s \\- %s\n".formatted(name, text(root.usageMessage().description())));
        page.append(".SH SYNOPSIS\n.B %s\n[COMMAND] [OPTION...]\n.SH OPTIONS\n".formatted(name));
        appendArguments(page, root);
        page.append(".SH COMMANDS\n");
        for (var command : CommandTree.withDescendants(root).stream().skip(1).toList()) {
            page.append(".SS ").append(escape(command.qualifiedName()));
            command.positionalParameters()
                    .forEach(parameter -> page.append(' ').append(escape(parameter.paramLabel())));
            page.append("\n\\&").append(text(command.usageMessage().description())).append('\n');
            appendArguments(page, command);
        }
        return page + ENDING + "/usr/share/doc/%s/manual/README.md\n".formatted(name);
    }

    /// Appends the positional parameters and options of a command. `--help` and `--version`, which
    /// all commands have, are listed for the top command only.
    private static void appendArguments(StringBuilder page, CommandSpec command) {
        for (var parameter : command.positionalParameters()) {
            page.append(item("\\fI" + escape(parameter.paramLabel()), parameter.description()));
        }
        for (var option : CommandTree.options(command)) {
            if (command.parent() == null || !(option.usageHelp() || option.versionHelp())) {
                var names = "\\fB" + escape(String.join(", ", option.names()));
                var value = option.arity().max() == 0 ? "" : " \\fI" + escape(option.paramLabel());
                page.append(item(names + value, option.description()));
            }
        }
    }

    /// Formats a term and its description as a roff list item. `\&` keeps a description that starts
    /// with a dot or a quote from being read as a roff request.
    private static String item(String term, String[] description) {
        return ".TP\n%s\\fR\n\\&%s\n".formatted(term, text(description));
    }

    private static String text(String[] description) {
        return escape(oneLine(description));
    }

    private static String escape(String text) {
        return text.replace("\\", "\\e")
                .replace("-", "\\-")
                .replace("\"", "\\(dq")
                .replace("~", "\\(ti");
    }
}
