package dev.pileus.command;

import dev.pileus.model.backup.job.BackupAge;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.briefing.PlanBriefings;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Formats the content of the plan dialog for a terminal.
final class PlanText {
    private PlanText() {}

    /// Formats a plan, its worst effect first.
    static List<String> lines(PlannedChange plan, ClusterImage image, Invocation invocation) {
        var messages = invocation.messages();
        var sheet = plan.sheet(messages);
        var backups = BackupAge.of(plan, image, messages.moments().now());
        var briefing = PlanBriefings.of(plan, sheet, backups, image, messages);
        var paragraphs = new ArrayList<List<String>>();
        paragraphs.add(
                List.of(sheet.title(), sheet.subtitle(), messages.text(briefing.headline())));
        paragraphs.add(BriefingText.lines(briefing, invocation));
        if (invocation.showsDetails() || !briefing.foldsSteps()) {

            paragraphs.add(sheet.rows().isEmpty() ? List.of(sheet.nothing()) : table(sheet));
        }
        if (invocation.showsDetails()) {
            paragraphs.add(List.of(sheet.after()));
            paragraphs.add(remarks(briefing.notes(), messages));
            if (!sheet.commands().isEmpty()) {
                paragraphs.add(
                        List.of(messages.text(sheet.commandsHead()) + "\n" + sheet.commands()));
            }
        } else {
            paragraphs.add(List.of(messages.text("command.details")));
        }
        var lines = new ArrayList<String>();
        for (var paragraph : paragraphs) {
            var filled = paragraph.stream().filter(line -> !line.isEmpty()).toList();
            if (!filled.isEmpty() && !lines.isEmpty()) {
                lines.add("");
            }
            lines.addAll(filled);
        }
        return lines;
    }

    static List<String> remarks(List<Remark> remarks, Messages messages) {
        return remarks.stream().map(remark -> BriefingText.remark(remark, messages)).toList();
    }

    private static List<String> table(PlanSheet sheet) {
        var shown =
                IntStream.range(0, sheet.heads().size())
                        .filter(column -> !sheet.heads().get(column).isEmpty())
                        .boxed()
                        .toList();
        var rows =
                sheet.rows().stream()
                        .map(row ->
                                List.of(
                                        row.subject(),
                                        row.action(),
                                        row.place(),
                                        row.meanwhile(),
                                        row.why()));
        return Printable.table(
                Stream.concat(Stream.of(sheet.heads()), rows)
                        .map(cells -> shown.stream().map(cells::get).toList())
                        .toList());
    }
}
