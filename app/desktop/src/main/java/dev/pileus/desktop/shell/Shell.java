package dev.pileus.desktop.shell;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.actions.Actions;
import dev.pileus.desktop.actions.Actions.Selection;
import dev.pileus.desktop.alerts.Alerts;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.search.Search;
import dev.pileus.desktop.search.Search.SearchHit;
import dev.pileus.desktop.search.Search.SearchSource;
import dev.pileus.desktop.search.SearchQuery;
import dev.pileus.desktop.shell.TopBarController.ProjectChoice;
import dev.pileus.desktop.theme.Look;
import dev.pileus.desktop.theme.Screens;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.scene.Node;

/// The model of the main window. Features add their content to it, and the window can be rebuilt
/// from it at any time, in any language. FX thread only.
public final class Shell {
    /// The ID of the action that shows the log of this program.
    public static final String OPEN_LOG = "log.open";

    private final Clock clock;
    private final Look look;
    private final Actions actions;
    private final Selection selection;
    private final Views views = new Views();
    private final Clusters clusters = new Clusters();
    private final ProjectChoice projects = new ProjectChoice();
    private final Search search = new Search();
    private final ReadOnlyObjectWrapper<Messages> messages;
    private final ObjectProperty<Optional<WindowNotice>> banner =
            new SimpleObjectProperty<>(Optional.empty());
    private final ObjectProperty<Optional<Pill>> mark = empty();
    private final ObjectProperty<Optional<Pill>> quorum = empty();
    private final ObjectProperty<Optional<Pill>> health = empty();
    private final ObjectProperty<Optional<Phrase>> worstFinding = empty();
    private final Alerts alerts = new Alerts();
    private final ObjectProperty<Optional<Pill>> rolling = empty();
    private final ObjectProperty<Optional<Content>> inspector = empty();
    private final ObjectProperty<Optional<Content>> activity = empty();
    private final ObjectProperty<Optional<Content>> welcome =
            new SimpleObjectProperty<>(Optional.of(this::welcome));
    private final ObjectProperty<Optional<Content>> dialog = empty();
    private final UnfinishedWork unfinished = new UnfinishedWork(dialog);
    private final BooleanProperty inspectorOpen = new SimpleBooleanProperty(true);
    private final BooleanProperty inspectorNeeded = new SimpleBooleanProperty();
    private final BooleanProperty activityOpen = new SimpleBooleanProperty();
    private final BooleanProperty detailsOpen = new SimpleBooleanProperty();
    private final NoticeBoard noticeBoard = new NoticeBoard();
    private final ObservableList<WindowNotice> notices = noticeBoard.all();
    private final ObservableList<Phrase> waits = FXCollections.observableArrayList();

    /// Creates the model of an empty window.
    ///
    /// @param clock supplies the current time for relative dates in texts
    public Shell(Clock clock, Language language, Look look, Actions actions, Selection selection) {
        this.clock = clock;
        this.look = look;
        this.actions = actions;
        this.selection = selection;
        this.messages = new ReadOnlyObjectWrapper<>(new Messages(language, clock));
        actions.whenHindered(this::hint);
        var forever = new Lifetime();
        search.add(new ActionSource(this), forever);
        search.add(new ViewSource(views), forever);
        views.follow(selection, forever);
        search.add(new SettingSource(this), forever);
    }

    public Look look() {
        return look;
    }

    public Actions actions() {
        return actions;
    }

    public Selection selection() {
        return selection;
    }

    public Views views() {
        return views;
    }

    public Clusters clusters() {
        return clusters;
    }

    /// Returns the project selection, which filters the tables.
    public ProjectChoice projects() {
        return projects;
    }

    /// Returns the search behind the field in the top bar.
    public Search search() {
        return search;
    }

    /// The texts in the window's language. Changing the language rebuilds the window.
    public ReadOnlyObjectProperty<Messages> messages() {
        return messages.getReadOnlyProperty();
    }

    /// Switches texts and fonts to a language, which rebuilds the window.
    public void speak(Language language) {
        if (messages.get().language() != language) {
            look.show(language);
            messages.set(new Messages(language, clock));
        }
    }

    /// Returns the open connection's label, e.g. production; empty if the user has set none.
    public ObjectProperty<Optional<Pill>> mark() {
        return mark;
    }

    /// Returns the label that shows whether the database survives another member failure; empty
    /// while unknown.
    public ObjectProperty<Optional<Pill>> quorum() {
        return quorum;
    }

    /// Returns the label with the progress of a rolling maintenance; empty while there is none.
    public ObjectProperty<Optional<Pill>> rolling() {
        return rolling;
    }

    /// Returns the top bar's label with the worst finding of the health checks; empty until they
    /// have run.
    public ObjectProperty<Optional<Pill>> health() {
        return health;
    }

    /// Returns what the window's title begins with; empty while all is well.
    public ObjectProperty<Optional<Phrase>> worstFinding() {
        return worstFinding;
    }

    /// Returns the alerts for a user who works in another window.
    public Alerts alerts() {
        return alerts;
    }

    /// Returns the content of the inspector pane; empty while nothing is selected.
    public ObjectProperty<Optional<Content>> inspector() {
        return inspector;
    }

    public BooleanProperty inspectorOpen() {
        return inspectorOpen;
    }

    /// Whether the inspector's pane is shown even if it is closed or nothing is selected.
    public BooleanProperty inspectorNeeded() {
        return inspectorNeeded;
    }

    /// Returns the content of the activity pane at the bottom of the window.
    public ObjectProperty<Optional<Content>> activity() {
        return activity;
    }

    public BooleanProperty activityOpen() {
        return activityOpen;
    }

    /// Whether plans show their reasons, steps and commands unfolded.
    public BooleanProperty detailsOpen() {
        return detailsOpen;
    }

    /// Returns the welcome page, which the window shows while no cluster is open.
    public ObjectProperty<Optional<Content>> welcome() {
        return welcome;
    }

    /// Sets how long a notice of success is shown; 12 seconds by default.
    public void showSuccessesFor(Duration time) {
        noticeBoard.showSuccessesFor(time);
    }

    NoticeBoard noticeBoard() {
        return noticeBoard;
    }

    public void hideSuccess() {
        noticeBoard.hideSuccess();
    }

    /// Returns the notices, newest last, including successes that are no longer shown.
    public ObservableList<WindowNotice> notices() {
        return notices;
    }

    /// Returns the modal dialog that covers the window; empty if none is open.
    public ObjectProperty<Optional<Content>> dialog() {
        return dialog;
    }

    public UnfinishedWork unfinished() {
        return unfinished;
    }

    /// Shows a progress message in the top bar until the returned handle is closed.
    public Wait await(Phrase what) {
        waits.add(what);
        return () -> waits.remove(what);
    }

    /// Runs an action, or shows a notice with the reason why it is currently unavailable.
    public void perform(Action action, Subject entity) {
        actions.perform(action, entity);
    }

    public void closeDialog() {
        dialog.set(Optional.empty());
    }

    /// Returns the notice that stays in reach while a dialog is open.
    public ObjectProperty<Optional<WindowNotice>> banner() {
        return banner;
    }

    /// Shows for a while why a click or a key has had no effect.
    public void hint(Phrase reason) {
        noticeBoard.hint(WindowNotice.of(Tone.CAUTION, reason));
    }

    /// Shows a notice that consists of one text.
    public void tell(Tone tone, Phrase text) {
        tell(WindowNotice.of(tone, text));
    }

    /// Shows a notice about the open cluster, if any. Add one about anything else to [#notices].
    public void tell(WindowNotice notice) {
        noticeBoard.tell(notice, clusters().open().get().isPresent());
    }

    /// Records that no cluster is open.
    public void leaveCluster() {
        clusters().open().get().ifPresent(left -> noticeBoard.leaveCluster(left.name()));
        clusters().open().set(Optional.empty());
    }

    /// Shows a page of the guide, such as `map.md`, in a dialog.
    public void showGuide(String page) {
        dialog.set(Optional.of(HelpDialog.guide(this, GuideView::packaged, page)));
    }

    /// Shows a problem in a dialog.
    public void explain(Problem problem) {
        dialog.set(
                Optional.of((texts, _) ->
                        Screens.SHELL_PROBLEM.open(
                                texts,
                                new ProblemController(
                                        problem, texts, () -> dialog.set(Optional.empty())))));
    }

    public ObservableList<Phrase> waits() {
        return waits;
    }

    private Node welcome(Messages texts, Lifetime lifetime) {
        return Screens.SHELL_WELCOME.open(texts, new WelcomeController(this, texts, lifetime));
    }

    private static <T> ObjectProperty<Optional<T>> empty() {
        return new SimpleObjectProperty<>(Optional.empty());
    }

    /// A handle that removes a progress message when it is closed.
    @FunctionalInterface
    public interface Wait extends AutoCloseable {
        @Override
        void close();
    }

    /// The clusters listed by the cluster picker and the welcome page. FX thread only.
    public static final class Clusters {
        private final ObservableList<ClusterEntry> offered = FXCollections.observableArrayList();
        private final ObjectProperty<Optional<ClusterEntry>> open =
                new SimpleObjectProperty<>(Optional.empty());
        private Consumer<ClusterEntry> opener = _ -> {};
        private Consumer<String> connector = _ -> {};

        /// Returns the modifiable list of the clusters that can be opened, which the cluster picker
        /// and the welcome page show.
        public ObservableList<ClusterEntry> offered() {
            return offered;
        }

        /// Returns the cluster that the window shows; empty while it shows the welcome page.
        public ObjectProperty<Optional<ClusterEntry>> open() {
            return open;
        }

        public Optional<String> openName() {
            return open.get().map(ClusterEntry::name);
        }

        /// Sets the handler that opens a cluster picked by the user.
        public void openWith(Consumer<ClusterEntry> opener) {
            this.opener = opener;
        }

        /// Sets the handler that connects with a trust token or an address that the user has typed.
        public void connectWith(Consumer<String> connector) {
            this.connector = connector;
        }

        void connect(String typed) {
            connector.accept(typed);
        }

        void pick(ClusterEntry entry) {
            opener.accept(entry);
        }
    }

    /// Finds views by their names.
    private static final class ViewSource implements SearchSource {
        private final Views views;

        ViewSource(Views views) {
            this.views = views;
        }

        @Override
        public Stream<SearchHit> find(SearchQuery query, Messages messages) {
            return views.all().stream().flatMap(view -> hit(view, query, messages));
        }

        private Stream<SearchHit> hit(View view, SearchQuery query, Messages messages) {
            var title = messages.text(view.title());
            return query.distance(title).stream()
                    .mapToObj(distance ->
                            new SearchHit(
                                    view.icon(),
                                    title,
                                    messages.text("shell.search.view"),
                                    distance,
                                    () -> views.show(view.place())));
        }
    }
}
