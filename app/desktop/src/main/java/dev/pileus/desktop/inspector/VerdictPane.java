package dev.pileus.desktop.inspector;

import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.change.BriefingPane;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.briefing.Briefing;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.maintenance.MemberVerdict;
import dev.pileus.model.forecast.status.VerdictRow;
import dev.pileus.model.members.maintenance.VerdictBriefings;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.control.Button;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.VBox;

/// Draws the rows of "Safe to reboot?", one for each service and effect, and the links that settle
/// an unknown answer.
final class VerdictPane {
    private final VBox place;
    private final Messages messages;
    private final Actions actions;
    private final BriefingPane lines;
    private final FlowPane remedies = new FlowPane(12, 0);
    private final FlowPane links = new FlowPane(12, 0);
    private List<Effect.Remedy> offered = List.of();

    VerdictPane(VBox place, Messages messages, Actions actions) {
        this.place = place;
        this.messages = messages;
        this.actions = actions;
        var rows = new VBox();
        lines = new BriefingPane(rows, messages, new SimpleBooleanProperty(), _ -> List.of());
        for (var action : List.of("services.hosts", "services.again")) {
            var link =
                    Widgets.button(
                            action.replace('.', '-'),
                            messages.text(action),
                            () -> actions.run(action));
            link.getStyleClass().add("link");
            links.getChildren().add(link);
        }
        place.getChildren().setAll(rows, remedies, links);
        clear();
    }

    void clear() {
        Widgets.show(place, false);
    }

    /// Shows the lines of a verdict, whose headline stands in a box above them.
    void show(Verdict verdict) {
        var headless = new Remark(Tone.NEUTRAL, Phrase.verbatim(""));
        lines.show(Briefing.under(headless, verdict.briefing().lines(), List.of()));
        showRemedies(verdict.briefing());
        Widgets.show(links, verdict.asksHosts());
        Widgets.show(place, true);
    }

    /// Puts the remedies below the lines, which are too narrow for a button.
    private void showRemedies(Briefing briefing) {
        var current =
                briefing.lines().stream()
                        .flatMap(line -> line.remedy().stream())
                        .distinct()
                        .toList();
        if (!current.equals(offered)) {
            offered = current;
            remedies.getChildren().setAll(current.stream().map(this::link).toList());
        }
        Widgets.show(remedies, !current.isEmpty());
    }

    private Button link(Effect.Remedy remedy) {
        return Widgets.link(
                "verdict-remedy",
                messages.text(remedy.title()),
                () -> actions.propose(remedy.request()));
    }

    /// The answer to "Safe to reboot?", ready to be drawn.
    record Verdict(Briefing briefing, boolean isYes, boolean asksHosts) {
        /// Computes the answer; too slow for the FX thread.
        static Verdict of(ClusterImage image, String member, Messages messages) {
            var verdict = MemberVerdict.of(image, member);
            return new Verdict(
                    VerdictBriefings.of(verdict, image, messages),
                    VerdictRow.isYes(verdict),
                    !verdict.services().isEmpty());
        }
    }
}
