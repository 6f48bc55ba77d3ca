package dev.pileus.desktop.inspector;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState;
import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.cluster.InstanceAddresses;
import dev.pileus.desktop.content.Fact;
import dev.pileus.desktop.content.PlainPage;
import dev.pileus.desktop.theme.ToneStyle;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.status.InstanceReach;
import dev.pileus.model.forecast.status.MobilityTexts;
import dev.pileus.model.forecast.status.States;
import dev.pileus.model.health.PlacedFindings;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javafx.fxml.FXML;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

/// Controls the inspector page of an instance: its status, properties and actions.
final class InstanceController {
    private final Messages messages;
    private final Actions actions;

    @FXML private Region dot;
    @FXML private Label name;
    @FXML private MenuButton more;
    @FXML private Label status;
    @FXML private VBox silence;
    @FXML private Label silenceTitle;
    @FXML private VBox facts;
    @FXML private Pane buttons;
    @FXML private Label note;

    private Facts lines;
    private ActionButtons offers;

    InstanceController(Messages messages, Actions actions) {
        this.messages = messages;
        this.actions = actions;
    }

    @FXML
    void initialize() {
        lines = new Facts(facts, messages);
        offers = new ActionButtons(actions, messages, buttons, more, note);
        // Leaves a button for Start or Stop.
        offers.keepInMenu(action ->
                action.section() == Action.Section.OPEN
                        && !action.id().equals("instance.terminal"));
    }

    void show(Instance instance, ClusterImage image) {
        var sentence = image.member(instance.location()).flatMap(States::silence);
        boolean silent = sentence.isPresent();
        var summary = summary(instance, image);
        ToneStyle.paint(dot, summary.tone());
        name.setText(instance.name());
        status.setText(messages.text(summary.status()));
        Widgets.show(silence, silent);
        silenceTitle.setText(sentence.map(messages::text).orElse(""));
        lines.show(summary.facts());
        offers.offer(new Entity.Instance(instance.project(), instance.name()));
    }

    /// Returns the heading and facts that the inspector and the instance's page share.
    static PlainPage summary(Instance instance, ClusterImage image) {
        boolean unknown = InstanceReach.isUnknown(instance, image);
        return new PlainPage(
                Phrase.verbatim(instance.name()),
                PlacedFindings.in(image).tone(instance, unknown),
                Phrase.of(
                        "inspector.instance.status",
                        States.name(instance, unknown),
                        States.type(instance),
                        instance.location()),
                facts(instance, image));
    }

    private static List<Fact> facts(Instance instance, ClusterImage image) {
        return List.of(
                Fact.of("inspector.project", instance.project()),
                Fact.of("inspector.member", instance.location()),
                Fact.of("inspector.ipv4", String.join(", ", InstanceAddresses.ipv4(instance))),
                Fact.of("inspector.ipv6", String.join(", ", InstanceAddresses.ipv6(instance))),
                new Fact("inspector.memory", memory(instance)),
                Fact.of("inspector.architecture", instance.architecture()),
                Fact.of("inspector.profiles", String.join(", ", instance.profiles())),
                new Fact(
                        "views.column.moves",
                        image.cluster().enabled()
                                ? MobilityTexts.of(image, instance)
                                : Phrase.verbatim("")),
                Fact.of("inspector.evacuate", instance.setting(Instance.EVACUATE)),
                new Fact("inspector.created", moment(instance.createdAt())),
                new Fact("inspector.used", moment(instance.lastUsedAt())),
                Fact.of("inspector.description", instance.description()));
    }

    private static Phrase memory(Instance instance) {
        return Optional.ofNullable(instance.state())
                .map(InstanceState::memory)
                .filter(memory -> memory.usage() > 0)
                .<Phrase>map(memory -> new Phrase.Bytes(memory.usage()))
                .orElse(Phrase.verbatim(""));
    }

    /// Formats a timestamp, or returns an empty text for the epoch or the year 1, which servers
    /// send for "never".
    private static Phrase moment(Instant moment) {
        return moment.getEpochSecond() <= 0 ? Phrase.verbatim("") : new Phrase.FullMoment(moment);
    }
}
