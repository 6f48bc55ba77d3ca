package dev.pileus.desktop.change;

import dev.pileus.desktop.Desktop;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.shell.Content;
import dev.pileus.desktop.theme.Look;
import dev.pileus.desktop.theme.Screens;
import dev.pileus.desktop.theme.Theme;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.PlannedChange.FollowUp;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;

/// A window with nothing but the dialog of a planned change, and somebody who only notes what it
/// asks for.
public final class PlanWindow implements AutoCloseable {
    private final Lifetime lifetime = new Lifetime();
    private final Stage stage = FxThread.ask(Stage::new);
    private final List<PlannedChange> asked = new ArrayList<>();
    private final ClusterImage image;
    private final BooleanProperty detailsOpen = new SimpleBooleanProperty(true);
    final List<Subject> logs = new CopyOnWriteArrayList<>();
    private Optional<Content> covered = Optional.empty();

    public PlanWindow(ClusterImage image) {
        this.image = image;
    }

    /// Folds the details, as in a new window.
    PlanWindow folded() {
        detailsOpen.set(false);
        return this;
    }

    /// Makes the dialog the review of a form.
    PlanWindow over(Content form) {
        covered = Optional.of(form);
        return this;
    }

    public PlanWindow open(PlannedChange change, Language language, Theme theme) {
        return open(change, Optional.empty(), language, theme);
    }

    PlanWindow open(
            PlannedChange change, Optional<PlanRun> execution, Language language, Theme theme) {
        Desktop.act(() -> {
            var messages = new Messages(language, Desktop.CLOCK);
            var options = List.of(new PlanOption(Phrase.verbatim(""), () -> change));
            var dialog =
                    new PlanDialogController(
                            messages,
                            options,
                            execution,
                            new SimpleObjectProperty<>(image),
                            host(),
                            new Tasks(),
                            lifetime);
            var card = (Region) Screens.PLAN_DIALOG.open(messages, dialog);
            card.setMaxHeight(Double.MAX_VALUE);
            var scene = new Scene(new StackPane(card), 860, 800);
            new Look(theme, language).dress(scene, lifetime);
            stage.setScene(scene);
            stage.show();
        });
        Desktop.settle();
        return this;
    }

    private PlanDialogHost host() {
        return new PlanDialogHost() {
            @Override
            public void run(PlannedChange change, String reason) {
                asked.add(change);
            }

            @Override
            public Optional<Content> covered() {
                return covered;
            }

            @Override
            public void follow(FollowUp next) {
                asked.add(next.change().apply(image));
            }

            @Override
            public void close() {
                asked.clear();
            }

            @Override
            public void propose(PlanRequest remedy) {
                asked.add(Planner.plan(remedy, PlanFacts.of(image, "")));
            }

            @Override
            public void showLog(Subject instance) {
                logs.add(instance);
            }

            @Override
            public BooleanProperty detailsOpen() {
                return detailsOpen;
            }
        };
    }

    /// What the dialog asked for.
    public List<PlannedChange> asked() {
        return FxThread.ask(() -> List.copyOf(asked));
    }

    public Scene scene() {
        return stage.getScene();
    }

    public Button button(String selector) {
        return (Button) node(selector);
    }

    public Node node(String selector) {
        return FxThread.ask(() -> scene().lookup(selector));
    }

    public void click(String selector) {
        Desktop.act(() -> ((javafx.scene.control.ButtonBase) node(selector)).fire());
        Desktop.settle();
    }

    /// Whether a text stands somewhere in the dialog.
    public boolean says(String text) {
        return FxThread.ask(() ->
                scene().getRoot().lookupAll(".label").stream()
                        .anyMatch(node ->
                                node.isVisible()
                                        && node instanceof Labeled label
                                        && String.valueOf(label.getText()).contains(text)));
    }

    public void photograph(String name) {
        Desktop.photograph(scene(), name);
    }

    @Override
    public void close() {
        Desktop.act(() -> {
            lifetime.close();
            stage.close();
        });
    }
}
