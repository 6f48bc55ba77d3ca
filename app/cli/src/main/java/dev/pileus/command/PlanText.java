package dev.pileus.command;

import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.internal.backup.job.BackupAge;
import dev.pileus.model.internal.text.ShownRemarks;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Formats the content of the plan dialog for a terminal.
final class PlanText {
    private PlanText() {}

    /// Formats a plan, with the age of the backup of what it destroys.
    static List<String> lines(PlannedChange plan, ClusterImage image, Messages messages) {
        return lines(
                plan.sheet(messages),
                BackupAge.of(plan, image, messages.moments().now()),
                messages);
    }

    static List<String> lines(PlanSheet sheet, Messages messages) {
        return lines(sheet, List.of(), messages);
    }

    private static List<String> lines(PlanSheet sheet, List<Remark> backups, Messages messages) {
        var commands =
                sheet.commands().isEmpty()
                        ? ""
                        : messages.text("plan.commands") + "\n" + sheet.commands();
        var paragraphs =
                List.of(
                        List.of(sheet.title(), sheet.subtitle()),
                        remarks(ShownRemarks.of(sheet.verdicts(), messages), messages),
                        sheet.rows().isEmpty() ? List.of(sheet.nothing()) : table(sheet),
                        List.of(sheet.after()),
                        remarks(ShownRemarks.of(sheet.remarks(), messages), messages),
                        remarks(backups, messages),
                        List.of(commands));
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

    /// Formats a plan's remarks, labeling dangers and cautions with a word where the GUI uses a
    /// colour.
    static List<String> remarks(List<Remark> remarks, Messages messages) {
        return remarks.stream()
                .map(remark -> {
                    var text =
                            (messages.text(remark.headline())
                                            + "\n"
                                            + messages.text(remark.detail()))
                                    .strip();
                    return switch (remark.tone()) {
                        case DANGER -> messages.text("command.tone.danger", text);
                        case CAUTION -> messages.text("command.tone.caution", text);
                        case NEUTRAL, ACCENT, OK -> text;
                    };
                })
                .toList();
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
