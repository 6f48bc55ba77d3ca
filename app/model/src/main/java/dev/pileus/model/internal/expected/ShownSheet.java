package dev.pileus.model.internal.expected;

import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.internal.readback.StatedResults;
import dev.pileus.model.text.Messages;

/// Computes the sheet that the window and the command line show.
public final class ShownSheet {
    private ShownSheet() {}

    /// Returns a plan's sheet, with the expected results below the rows if the plan can run.
    public static PlanSheet of(PlannedChange plan, Messages messages) {
        var stated = new StatedResults();
        var sheet = stated.collect(() -> plan.sheet(messages));
        var expected = stated.text().filter(_ -> sheet.approval().possible()).map(messages::text);
        return new PlanSheet(
                sheet.title(),
                sheet.subtitle(),
                sheet.verdicts(),
                sheet.heads(),
                sheet.rows(),
                sheet.nothing(),
                expected.map(text -> (sheet.after() + "\n" + text).strip()).orElse(sheet.after()),
                sheet.remarks(),
                sheet.commands(),
                sheet.approval());
    }
}
