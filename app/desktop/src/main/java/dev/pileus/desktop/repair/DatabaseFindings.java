package dev.pileus.desktop.repair;

import dev.pileus.api.Product;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.repair.AnsweringMembers;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.repair.database.Diagnosis;
import dev.pileus.model.repair.database.Inspection;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import dev.pileus.trust.Fingerprint;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;

/// Draws the results of the database diagnosis for each member.
final class DatabaseFindings {
    private static final List<String> HEADS =
            List.of("member", "answers", "database", "raft", "newest", "certificate");

    private final Diagnosis diagnosis;
    private final Messages messages;

    DatabaseFindings(Diagnosis diagnosis, Messages messages) {
        this.diagnosis = diagnosis;
        this.messages = messages;
    }

    private Map<String, Fingerprint> present() {
        return diagnosis.probes().certificates();
    }

    /// Returns whether a member presents an outdated cluster certificate, having missed its
    /// replacement.
    private boolean isOld(DatabaseMember member) {
        var shown = present().get(member.name());
        return shown != null && AnsweringMembers.isOld(shown, present());
    }

    /// Draws the table of members: reachability, Raft role, latest log entry and certificate.
    Node table() {
        var table = new GridPane(16, 6);
        table.getStyleClass().add("facts-table");
        for (int column = 0; column < HEADS.size(); column++) {
            var constraints = new ColumnConstraints();
            constraints.setHgrow(Priority.ALWAYS);
            table.getColumnConstraints().add(constraints);
        }
        table.addRow(0, heads());
        for (var member : diagnosis.members()) {
            row(
                    table,
                    tone(member),
                    member.name(),
                    messages.text(answers(member)),
                    messages.text("repair.member"),
                    role(diagnosis.roleOf(member)),
                    newest(member),
                    certificate(member));
        }
        for (var leftover : diagnosis.leftovers()) {
            row(
                    table,
                    Tone.CAUTION,
                    leftover.address(),
                    messages.text(answers(DatabaseMember.of(leftover))),
                    "—",
                    role(leftover.role()),
                    "",
                    "");
        }
        return table;
    }

    private String role(String told) {
        return switch (told) {
            case "voter", "stand-by", "spare" ->
                    messages.text("settings.role." + told.replace("-", ""));
            default -> told;
        };
    }

    private Node[] heads() {
        return HEADS.stream()
                .map(name ->
                        whole(Widgets.label(messages.text("repair.head." + name), "field-title")))
                .toArray(Node[]::new);
    }

    private static void row(GridPane table, Tone tone, String name, String... cells) {
        var dot = Widgets.dot(tone);
        var first = whole(new Label(name, dot));
        first.setGraphicTextGap(8);
        table.addRow(
                table.getRowCount(),
                Stream.concat(Stream.of(first), Stream.of(cells).map(Widgets::uncut))
                        .toArray(Node[]::new));
    }

    /// Keeps a label at its full width, so that the other cells wrap instead.
    private static Label whole(Label label) {
        label.setMinWidth(Label.USE_PREF_SIZE);
        return label;
    }

    private Tone tone(DatabaseMember member) {
        if (!diagnosis.probes().probed().contains(member.name())) {
            return Tone.NEUTRAL;
        }
        return present().containsKey(member.name()) ? Tone.OK : Tone.DANGER;
    }

    private String newest(DatabaseMember member) {
        return diagnosis
                .inspectionOf(member.name())
                .map(this::newest)
                .orElse(messages.text("repair.uninspected"));
    }

    /// Incus and LXD report their last closed segment, so that later entries may exist.
    private String newest(Inspection inspection) {
        var entry = inspection.raft().newest();
        if (!inspection.raft().hasNewest()) {
            return messages.text("repair.unreported");
        }
        return inspection.commands().product() == Product.PILEUS
                ? entry
                : messages.text("repair.atLeast", entry);
    }

    private String certificate(DatabaseMember member) {
        var shown = present().get(member.name());
        if (shown == null) {
            return "";
        }
        return isOld(member)
                ? messages.text("repair.certificate.old", shown.shortForm())
                : shown.shortForm();
    }

    private Phrase answers(DatabaseMember member) {
        if (!diagnosis.probes().probed().contains(member.name())) {
            return Phrase.verbatim("…");
        }
        return present().containsKey(member.name())
                ? Phrase.of("repair.yes")
                : member.silentSince()
                        .map(since -> Phrase.of("repair.since", since))
                        .orElse(Phrase.of("repair.no"));
    }
}
