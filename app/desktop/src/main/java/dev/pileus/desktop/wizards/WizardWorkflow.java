package dev.pileus.desktop.wizards;

import dev.pileus.desktop.Lifetime;
import dev.pileus.desktop.Tasks;
import dev.pileus.desktop.i18n.Messages;
import dev.pileus.desktop.i18n.Phrase;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError.Remedy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import javafx.beans.InvalidationListener;
import javafx.beans.Observable;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Node;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The way through a wizard: which page is shown, what is awaited, why it does not go on. Each
/// wizard extends it with its pages and its work. Needs no window; for the FX thread.
///
/// @param <P> the pages, with what they show, apart from what the user types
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

    /// Whether the user has said yes to the question.
    final BooleanProperty agreed = new SimpleBooleanProperty();

    protected WizardWorkflow(Tasks tasks, P first) {
        this.tasks = tasks;
        this.state = new ReadOnlyObjectWrapper<>(State.at(first));
        observe(agreed);
    }

    /// Goes on after [#close]: what was typed is still there.
    public final void beginAgain() {
        lifetime = new Lifetime();
        stop();
    }

    /// Asks something before the cluster is changed.
    public final void askFirst(Phrase wanted) {
        question = Optional.of(wanted);
    }

    /// What is asked on the current page.
    final Optional<Phrase> question() {
        return question.filter(_ -> changesCluster(page()));
    }

    /// Whether going on from a page changes the cluster at once, without a plan that asks.
    protected boolean changesCluster(P page) {
        return false;
    }

    /// Where a wizard stands.
    ///
    /// @param waiting what it waits for; empty: for the user
    /// @param error why it did not get further
    public record State<P>(P page, Optional<Phrase> waiting, Optional<WizardError> error) {
        static <P> State<P> at(P page) {
            return new State<>(page, Optional.empty(), Optional.empty());
        }
    }

    public abstract Phrase title();

    /// The steps as the user counts them; a step may have several pages.
    protected abstract List<Phrase> steps();

    /// Which of the steps a page belongs to.
    protected abstract Phrase step(P page);

    /// Draws a page.
    ///
    /// @param shown ends when the page is left or the window changes its language
    protected abstract Node open(P page, Messages messages, Lifetime shown);

    /// Returns whether a page needs the room that otherwise only one with something beside it gets.
    protected boolean isWide(P page) {
        return false;
    }

    /// Draws what stands beside a page.
    ///
    /// @param shown ends when the page is left or the window changes its language
    protected Optional<Node> openBeside(P page, Messages messages, Lifetime shown) {
        return Optional.empty();
    }

    /// What the button says that leads on; empty where no way leads on.
    protected abstract Optional<Phrase> nextTitle(P page);

    /// Whether the page holds all that [#advance] needs.
    protected abstract boolean isComplete(P page);

    /// Goes on with what a complete page holds.
    protected abstract void advance(P page);

    /// What is said when work broke off in a way that nobody foresaw.
    protected WizardError explain(P page, Throwable failure) {
        return WizardError.unexpected(failure);
    }

    /// Whether all is done on this page: Cancel only closes the wizard.
    protected boolean isEnd(P page) {
        return false;
    }

    /// Whether a way leads back from this page.
    protected boolean leadsBack(P page) {
        return !isEnd(page);
    }

    /// A further button, e.g. to take back what the wizard has made.
    protected Optional<Remedy> extra(P page) {
        return Optional.empty();
    }

    /// Whether Back leads to the first page: what was answered in between is settled.
    protected boolean settlesPagesBefore(P page) {
        return false;
    }

    /// Names what the user types and chooses. It outlives the pages, and changing it takes an error
    /// away.
    protected final void watch(List<? extends Observable> typed) {
        causes.addAll(typed);
        typed.forEach(input -> input.addListener(changed));
    }

    /// Names what else decides which buttons there are.
    protected final void observe(Observable cause) {
        causes.add(cause);
    }

    public final ReadOnlyObjectProperty<State<P>> state() {
        return state.getReadOnlyProperty();
    }

    public final P page() {
        return state.get().page();
    }

    /// Whether [#next] would do something.
    public final boolean isReady() {
        return state.get().waiting().isEmpty()
                && isComplete(page())
                && (agreed.get() || question().isEmpty());
    }

    /// Runs now, and whenever the page changes, something that the user types, or what else decides
    /// on the buttons.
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

    public final void next() {
        if (isReady()) {
            advance(page());
        }
    }

    /// To the page before, with all that was typed there.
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

    /// To the first page, with all that was typed.
    protected final void startOver() {
        var first = firstPage();
        newAttempt();
        pagesBefore.clear();
        state.set(State.at(first));
    }

    /// Whether what is awaited on a page can be given up.
    protected boolean canStop(P page) {
        return true;
    }

    /// No longer waits; the page stays.
    public void stop() {
        newAttempt();
        state.set(new State<>(page(), Optional.empty(), state.get().error()));
    }

    /// Ends what is under way.
    @Override
    public void close() {
        lifetime.close();
    }

    protected final void show(P page) {
        pagesBefore.push(page());
        state.set(State.at(page));
    }

    protected final void fail(WizardError error) {
        state.set(new State<>(page(), Optional.empty(), Optional.of(error)));
    }

    /// The first page that was shown.
    protected final P firstPage() {
        return pagesBefore.isEmpty() ? page() : pagesBefore.getLast();
    }

    /// Gives up what is under way.
    ///
    /// @return ends when this attempt is given up as well; whatever is opened for it belongs to it
    protected final Lifetime newAttempt() {
        attempt.close();
        attempt = lifetime.child();
        return attempt;
    }

    /// Works in the background, as part of the newest attempt, while the page waits.
    ///
    /// @param done gets the result on the FX thread, unless the attempt was given up
    protected final <T> void await(Phrase what, Callable<T> work, Consumer<? super T> done) {
        state.set(new State<>(page(), Optional.of(what), Optional.empty()));
        tasks.start("wizard", attempt, work, done, this::failed);
    }

    /// Looks for something in the background while the user goes on.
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
        LOG.error("{} broke off", getClass().getSimpleName(), failure);
        fail(explain(page(), failure));
    }

    /// Once something else was typed, what went wrong before is no longer true.
    private void forgetError() {
        if (state.get().error().isPresent()) {
            state.set(State.at(page()));
        }
    }

    /// Why a wizard does not go on.
    ///
    /// @param words the server's or the system's own, with the request; may be empty
    /// @param advice what to do next
    /// @param remedy what the wizard can do about it
    public record WizardError(
            Phrase headline, Phrase words, Phrase advice, Optional<Remedy> remedy) {
        /// A button.
        ///
        /// @param loses whether something is lost for good
        public record Remedy(Phrase title, Runnable run, boolean loses) {
            public Remedy(Phrase title, Runnable run) {
                this(title, run, false);
            }
        }

        /// Whether nothing has failed: the user has to say yes to a loss.
        public boolean isQuestion() {
            return remedy.filter(Remedy::loses).isPresent();
        }

        public WizardError(Phrase headline, Phrase words, Phrase advice) {
            this(headline, words, advice, Optional.empty());
        }

        public WizardError(Phrase headline, String words, Phrase advice) {
            this(headline, Phrase.verbatim(words), advice);
        }

        public static WizardError unexpected(Throwable failure) {
            return new WizardError(
                    Phrase.of("wizard.unexpected"),
                    wordsOf(failure),
                    Phrase.of("wizard.unexpected.advice"));
        }

        /// What an exception says of itself.
        public static String wordsOf(Throwable failure) {
            return failure.getMessage() == null
                    ? failure.getClass().getSimpleName()
                    : failure.getMessage();
        }
    }
}
