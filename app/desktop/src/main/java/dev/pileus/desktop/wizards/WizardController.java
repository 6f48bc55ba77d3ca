package dev.pileus.desktop.wizards;

import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.theme.Widgets;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.Optional;
import javafx.fxml.FXML;
import javafx.geometry.Dimension2D;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// Controls the frame of every wizard: title, steps, current page, error, progress and buttons.
final class WizardController<P> {
    private static final int LONGEST_WORDS = 400;

    /// The size of a wizard with several steps, which is as wide as a plan.
    private static final Dimension2D USUAL = new Dimension2D(840, 620);

    /// The size of a wide wizard with several steps, and the width of a wide form.
    private static final Dimension2D LARGE = new Dimension2D(960, 800);

    /// How long after a page change the second click of a double click on Next is ignored.
    private static final Duration DOUBLE_CLICK = Duration.ofMillis(300);

    private final WizardWorkflow<P> workflow;
    private final Messages messages;
    private final Lifetime lifetime;
    private final Runnable leave;
    private final StepsBar steps;
    private Lifetime pageLife;
    private @Nullable P shown;
    private @Nullable P focused;

    /// The node that has lost the focus when the page was disabled.
    private @Nullable Node beforeWait;

    private long turned;

    @FXML private VBox root;
    @FXML private VBox head;
    @FXML private Label title;
    @FXML private ScrollPane scroll;
    @FXML private StackPane page;
    @FXML private ScrollPane beside;
    @FXML private VBox error;
    @FXML private Label headline;
    @FXML private Label words;
    @FXML private Label advice;
    @FXML private Button remedy;
    @FXML private VBox waiting;
    @FXML private Label waitingText;
    @FXML private CheckBox agreement;
    @FXML private Button back;

    @FXML private Button extra;
    @FXML private Button cancel;
    @FXML private Button next;

    /// Creates the controller that displays `workflow` in the wizard frame.
    ///
    /// @param leave closes the wizard
    WizardController(
            WizardWorkflow<P> workflow, Messages messages, Lifetime lifetime, Runnable leave) {
        this.workflow = workflow;
        this.messages = messages;
        this.lifetime = lifetime;
        this.leave = leave;
        this.steps = new StepsBar(workflow.steps(), messages);
        this.pageLife = lifetime.child();
    }

    @FXML
    void initialize() {
        title.setText(messages.text(workflow.title()));
        next.addEventFilter(MouseEvent.MOUSE_PRESSED, this::ignoreSecondClick);
        page.addEventFilter(KeyEvent.KEY_PRESSED, this::advanceFromChoice);
        if (workflow.steps().size() > 1) {
            head.getChildren().add(steps);
        }
        lifetime.bind(agreement.selectedProperty(), workflow.agreed);
        lifetime.follow(workflow.state(), this::show);

        if (workflow.isWide() || beside.isVisible()) {
            root.setPrefWidth(LARGE.getWidth());
        }
        sizeOf(workflow).ifPresent(size -> root.setPrefSize(size.getWidth(), size.getHeight()));
        workflow.follow(lifetime, this::showButtons);
    }

    /// Returns the size of a wizard with several steps; empty for a form, which fits its fields.
    static Optional<Dimension2D> sizeOf(WizardWorkflow<?> workflow) {
        return workflow.steps().size() > 1
                ? Optional.of(workflow.isWide() ? LARGE : USUAL)
                : Optional.empty();
    }

    @FXML
    void back() {
        workflow.back();
    }

    /// Closes the wizard; while background work runs, only stops that work, if it can be stopped.
    @FXML
    void cancel() {
        if (workflow.state().get().waiting().isPresent()) {
            if (workflow.canStop(workflow.page())) {
                workflow.stop();
            }
        } else {
            workflow.beforeLeaving(leave);
        }
    }

    @FXML
    void next() {
        workflow.next();
    }

    private void show(WizardWorkflow.State<P> state) {
        if (!state.page().equals(shown)) {
            turnTo(state.page());
        }
        var waits = state.waiting().isPresent();
        steps.show(workflow.step(state.page()));
        if (waits && !page.isDisable() && page.getScene() != null) {
            beforeWait = page.getScene().getFocusOwner();
        }
        page.setDisable(waits);
        Widgets.show(waiting, waits);
        waitingText.setText(state.waiting().map(messages::text).orElse(""));
        showError(state.error());
        back.setDisable(!workflow.canGoBack());
        Widgets.show(back, workflow.hasPageBefore());
        cancel.setDisable(waits && !workflow.canStop(state.page()));
        cancel.setText(messages.text(cancelTitle(waits, workflow.isEnd(state.page()))));
        if (!waits) {
            FxThread.later(() -> focus(state.page()));
        }
    }

    private static String cancelTitle(boolean waits, boolean ends) {
        return waits ? "wizard.stop" : ends ? "wizard.close" : "wizard.cancel";
    }

    private void showExtra(Optional<WizardError.Remedy> wanted) {
        Widgets.show(extra, wanted.isPresent());
        if (!workflow.isExtraDestructive()) {
            extra.getStyleClass().remove("dangerous");
        }
        wanted.ifPresent(button -> {
            extra.setText(messages.text(button.title()));
            extra.setOnAction(_ -> button.run().run());
        });
    }

    /// Updates the buttons, whose titles and state can depend on the input.
    private void showButtons() {
        showExtra(workflow.extra(workflow.page()));
        var text = workflow.nextTitle(workflow.page());
        // Stays until the last page, since Cancel would else move into its place.
        Widgets.show(next, text.isPresent() || !workflow.isEnd(workflow.page()));
        next.setText(messages.text(text.orElse(Phrase.of("wizard.next"))));
        next.setDisable(text.isEmpty() || !workflow.isReady());
        agreement.setText(workflow.question().map(messages::text).orElse(""));
        Widgets.show(agreement, workflow.question().isPresent());
    }

    /// Focuses the first input of a new page, or else the Next button, since Enter presses the
    /// focused button. Leaves the focus alone if it is already within the same page, and returns it
    /// there after a wait.
    private void focus(P opened) {
        var scene = next.getScene();
        if (scene == null || (opened.equals(focused) && isIn(page, scene.getFocusOwner()))) {
            return;
        }
        focused = opened;
        // Applies CSS first: until then a ScrollPane has not attached its content, which therefore
        // has no scene.
        scene.getRoot().applyCss();
        scene.getRoot().layout(); // a list makes its rows only then
        Optional.ofNullable(beforeWait)
                .filter(node -> isIn(page, node))
                .or(() -> firstInput(page))
                .or(() -> Optional.of(next).filter(button -> !button.isDisabled()))
                .ifPresent(Node::requestFocus);
        beforeWait = null;
    }

    private static boolean isIn(Node place, @Nullable Node node) {
        for (var each = node; each != null; each = each.getParent()) {
            if (each.equals(place)) {
                return true;
            }
        }
        return false;
    }

    private void ignoreSecondClick(MouseEvent press) {
        if (press.getClickCount() > 1 && System.nanoTime() - turned < DOUBLE_CLICK.toNanos()) {
            press.consume();
        }
    }

    /// Makes Enter on a toggle button or check box advance the wizard; JavaFX would toggle it
    /// again.
    private void advanceFromChoice(KeyEvent key) {
        boolean choice =
                key.getTarget() instanceof ToggleButton || key.getTarget() instanceof CheckBox;
        // Also handles Enter and Escape in the fields of the member grid, whose ListView would
        // consume them.
        boolean inGrid =
                key.getTarget() instanceof Node target
                        && page.lookup(".member-grid") instanceof ListView<?> grid
                        && isIn(grid, target);
        if (key.getCode() == KeyCode.ENTER && (choice || inGrid)) {
            key.consume();
            next();
        } else if (key.getCode() == KeyCode.ESCAPE && inGrid) {
            key.consume();
            cancel();
        }
    }

    private void turnTo(P wanted) {
        shown = wanted;
        turned = System.nanoTime();
        pageLife.close();
        pageLife = lifetime.child();
        page.getChildren().setAll(workflow.open(wanted, messages, pageLife));
        scroll.setVvalue(scroll.getVmin());
        var more = workflow.openBeside(wanted, messages, pageLife);
        beside.setContent(more.orElse(null));
        Widgets.show(beside, more.isPresent());
    }

    private void showError(Optional<WizardError> met) {
        Widgets.show(error, met.isPresent());
        met.ifPresent(what -> {
            headline.setText(messages.text(what.headline()));
            var told = messages.text(what.words());
            words.setText(shortened(told));
            Widgets.show(words, !told.isEmpty());
            advice.setText(messages.text(what.advice()));
            what.remedy()
                    .ifPresent(help -> {
                        remedy.setText(messages.text(help.title()));
                        remedy.getStyleClass().remove("dangerous");
                        if (help.loses()) {
                            remedy.getStyleClass().add("dangerous");
                        }
                        remedy.setOnAction(_ -> help.run().run());
                    });
            Widgets.show(remedy, what.remedy().isPresent());
        });
    }

    /// Truncates an error message, since a server that is not LXD or Incus may send a long one.
    private static String shortened(String text) {
        return text.length() > LONGEST_WORDS ? text.substring(0, LONGEST_WORDS) + "…" : text;
    }

    /// Returns the first visible and enabled text field, combo box or list within a node.
    static Optional<Node> firstInput(Node place) {
        if (!place.isVisible() || place.isDisabled()) {
            return Optional.empty();
        }
        if (place instanceof TextInputControl
                || place instanceof ComboBox<?>
                || (place instanceof ListView<?> && place.isFocusTraversable())) {
            return Optional.of(place);
        }
        return place instanceof Parent parent
                ? parent.getChildrenUnmodifiable().stream()
                        .flatMap(child -> firstInput(child).stream())
                        .findFirst()
                : Optional.empty();
    }
}
