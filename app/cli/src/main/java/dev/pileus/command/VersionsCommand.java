package dev.pileus.command;

import dev.pileus.model.rolling.RollingControl;
import dev.pileus.model.rolling.report.VersionTexts;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;

/// `pileus maintain versions`: prints a table of the members' daemon versions and update status.
@Command(
        name = "versions",
        description = {
            "Asks every member for its version, and prints who is behind and who waits.",
            "Exits with 0 if all members serve one version, and otherwise with 5."
        })
final class VersionsCommand extends RunnerCommand {
    @Override
    int run(RollingControl runner, ConnectedCluster cluster, Invocation invocation)
            throws InterruptedException {
        var image = ClusterReading.fresh(cluster, invocation);
        if (!image.cluster().enabled()) {
            throw new CommandFailure(Phrase.of("rolling.standalone"), REFUSED);
        }
        var messages = invocation.messages();
        var board = runner.versions(image);
        var rows = new ArrayList<List<String>>();
        rows.add(
                List.of(
                        messages.text("rolling.column.member"),
                        messages.text("rolling.column.version"),
                        messages.text("rolling.column.standing")));
        for (var row : VersionTexts.sorted(board)) {
            rows.add(
                    List.of(
                            row.member(),
                            row.version().isEmpty() ? "-" : row.version(),
                            messages.text(VersionTexts.standing(row.standing()))));
        }
        Printable.table(rows).forEach(invocation::println);
        invocation.println("");
        new RunText(invocation).print(List.of(VersionTexts.summary(board)));
        return board.oneVersion().isPresent() ? 0 : INCOMPLETE;
    }
}
