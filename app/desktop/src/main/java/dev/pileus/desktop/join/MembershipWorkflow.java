package dev.pileus.desktop.join;

import dev.pileus.client.ClientException;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.change.Proposal;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.context.RequestReader;
import dev.pileus.desktop.join.MembershipPage.Checks;
import dev.pileus.desktop.join.MembershipPage.ItsData;
import dev.pileus.desktop.join.MembershipPage.NewServer;
import dev.pileus.desktop.join.MembershipPage.OwnSettings;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.WizardWorkflow;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.Planner;
import dev.pileus.model.join.MembershipRequest;
import dev.pileus.model.join.server.JoiningServer;
import dev.pileus.model.join.token.MemberSettings;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.scene.Node;

/// The wizard that checks a server, and proposes its join or the replacement of a dead member by
/// it.
final class MembershipWorkflow extends WizardWorkflow<MembershipPage> {
    private static final Phrase SERVER = Phrase.of("join.step.server");
    private static final Phrase HOST = Phrase.of("join.step.host");
    private static final Phrase SETTINGS = Phrase.of("join.step.settings");
    private static final Phrase CHECK = Phrase.of("join.step.check");
    private static final Phrase DATA = Phrase.of("join.step.data");
    private static final Phrase CONTINUE = Phrase.of("wizard.next");
    private static final Phrase REVIEW = Phrase.of("join.next.review");
    private static final Phrase ASKING = Phrase.of("join.wait.check");

    private final ClusterContext context;
    private final MembershipInputs inputs;
    private final List<MembershipForms.OtherWay> otherWays;
    private final Consumer<Exit> finished;

    /// The servers by their trust tokens, each of which works only once.
    private final Map<String, JoiningServer> redeemed = new ConcurrentHashMap<>();

    /// What the wizard closes for.
    private interface Exit {
        /// Opens the next dialog, from which `reopen` leads back to the wizard.
        void take(Runnable reopen);
    }

    private MembershipWorkflow(
            ClusterContext context,
            MembershipInputs inputs,
            List<MembershipForms.OtherWay> otherWays,
            Consumer<Exit> finished) {
        super(context.tasks(), new NewServer());
        this.context = context;
        this.inputs = inputs;
        this.otherWays = otherWays;
        this.finished = finished;
        watch(inputs.typed());
    }

    /// Opens the wizard, unless the connection is read-only.
    static void start(
            ClusterContext context,
            MembershipInputs inputs,
            List<MembershipForms.OtherWay> otherWays) {
        context.<Exit>ask(
                done -> new MembershipWorkflow(context, inputs, otherWays, done), Exit::take);
    }

    /// Leaves for the host access once the wizard has closed, and checks again afterwards.
    private void editHostAccess(Runnable reopen) {
        Runnable back =
                () -> {
                    reopen.run();
                    checkAgain();
                };
        FxThread.later(() -> context.visit("services.hosts", back));
    }

    /// A failed run has changed what its plan rests on, so each further attempt passes the checks
    /// anew.
    private void propose(Proposal proposal, Runnable reopen) {
        Runnable edit =
                () -> {
                    inputs.markBegun();
                    reopen.run();
                    startOver();
                };
        Runnable retry =
                () -> {
                    edit.run();
                    readOffers(this::check);
                };
        context.plans().propose(proposal.editedBy(edit).retriedBy(retry));
    }

    @Override
    public Phrase title() {
        return inputs.replaces
                ? Phrase.of("joining.replace.title", inputs.name())
                : Phrase.of("join.title");
    }

    @Override
    protected List<Phrase> steps() {
        return inputs.replaces
                ? List.of(HOST, CHECK, DATA, reviewStep())
                : List.of(SERVER, SETTINGS, CHECK, reviewStep());
    }

    @Override
    protected Phrase reviewStep() {
        return Phrase.of(inputs.replaces ? "join.step.replace" : "join.step.join");
    }

    @Override
    protected Phrase step(MembershipPage page) {
        return switch (page) {
            case NewServer _ -> inputs.replaces ? HOST : SERVER;
            case OwnSettings _ -> inputs.replaces ? HOST : SETTINGS;
            case Checks _ -> CHECK;
            case ItsData _ -> DATA;
        };
    }

    @Override
    protected Node open(MembershipPage page, Messages messages, Lifetime shown) {
        var forms = new MembershipForms(inputs, new Form(messages, shown));
        var tables = new MembershipTables(messages, () -> finished.accept(this::editHostAccess));
        return switch (page) {
            case NewServer _ ->
                    inputs.replaces ? forms.newHost() : forms.server(context.image(), otherWays);
            case OwnSettings(var offers) -> forms.settings(offers);
            case Checks checks -> tables.checks(checks.plan(), this::checkAgain);
            case ItsData(var checks) -> tables.data(checks.plan());
        };
    }

    @Override
    protected Optional<Phrase> nextTitle(MembershipPage page) {
        return Optional.of(
                switch (page) {
                    case NewServer _ -> CONTINUE;
                    case OwnSettings _ -> Phrase.of("join.next.check");
                    case Checks checks when !checks.havePassed() -> Phrase.of("join.next.again");
                    case Checks _ -> inputs.replaces ? CONTINUE : REVIEW;
                    case ItsData _ -> REVIEW;
                });
    }

    @Override
    protected boolean isComplete(MembershipPage page) {
        return switch (page) {
            case NewServer _ -> inputs.describeServer(context.image());
            case OwnSettings _ -> inputs.keys.fault().isEmpty();
            case Checks _, ItsData _ -> true;
        };
    }

    @Override
    protected void advance(MembershipPage page) {
        switch (page) {
            case NewServer _ when inputs.usesBackups.get() ->
                    inputs.store.check(this::await, this::fail, this::useStore);
            case NewServer _ -> readOffers(() -> {});
            case OwnSettings _ -> check();
            case Checks checks when !checks.havePassed() -> checkAgain();
            case Checks checks when inputs.replaces -> show(new ItsData(checks));
            case Checks checks -> finished.accept(reopen -> propose(checks.proposal(), reopen));
            case ItsData(var checks) ->
                    finished.accept(reopen -> propose(checks.proposal(), reopen));
        }
    }

    private void useStore(String location) {
        inputs.useStore(location);
        readOffers(() -> {});
    }

    /// Shows the settings, and runs `then`. Shows the checks instead if no setting matters: the
    /// server is refused at once, or has joined in an earlier run.
    private void readOffers(Runnable then) {
        var image = context.image();
        read(
                inputs::requestOfDefaults,
                checks ->
                        checks.plan()
                                .review()
                                .ifPresentOrElse(
                                        review ->
                                                await(
                                                        ASKING,
                                                        () ->
                                                                MemberSettings.read(
                                                                        context.server(), image),
                                                        others -> {
                                                            show(
                                                                    new OwnSettings(
                                                                            new OwnKeyInputs.Offers(
                                                                                    review,
                                                                                    others)));
                                                            then.run();
                                                        }),
                                        () -> show(checks)));
    }

    private void check() {
        read(inputs::request, this::show);
    }

    /// Repeats the step that has led to the checks. Their page is left first, so that its plan
    /// cannot be used after a failure to read a newer one.
    private void checkAgain() {
        dropPage();
        advance(page());
    }

    /// Identifies the server anew, since a remedy may have changed its certificate, and reads a
    /// plan.
    private void read(Function<JoiningServer, MembershipRequest> request, Consumer<Checks> done) {
        var reader = RequestReader.of(context);
        newAttempt();
        await(
                ASKING,
                identification(reader),
                server -> {
                    var wanted = request.apply(server);
                    await(ASKING, () -> checks(wanted, reader), done);
                });
    }

    private Callable<JoiningServer> identification(RequestReader reader) {
        var name = inputs.name();
        var connection = inputs.connection();
        var token = inputs.token();
        Function<String, JoiningServer> identify =
                secret ->
                        MembershipRequest.identify(
                                name, connection, secret, reader.sources(), reader.image());
        return () ->
                token.isEmpty() ? identify.apply("") : redeemed.computeIfAbsent(token, identify);
    }

    private static Checks checks(MembershipRequest request, RequestReader reader) {
        var facts = Planner.read(request, reader.sources(), reader.image());
        return new Checks(facts.get(request), Proposal.of(request).with(facts));
    }

    @Override
    protected WizardError explain(MembershipPage page, Throwable failure) {
        return failure instanceof ClientException
                ? new WizardError(
                        Phrase.of("join.check.failed"),
                        ErrorTexts.of(failure),
                        Phrase.of("join.check.failed.advice"))
                : WizardError.refused(failure);
    }
}
