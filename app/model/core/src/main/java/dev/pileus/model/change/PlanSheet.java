package dev.pileus.model.change;

import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;

/// The localized content of the plan dialog for one change.
///
/// @param verdicts the remarks above the rows
/// @param heads the headers of the five columns; a column with an empty header is hidden
/// @param nothing the placeholder shown when there are no rows
/// @param after the number of instances on each member afterwards; may be empty
/// @param remarks the remarks below the rows
/// @param commands the equivalent commands of the stock client, one per line
/// @param approximate whether the console's own mover does better than those commands
public record PlanSheet(
        String title,
        String subtitle,
        List<Remark> verdicts,
        List<String> heads,
        List<Row> rows,
        String nothing,
        String after,
        List<Remark> remarks,
        String commands,
        boolean approximate,
        Approval approval) {
    public PlanSheet {
        verdicts = List.copyOf(verdicts);
        heads = List.copyOf(heads);
        rows = List.copyOf(rows);
        remarks = List.copyOf(remarks);
    }

    /// Creates a sheet whose commands do the same as the plan.
    public PlanSheet(
            String title,
            String subtitle,
            List<Remark> verdicts,
            List<String> heads,
            List<Row> rows,
            String nothing,
            String after,
            List<Remark> remarks,
            String commands,
            Approval approval) {
        this(
                title, subtitle, verdicts, heads, rows, nothing, after, remarks, commands, false,
                approval);
    }

    /// Returns the heading of the commands.
    public Phrase commandsHead() {
        return Phrase.of(approximate ? "plan.commands.nearest" : "plan.commands");
    }

    /// A row of the plan dialog's table: what the change does to one entity, e.g. an instance.
    ///
    /// @param key identifies the row in progress reports
    /// @param tone the colour of the action and of the impact on users
    /// @param saved the texts that a plan file holds and compares, whichever cells show them
    public record Row(
            Object key,
            String subject,
            String action,
            String place,
            String meanwhile,
            String why,
            Tone tone,
            List<String> saved) {
        public Row {
            saved = List.copyOf(saved);
        }

        /// Creates a row of which a plan file holds all cells but the reason.
        public Row(
                Object key,
                String subject,
                String action,
                String place,
                String meanwhile,
                String why,
                Tone tone) {
            this(
                    key,
                    subject,
                    action,
                    place,
                    meanwhile,
                    why,
                    tone,
                    List.of(subject, action, place, meanwhile));
        }

        /// Returns this row with other texts in its last three cells, and the same in a plan file.
        public Row showing(String otherPlace, String otherMeanwhile, String otherWhy) {
            return new Row(key, subject, action, otherPlace, otherMeanwhile, otherWhy, tone, saved);
        }
    }

    /// The button that runs the change.
    ///
    /// @param possible whether it can run
    /// @param destructive whether the change loses data irreversibly; the button is then red
    /// @param acknowledgement the text of a check box that must be ticked first; empty for none
    public record Approval(
            String title, boolean possible, boolean destructive, String acknowledgement) {

        /// Returns a copy with `statement` prepended to the text of the confirmation check box.
        public Approval confirming(String statement) {
            return new Approval(
                    title, possible, destructive, (statement + " " + acknowledgement).strip());
        }
    }

    /// The progress or result of a row.
    public record State(Phrase text, Tone tone) {
        public static final State DONE = new State(Phrase.of("plan.stage.done"), Tone.OK);
    }
}
