package dev.pileus.desktop.rolling;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.hosts.HostAccessCheck;
import dev.pileus.model.hosts.HostAccessCheck.Result;
import dev.pileus.model.hosts.HostTarget;
import dev.pileus.model.hosts.Hosts;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;

/// Tests the saved host access, and shows each member's result as it arrives. FX thread only.
final class HostAccessResults {

    /// The most members that get a row, the worst first.
    private static final int MOST_ROWS = 50;

    private final ObjectProperty<State> state =
            new SimpleObjectProperty<>(new State(List.of(), true));
    private final int members;

    private record State(List<Result> results, boolean running) {}

    /// Starts the test, which ends with `lifetime`.
    HostAccessResults(
            Hosts hosts,
            List<HostTarget> members,
            Tasks tasks,
            Lifetime lifetime,
            Consumer<Throwable> failed) {
        this.members = members.size();
        tasks.start(
                "test the host access",
                lifetime,
                () ->
                        HostAccessCheck.run(
                                hosts, members, result -> FxThread.later(() -> add(result))),
                results -> state.set(new State(results, false)),
                failed);
    }

    private void add(Result result) {
        if (state.get().running()) {
            var results = Stream.concat(state.get().results().stream(), Stream.of(result));
            state.set(new State(results.sorted(Result.WORST_FIRST).toList(), true));
        }
    }

    Node open(Form form) {
        var shown = state.map(now -> now.results().stream().limit(MOST_ROWS).toList());
        return form.changing(
                        "services-test-summary", () -> Optional.of(summary(form.part())), state)
                .changing(
                        "services-test-results",
                        () -> Optional.of(table(shown.getValue(), form.messages())),
                        shown)
                .note(this::omitted, state)
                .node();
    }

    private Node summary(Form form) {
        var now = state.get();
        var summary =
                now.running()
                        ? Remark.neutral("services.test.running", now.results().size(), members)
                        : members == 0
                                ? Remark.caution("services.test.noMembers")
                                : HostAccessCheck.summary(now.results());
        return form.verdict(summary.tone(), summary.headline(), Phrase.of("services.test.saved"))
                .node();
    }

    private Note omitted() {
        int omitted = state.get().results().size() - MOST_ROWS;
        return omitted > 0 ? new Note(Tone.NEUTRAL, Phrase.more(omitted)) : Note.NONE;
    }

    private static Node table(List<Result> results, Messages messages) {
        var table = new GridPane(16, 8);
        for (var result : results) {
            var name = new Label(result.member(), Widgets.dot(result.kind().tone()));
            name.setGraphicTextGap(8);
            name.setMinWidth(Label.USE_PREF_SIZE);
            table.addRow(table.getRowCount(), name, Widgets.uncut(messages.text(result.text())));
        }
        return table;
    }
}
