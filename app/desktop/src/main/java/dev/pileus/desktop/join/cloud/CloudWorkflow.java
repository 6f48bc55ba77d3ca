package dev.pileus.desktop.join.cloud;

import dev.pileus.cloud.plan.CloudBuild;
import dev.pileus.cloud.plan.Survey;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.shell.FocusScroll;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.desktop.wizards.WizardWorkflow;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError;
import dev.pileus.model.join.cloud.BuildProgress;
import dev.pileus.model.join.cloud.CloudChoices;
import dev.pileus.model.join.cloud.CloudReview;
import dev.pileus.model.join.cloud.CloudTarget;
import dev.pileus.model.join.cloud.NoticeTexts;
import dev.pileus.model.join.cloud.ServerSearch;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;

/// The wizard that finds servers on the local network, collects their disk and network settings,
/// and builds or extends a cluster with them.
final class CloudWorkflow extends WizardWorkflow<CloudWorkflow.Page> {
    private final Shell shell;
    private final Tasks tasks;
    private final CloudTarget target;
    private final ServerSearch search;
    private final SearchSession session;
    private final Consumer<CloudTarget.Result> finished;
    private final Lifetime lifetime = new Lifetime();
    private final String setupId = UUID.randomUUID().toString();

    /// The user's disk and network choices; holds null until the first page has been left.
    private final ObjectProperty<CloudChoices> choices = new SimpleObjectProperty<>();

    /// The progress of the cluster build; holds null until the first build starts.
    private final ObjectProperty<BuildProgress> progress = new SimpleObjectProperty<>();

    private final BooleanProperty confirmed = new SimpleBooleanProperty();
    private final BooleanProperty running = new SimpleBooleanProperty();

    /// The outcome of a build that has succeeded; only saving the connection can still fail.
    private Optional<CloudBuild.Outcome> built = Optional.empty();

    enum Page {
        FIND,
        DISKS,
        NETWORK,
        REVIEW,
        BUILD;

        Phrase title() {
            return Phrase.of("cloud.step." + name().toLowerCase(Locale.ROOT));
        }
    }

    /// Creates the wizard and starts the search for servers.
    CloudWorkflow(
            Shell shell,
            Tasks tasks,
            ServerSearch search,
            CloudTarget target,
            Consumer<CloudTarget.Result> finished) {
        super(tasks, Page.FIND);
        this.shell = shell;
        this.tasks = tasks;
        this.search = search;
        this.target = target;
        this.finished = finished;
        session = new SearchSession(search, tasks, lifetime);
        List.of(session.servers, session.checking, choices, confirmed, running)
                .forEach(this::observe);
        choices.addListener((_, before, now) -> {
            if (before == null || !new CloudReview(now).erasesTheSameAs(new CloudReview(before))) {
                confirmed.set(false);
            }
        });
        lifetime.follow(state(), state -> session.pause(state.page() != Page.FIND));
        shell.unfinished().add(Phrase.of("cloud.build.loss"), running::get, lifetime);
        session.start();
    }

    @Override
    public Phrase title() {
        return Phrase.of(target.isNew() ? "cloud.title.build" : "cloud.title.add");
    }

    @Override
    protected List<Phrase> steps() {
        return Stream.of(Page.values()).map(Page::title).toList();
    }

    @Override
    protected Phrase step(Page page) {
        return page.title();
    }

    @Override
    protected Node open(Page page, Messages messages, Lifetime shown) {
        var node =
                switch (page) {
                    case FIND -> new FindPage(session, messages, shown).draw();
                    case DISKS -> new DisksPage(choices, messages, shown).draw();
                    case NETWORK -> new NetworkPage(choices, messages, shown).draw();
                    case REVIEW -> new ReviewPage(review(), tasks, messages, shown).draw(confirmed);
                    case BUILD -> new BuildPage(messages, shown).draw(progress, running, session);
                };
        FocusScroll.follow(node, shown);
        return node;
    }

    @Override
    protected boolean isWide() {
        return true;
    }

    @Override
    protected Optional<Phrase> nextTitle(Page page) {
        return switch (page) {
            case FIND -> Optional.of(Phrase.of(isResumed() ? "cloud.next.resume" : "wizard.next"));
            case DISKS, NETWORK -> Optional.of(Phrase.of("wizard.next"));
            case REVIEW ->
                    Optional.of(
                            Phrase.of(
                                    review().erasures().isEmpty()
                                            ? "cloud.next.build"
                                            : "cloud.next.erase"));
            case BUILD ->
                    running.get() ? Optional.empty() : Optional.of(Phrase.of("cloud.next.again"));
        };
    }

    @Override
    protected boolean isComplete(Page page) {
        return switch (page) {
            case FIND -> !session.checking.get() && session.servers.get().ready().isPresent();
            case DISKS -> !choices.get().lacksConsent();
            case NETWORK -> true;
            case REVIEW -> review().allowsBuild(confirmed.get());
            case BUILD -> !running.get();
        };
    }

    @Override
    protected boolean changesCluster(Page page) {
        return page == Page.REVIEW;
    }

    @Override
    protected boolean isEnd(Page page) {
        return page == Page.BUILD;
    }

    @Override
    protected boolean leadsBack(Page page) {
        return !running.get() && built.isEmpty();
    }

    @Override
    protected boolean settlesPagesBefore(Page page) {
        return page == Page.BUILD;
    }

    @Override
    protected void advance(Page page) {
        switch (page) {
            case FIND -> choose(session.servers.get().ready().orElseThrow());
            case DISKS -> show(Page.NETWORK);
            case NETWORK -> show(Page.REVIEW);
            case REVIEW -> build(() -> show(Page.BUILD));
            case BUILD -> built.ifPresentOrElse(this::finish, this::checkAgain);
        }
    }

    @Override
    protected void beforeLeaving(Runnable leave) {
        if (running.get()) {
            shell.unfinished().beforeClosing(Phrase.of("cloud.build.loss"), leave);
        } else {
            leave.run();
        }
    }

    @Override
    protected WizardError explain(Page page, Throwable failure) {
        return built.isPresent()
                ? error(Phrase.of("cloud.build.unsaved"), NoticeTexts.of(failure))
                : error(Phrase.of("cloud.build.failed"), NoticeTexts.of(failure));
    }

    @Override
    public void close() {
        super.close();
        lifetime.close();
    }

    private CloudReview review() {
        return new CloudReview(choices.get());
    }

    private boolean isResumed() {
        return !session.servers.get().unfinished().isEmpty();
    }

    private void choose(Survey survey) {
        boolean resumed = isResumed();
        choices.set(
                choices.get() == null
                        ? CloudChoices.proposed(survey, setupId)
                        : choices.get().forServers(survey));
        show(Page.DISKS);
        if (resumed) {
            show(Page.NETWORK);
            show(Page.REVIEW);
        }
    }

    /// Starts building the cluster in the background with the reviewed choices.
    ///
    /// @param showPage switches to the progress page, or refreshes its buttons
    private void build(Runnable showPage) {
        var review = review();
        boolean erases = confirmed.get();
        var consent = consent();
        progress.set(BuildProgress.of(review.plan()));
        running.set(true);
        showPage.run();
        // Discards the servers' check results, since the build changes the servers.
        session.expire();
        look(
                "build a cluster",
                () ->
                        target.build(
                                review,
                                erases,
                                consent,
                                now -> FxThread.run(() -> progress.set(now))),
                this::ended,
                failure -> failed(explain(Page.BUILD, failure)));
    }

    private void ended(CloudBuild.Outcome outcome) {
        var failure = BuildProgress.failure(outcome);
        if (failure.isPresent()) {
            failed(error(failure.get().headline(), failure.get().detail()));
        } else {
            built = Optional.of(outcome);
            running.set(false);
            finish(outcome);
        }
    }

    private void failed(WizardError error) {
        progress.set(progress.get().stopped());
        running.set(false);
        fail(error);
    }

    private void finish(CloudBuild.Outcome outcome) {
        await(Phrase.of("cloud.build.saving"), () -> target.finish(outcome), finished);
    }

    /// Checks the servers again after a failed build and retries it, unless that would erase a disk
    /// without consent.
    private void checkAgain() {
        var before = choices.get();
        await(
                Phrase.of("cloud.find.checking"),
                () -> new CloudReview(before.afterFailure(search.survey())),
                now -> {
                    var obstacles = now.choices().obstacles();
                    if (obstacles.isPresent()) {
                        fail(error(obstacles.get().headline(), obstacles.get().detail()));
                        return;
                    }
                    boolean covered = now.erasesNoMoreThan(new CloudReview(before));
                    choices.set(now.choices());
                    confirmed.set(covered);
                    if (covered) {
                        build(this::stop);
                    } else {
                        dropPage();
                    }
                });
    }

    private static WizardError error(Phrase headline, Phrase reason) {
        return new WizardError(headline, "", reason);
    }
}
