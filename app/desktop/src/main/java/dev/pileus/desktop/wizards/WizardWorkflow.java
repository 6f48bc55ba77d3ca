package dev.pileus.desktop.wizards;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError.Remedy;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import javafx.beans.InvalidationListener;
import javafx.beans.Observable;
import javafx.beans.WeakInvalidationListener;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Node;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The state machine of a wizard: current page, pending background work and error. Each wizard
/// extends it with its pages and work. Needs no window; FX thread only.
///
/// @param <P> a page with the data that it shows, excluding the user's input
public abstract class WizardWorkflow<P> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(WizardWorkflow.class);

    private final Tasks tasks;
    private Lifetime lifetime = new Lifetime();
    private final List<Observable> causes = new ArrayList<>();
    private final InvalidationListener changed = _ -> forgetError();
    private final Deque<P> pagesBefore = new ArrayDeque<>();
    private final ReadOnlyObjectWrapper<State<P>> state;
    private Lifetime attempt = lifetime.child();
    private Optional<Phrase> question = Optional.empty();

    /// Whether the user has ticked the confirmation box; see [#askFirst].
    final BooleanProperty agreed = new SimpleBooleanProperty();

    protected WizardWorkflow(Tasks tasks, P first) {
        this.tasks = tasks;
        this.state = new ReadOnlyObjectWrapper<>(State.at(first));
        observe(agreed);
    }

    /// Makes the workflow usable again after [#close], with its input preserved.
    public final void beginAgain() {
        lifetime = new Lifetime();
        stop();
    }

    /// Shows why an earlier attempt has failed, until the user changes the input.
    public final void showFailure(Remark failure) {
        fail(new WizardError(failure.headline(), failure.detail(), Phrase.of("wizard.correct")));
    }

    /// Requires the user to tick a confirmation box with this text before the cluster is changed.
    public final void askFirst(Phrase wanted) {
        question = Optional.of(wanted);
    }

    /// Returns the confirmation that the current page requires, if any.
    final Optional<Phrase> question() {
        return question.filter(_ -> changesCluster(page()));
    }

    /// Returns the user's consent to a plan that the wizard shows on its own pages instead of in
    /// the plan dialog. The consent covers a production cluster only while the confirmation box is
    /// ticked.
    protected final Consent consent() {
        return new Consent(
                true, List.of(), Optional.empty(), question.isPresent() && agreed.get(), "");
    }

    /// Returns whether advancing from a page changes the cluster directly, with no plan to confirm.
    protected boolean changesCluster(P page) {
        return false;
    }

    /// The current state of a wizard.
    ///
    /// @param waiting describes the pending background work; empty while waiting for the user
    /// @param error why the wizard could not advance
    public record State<P>(P page, Optional<Phrase> waiting, Optional<WizardError> error) {
        static <P> State<P> at(P page) {
            return new State<>(page, Optional.empty(), Optional.empty());
        }
    }

    public abstract Phrase title();

    /// Returns the titles in the steps bar; a step may have several pages.
    protected abstract List<Phrase> steps();

    /// Returns whether a plan dialog that now covers the wizard is one of its steps.
    protected boolean isAtReview() {
        return steps().contains(reviewStep());
    }

    /// Returns the step that takes place in the plan dialog, if [#steps] has it.
    protected Phrase reviewStep() {
        return Phrase.of("definitions.review");
    }

    /// Returns the step that a page belongs to.
    protected abstract Phrase step(P page);

    /// Draws a page.
    ///
    /// @param shown ends when the page is left or the window changes its language
    protected abstract Node open(P page, Messages messages, Lifetime shown);

    /// Returns whether any page needs the wide dialog. A form with a side panel always gets it.
    protected boolean isWide() {
        return false;
    }

    /// Draws a page's side panel, if it has one.
    ///
    /// @param shown ends when the page is left or the window changes its language
    protected Optional<Node> openBeside(P page, Messages messages, Lifetime shown) {
        return Optional.empty();
    }

    /// Returns the title of the Next button; empty if the page leads no further.
    protected abstract Optional<Phrase> nextTitle(P page);

    /// Returns whether the page's input is complete and valid, so that [#advance] can be called.
    protected abstract boolean isComplete(P page);

    /// Processes the input of a complete page when the user presses Next.
    protected abstract void advance(P page);

    /// Converts an exception of the background work into the error to show.
    protected WizardError explain(P page, Throwable failure) {
        return WizardError.unexpected(failure);
    }

    /// Returns whether this is a final page, on which Cancel becomes Close.
    protected boolean isEnd(P page) {
        return false;
    }

    /// Runs `leave` when the user closes the wizard; a wizard may ask first.
    protected void beforeLeaving(Runnable leave) {
        leave.run();
    }

    /// Returns whether Back is allowed on this page.
    protected boolean leadsBack(P page) {
        return !isEnd(page);
    }

    /// Returns an additional button, e.g. to undo what the wizard has created.
    protected Optional<Remedy> extra(P page) {
        return Optional.empty();
    }

    /// Returns whether the [#extra] button is drawn as one that deletes something.
    protected boolean isExtraDestructive() {
        return true;
    }

    /// Returns whether Back jumps to the first page, because the pages in between no longer apply.
    protected boolean settlesPagesBefore(P page) {
        return false;
    }

    /// Registers the input properties, which outlive the pages. A change of one updates the buttons
    /// and clears the error.
    protected final void watch(List<? extends Observable> typed) {
        causes.addAll(typed);
        // Listens weakly, since a draft may keep the inputs after the wizard has closed.
        typed.forEach(input -> input.addListener(new WeakInvalidationListener(changed)));
    }

    /// Registers a value that is not user input, such as the cluster state. A change of it updates
    /// the wizard's buttons but, unlike an input, does not clear the displayed error message.
    protected final void observe(Observable cause) {
        causes.add(cause);
    }

    public final ReadOnlyObjectProperty<State<P>> state() {
        return state.getReadOnlyProperty();
    }

    public final P page() {
        return state.get().page();
    }

    /// Returns whether [#next] may advance: no work is pending, the page is complete, and any
    /// required confirmation is ticked.
    public final boolean isReady() {
        return state.get().waiting().isEmpty()
                && isComplete(page())
                && (agreed.get() || question().isEmpty());
    }

    /// Runs the listener now, and whenever the state, an input or an observed value changes.
    final void follow(Lifetime listening, Runnable listener) {
        InvalidationListener change = _ -> listener.run();
        var followed = new ArrayList<>(causes);
        followed.add(state);
        followed.forEach(cause -> cause.addListener(change));
        listening.atEnd(() -> followed.forEach(cause -> cause.removeListener(change)));
        listener.run();
    }

    final boolean hasPageBefore() {
        return !pagesBefore.isEmpty() && leadsBack(page());
    }

    public final boolean canGoBack() {
        return hasPageBefore() && state.get().waiting().isEmpty();
    }

    /// Advances from the current page; does nothing unless [#isReady] is true.
    public final void next() {
        if (isReady()) {
            advance(page());
        }
    }

    /// Returns to the previous page, keeping all input. Does nothing unless [#canGoBack] is true.
    public final void back() {
        if (!canGoBack()) {
            return;
        }
        if (settlesPagesBefore(page())) {
            startOver();
        } else {
            state.set(State.at(pagesBefore.pop()));
        }
    }

    /// Cancels pending work and returns to the first page, keeping all input.
    protected final void startOver() {
        var first = firstPage();
        newAttempt();
        pagesBefore.clear();
        state.set(State.at(first));
    }

    /// Returns whether the user may cancel the background work of a page.
    protected boolean canStop(P page) {
        return true;
    }

    /// Cancels pending work and stays on the current page.
    public void stop() {
        newAttempt();
        state.set(new State<>(page(), Optional.empty(), state.get().error()));
    }

    /// Cancels all background work and releases its resources.
    @Override
    public void close() {
        lifetime.close();
    }

    protected final void show(P page) {
        pagesBefore.push(page());
        state.set(State.at(page));
    }

    /// Returns to the previous page without cancelling the current attempt's background work or
    /// releasing its resources.
    protected final void dropPage() {
        state.set(State.at(pagesBefore.pop()));
    }

    protected final void fail(WizardError error) {
        state.set(new State<>(page(), Optional.empty(), Optional.of(error)));
    }

    /// Returns the page on which the wizard started.
    protected final P firstPage() {
        return pagesBefore.isEmpty() ? page() : pagesBefore.getLast();
    }

    /// Cancels the background work of the current attempt, releases its resources, and begins a new
    /// attempt.
    ///
    /// @return the new attempt's lifetime, with which to register the resources opened for it
    protected final Lifetime newAttempt() {
        attempt.close();
        attempt = lifetime.child();
        return attempt;
    }

    /// Runs background work as part of the current attempt; the page is disabled meanwhile.
    ///
    /// @param done gets the result on the FX thread, unless the attempt was cancelled
    protected final <T> void await(Phrase what, Callable<T> work, Consumer<? super T> done) {
        state.set(new State<>(page(), Optional.of(what), Optional.empty()));
        tasks.start("wizard", attempt, work, done, this::failed);
    }

    /// Runs background work without disabling the page.
    ///
    /// @param done gets the result on the FX thread, unless the wizard was closed
    protected final <T> void look(
            String what,
            Callable<T> work,
            Consumer<? super T> done,
            Consumer<? super Throwable> failed) {
        tasks.start(what, lifetime, work, done, failed);
    }

    private void failed(Throwable failure) {
        if (!(failure instanceof StepPlan.FailedException)) {
            LOG.error("{} broke off", getClass().getSimpleName(), failure);
        }
        fail(explain(page(), failure));
    }

    /// Clears the error, which no longer applies once the input has changed.
    private void forgetError() {
        if (state.get().error().isPresent()) {
            state.set(State.at(page()));
        }
    }

    /// The reason why a wizard cannot advance.
    ///
    /// @param words the original message of the server or operating system, with the request; may
    ///   be empty
    /// @param advice what to do next
    /// @param remedy a button that resolves the error
    public record WizardError(
            Phrase headline, Phrase words, Phrase advice, Optional<Remedy> remedy) {
        /// A button that offers a corrective action.
        ///
        /// @param loses whether the action destroys something irreversibly
        public record Remedy(Phrase title, Runnable run, boolean loses) {
            public Remedy(Phrase title, Runnable run) {
                this(title, run, false);
            }
        }

        public WizardError(Phrase headline, Phrase words, Phrase advice) {
            this(headline, words, advice, Optional.empty());
        }

        public WizardError(Phrase headline, String words, Phrase advice) {
            this(headline, Phrase.verbatim(words), advice);
        }

        /// Returns the error for a refusal that the model has put into words.
        public static WizardError refused(Throwable failure) {
            return failure instanceof StepPlan.FailedException known
                    ? new WizardError(known.words(), "", Phrase.of("wizard.correct"))
                    : unexpected(failure);
        }

        public static WizardError unexpected(Throwable failure) {
            return new WizardError(
                    Phrase.of("wizard.unexpected"),
                    ErrorTexts.details(failure),
                    Phrase.of("wizard.unexpected.advice"));
        }

        /// Returns a failure's error message, followed by the API request if a request failed.
        public static String wordsOf(Throwable failure) {
            return ErrorTexts.plain(failure);
        }
    }
}
