package dev.pileus.command;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.compare.Comparison;
import dev.pileus.model.compare.ComparisonRow;
import dev.pileus.model.compare.ComparisonRow.Weight;
import dev.pileus.model.compare.HostReadings;
import dev.pileus.model.compare.MemberAnswers;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.Hosts;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.SubstitutingWriter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pileus compare`: prints what differs between the members. It has the exit statuses of `pileus
/// check`, where a difference that matters is a warning.
@Command(
        name = "compare",
        description = {
            "Prints what differs between the members, and what follows from it. It changes nothing.",
            "It reads the hosts with the saved host access, or with --ssh.",
            "Exits with 1 if a difference matters, else with 3 if something could not be compared, else with 0."
        },
        exitCodeOnInvalidInput = CheckResult.UNKNOWN,
        exitCodeOnExecutionException = CheckResult.UNKNOWN)
final class CompareCommand extends ConsoleCommand {
    private static final int WARNING = 1;

    enum Format {
        TEXT,
        JSON
    }

    @Mixin private final ConnectOptions connect = new ConnectOptions();

    @Mixin private final AccessOptions access = new AccessOptions();

    @Option(
            names = "--format",
            paramLabel = "text|json",
            description = "the format of the output (text)")
    Format format = Format.TEXT;

    @Option(names = "--equal", description = "also print the rows that are equal")
    boolean equal;

    @Override
    protected int run(Invocation invocation) throws InterruptedException {
        try (var cluster = connect.openToRead(invocation)) {
            var saved = cluster.hosts(invocation).settings();
            var hosts =
                    Hosts.of(
                            cluster.connection().route(),
                            access.access(saved.access()),
                            access.directory(saved.stateDirectory()));
            var image = ClusterReading.fresh(cluster, invocation, MemberAnswers.PARTS);
            ClusterReading.require(image, Part.MEMBERS);
            access.members().forEach(name -> requireMember(image, name));
            var comparison =
                    MemberAnswers.ask(cluster.connection().api(), image)
                            .compare(HostReadings.read(hosts, image));
            var rows = equal ? comparison.rows() : comparison.notable();
            switch (format) {
                case TEXT -> print(invocation, comparison, rows, hosts.access());
                case JSON ->
                        SubstitutingWriter.json(invocation.out())
                                .println(
                                        new ComparisonJson(invocation.messages())
                                                .of(comparison, rows, status(comparison)));
            }
            return status(comparison);
        }
    }

    private static void requireMember(ClusterImage image, String name) {
        if (image.member(name).isEmpty()) {
            throw new CommandFailure(
                    Phrase.of(
                            "diagnosis.cli.noMember",
                            name,
                            Phrase.firstOf(image.memberNames(), 10, ", ")));
        }
    }

    private static int status(Comparison comparison) {
        if (!comparison.rows(Weight.MATTERS).isEmpty()) {
            return WARNING;
        }
        return comparison.gaps().isEmpty() ? 0 : CheckResult.UNKNOWN;
    }

    private static void print(
            Invocation invocation,
            Comparison comparison,
            List<ComparisonRow> rows,
            HostAccess access) {
        var messages = invocation.messages();
        invocation.println(messages.text(comparison.summary().headline()));
        if (!rows.isEmpty()) {
            invocation.println("");
            table(comparison.columns(), rows, messages).forEach(invocation::println);
        }
        var notes = new ArrayList<Phrase>();
        comparison.gaps().forEach(gap -> notes.add(gap.reason()));
        notes.addAll(comparison.updateNotes());
        if (access.equals(HostAccess.BY_HAND) && !comparison.members().isEmpty()) {
            notes.add(
                    new Phrase.Joined(
                            " ",
                            List.of(
                                    Phrase.of("compare.noAccess"),
                                    Phrase.of("compare.noAccess.command"))));
        }
        if (!notes.isEmpty()) {
            invocation.println("");
            notes.forEach(note -> invocation.println(Printable.line(messages.text(note))));
        }
    }

    /// Puts what follows on a line of its own below each row, so that a terminal need not wrap it.
    private static List<String> table(
            List<Comparison.Column> columns, List<ComparisonRow> rows, Messages messages) {
        var cells = new ArrayList<List<String>>();
        var heading = new ArrayList<>(List.of(""));
        columns.forEach(column -> heading.add(messages.text(column.title())));
        cells.add(heading);
        for (var row : rows) {
            var mark = row.weight() == Weight.MATTERS ? "! " : "  ";
            var line = new ArrayList<>(List.of(mark + messages.text(row.trait().title())));
            columns.forEach(column -> line.add(messages.text(row.text(column.members()))));
            cells.add(line);
        }
        var aligned = Printable.table(cells);
        var lines = new ArrayList<>(List.of(aligned.getFirst()));
        for (int index = 0; index < rows.size(); index++) {
            lines.add(aligned.get(index + 1));
            if (rows.get(index).weight() != Weight.EQUAL) {
                lines.add("      " + Printable.line(messages.text(rows.get(index).follows())));
            }
        }
        return lines;
    }

    @Override
    protected int failed(Invocation invocation, CommandFailure failure) {
        invocation.warn(failure.words());
        if (format == Format.JSON) {
            SubstitutingWriter.json(invocation.out())
                    .println(new ComparisonJson(invocation.messages()).ofFailure(failure.words()));
        }
        return CheckResult.UNKNOWN;
    }
}
