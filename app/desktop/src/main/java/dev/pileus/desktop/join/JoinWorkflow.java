package dev.pileus.desktop.join;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.join.InvitationProgress.Life;
import dev.pileus.desktop.join.JoinInputs.Way;
import dev.pileus.desktop.wizards.WizardWorkflow;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError.Remedy;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.SandboxProgram;
import dev.pileus.model.join.token.JoinInvitation;
import dev.pileus.model.join.token.JoinRequest;
import dev.pileus.model.join.token.JoinStep;
import dev.pileus.model.join.token.MemberSettings;
import dev.pileus.model.join.token.RemoteJoin;
import dev.pileus.model.members.tokens.ExpectedMember;
import dev.pileus.model.members.tokens.JoinInstructions;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ChangeListener;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;

/// The wizard that adds a member without checks: asks for its name and settings, issues a join
/// token and follows the join.
final class JoinWorkflow extends WizardWorkflow<JoinPage> {
    private final ChangeListener<ClusterImage> becoming = (_, _, _) -> updateInvitationState();
    private final ObservableValue<ClusterImage> cluster;
    private final InvitationService service;
    private final Connector connector;
    private final Runnable leave;

    /// The server name in the latest token, which is revoked if the user goes back and changes the
    /// name.
    private Optional<String> invited = Optional.empty();

    /// Whether the wizard was reopened for a join token issued earlier, so that the user has not
    /// yet confirmed a change in this wizard.
    private boolean reopened;

    final ObjectProperty<Life> life = new SimpleObjectProperty<>(Life.OPEN);

    /// The existing members' values of the member-specific configuration keys; empty until they are
    /// read.
    final ObjectProperty<Optional<MemberSettings>> settings =
            new SimpleObjectProperty<>(Optional.empty());

    final JoinInputs inputs;

    /// Creates the wizard that adds a member, on its first page.
    ///
    /// @param leave closes the wizard
    JoinWorkflow(
            ObservableValue<ClusterImage> cluster,
            InvitationService service,
            Connector connector,
            Tasks tasks,
            JoinInputs inputs,
            Runnable leave) {
        super(tasks, new JoinPage.Member());
        this.cluster = cluster;
        this.service = service;
        this.connector = connector;
        this.leave = leave;
        this.inputs = inputs;
        watch(inputs.typed());
        observe(cluster);
        observe(life);
        observe(inputs.way);
        state().addListener(_ -> updateInvitationState());
        cluster.addListener(becoming);
    }

    @Override
    public void close() {
        cluster.removeListener(becoming);
        super.close();
    }

    /// Closes the wizard and opens the cluster settings with the limits on database voters and
    /// stand-bys.
    void showDatabaseSettings() {
        leave.run();
        service.showDatabaseSettings();
    }

    private void updateInvitationState() {
        if (page() instanceof JoinPage.Join join) {
            life.set(join.progress().life(image()));
        }
    }

    /// Returns a wizard that opens on the join progress page of a token that was issued earlier.
    static JoinWorkflow of(
            JoinInvitation invitation,
            ObservableValue<ClusterImage> cluster,
            InvitationService service,
            Connector connector,
            Tasks tasks,
            Runnable leave) {
        var workflow =
                new JoinWorkflow(
                        cluster,
                        service,
                        connector,
                        tasks,
                        new JoinInputs(cluster.getValue(), ""),
                        leave);
        workflow.inputs.fill(invitation.placement());
        workflow.reopened = true;
        workflow.show(invitation);
        return workflow;
    }

    private ClusterImage image() {
        return cluster.getValue();
    }

    ObservableValue<ClusterImage> cluster() {
        return cluster;
    }

    @Override
    public Phrase title() {
        return Phrase.of("join.title");
    }

    @Override
    protected List<Phrase> steps() {
        return JoinTitles.steps(inputs);
    }

    @Override
    protected Phrase step(JoinPage page) {
        return JoinTitles.step(page);
    }

    @Override
    protected Node open(JoinPage page, Messages messages, Lifetime shown) {
        return new JoinPages(this, messages, shown).open(page);
    }

    @Override
    protected boolean isEnd(JoinPage page) {
        return page instanceof JoinPage.Join;
    }

    /// Allows going back from the join page only while the token is valid and unused.
    @Override
    protected boolean leadsBack(JoinPage page) {
        return !(page instanceof JoinPage.Join join)
                || (life.get() == Life.OPEN && !hasReached(join, JoinStep.TRUSTED));
    }

    /// Makes Back return to the first page, since the pages in between may show earlier tokens.
    @Override
    protected boolean settlesPagesBefore(JoinPage page) {
        return page instanceof JoinPage.Join;
    }

    @Override
    protected Optional<Phrase> nextTitle(JoinPage page) {
        return JoinTitles.next(page, inputs, life.get(), image());
    }

    @Override
    protected boolean isComplete(JoinPage page) {
        return switch (page) {
            case JoinPage.Member() -> inputs.describeMember() && nameFault().isEmpty();
            case JoinPage.Settings() -> inputs.haveRequiredSettings(image());
            case JoinPage.Join _ -> life.get() == Life.OVER || inputs.way.get() == Way.SANDBOX;
        };
    }

    /// Returns whether advancing from the page changes the cluster, by issuing a join token or by
    /// using one issued before the wizard was opened.
    @Override
    protected boolean changesCluster(JoinPage page) {
        return page instanceof JoinPage.Settings
                || (page instanceof JoinPage.Join && reopened && life.get() != Life.ARRIVED)
                || (page instanceof JoinPage.Member && inputs.config.isEmpty());
    }

    /// Returns the error if the new member's name is invalid or already taken.
    Optional<Phrase> nameFault() {
        return inputs.nameFault(image());
    }

    @Override
    protected void advance(JoinPage page) {
        switch (page) {
            case JoinPage.Member() when !inputs.config.isEmpty() -> askForSettings();
            case JoinPage.Member(), JoinPage.Settings() -> invite(inputs.invitation());
            case JoinPage.Join join when life.get() == Life.OVER -> inviteAgain(join);
            case JoinPage.Join join -> joinFromSandbox(join);
        }
    }

    private void askForSettings() {
        show(new JoinPage.Settings());
        var image = image();
        look(
                "read the settings of the members",
                () -> service.settings(image),
                read -> settings.set(Optional.of(read)),
                _ -> settings.set(Optional.of(MemberSettings.none())));
    }

    /// Returns whether the cluster runs in a sandbox in which this console can start another
    /// server.
    boolean isSandbox() {
        return service.sandbox().isPresent();
    }

    private void joinFromSandbox(JoinPage.Join page) {
        var sandbox = service.sandbox().orElseThrow();
        newAttempt();
        await(Phrase.of("join.wait.sandbox"), sandbox, started -> join(page, started));
    }

    private void inviteAgain(JoinPage.Join page) {
        var placement = page.invitation().placement();
        invite(
                new JoinInvitation.Request(
                        placement.name(),
                        placement.failureDomain(),
                        placement.groups(),
                        inputs.own()));
    }

    /// Returns whether a join is already pending for the entered name.
    boolean isExpected() {
        return ExpectedMember.of(image()).stream()
                .anyMatch(one -> one.name().equals(inputs.server()));
    }

    private void invite(JoinInvitation.Request wanted) {
        var replaced = invited.filter(other -> !other.equals(wanted.name()));
        var image = image();
        var consent = consent();
        newAttempt();
        await(
                Phrase.of("join.wait.token"),
                () -> service.invite(wanted, replaced, image, consent),
                issued -> {
                    reopened = false;
                    show(issued);
                });
    }

    private void show(JoinInvitation invitation) {
        invited = Optional.of(invitation.placement().name());
        show(new JoinPage.Join(invitation));
    }

    @Override
    protected WizardError explain(JoinPage page, Throwable failure) {
        return JoinErrors.of(page, inputs.server(), failure);
    }

    /// Makes the sandbox's new server join through its API, in the background.
    private void join(JoinPage.Join page, SandboxProgram.Newcomer server) {
        var wanted =
                new JoinRequest(
                        "unix:" + server.socket(),
                        server.address(),
                        page.invitation().token(),
                        inputs.memberConfig(),
                        false);
        var image = image();
        var consent = consent();
        newAttempt();
        await(
                Phrase.of("join.wait.here", wanted.target()),
                () -> service.join(wanted, image, connector, consent),
                problem ->
                        problem.ifPresentOrElse(
                                met -> failJoin(page, wanted.target(), met), this::stop));
    }

    private void failJoin(JoinPage.Join page, String target, RemoteJoin.Problem problem) {
        var reached = page.progress().reached(image()).keySet();
        fail(JoinErrors.of(problem, target, reached));
    }

    JoinInstructions instructions(JoinPage.Join page) {
        return new JoinInstructions(
                image().server().product(),
                page.invitation().token().encode(),
                inputs.memberConfig());
    }

    @Override
    protected Optional<Remedy> extra(JoinPage page) {
        if (!(page instanceof JoinPage.Join join) || join.progress().isReplaced(image())) {
            return Optional.empty();
        }
        if (!hasReached(join, JoinStep.ACCEPTED)) {
            return Optional.of(new Remedy(Phrase.of("join.revoke"), () -> revoke(join)));
        }
        // Offers to remove the server after an error: it is already a member, but its join may
        // still have failed.
        var name = join.invitation().placement().name();
        return state().get().error().isPresent()
                ? Optional.of(new Remedy(Phrase.of("join.remove", name), () -> remove(name)))
                : Optional.empty();
    }

    private void remove(String name) {
        leave.run();
        service.remove(name);
    }

    /// Revokes the token and closes the wizard. After a failed join, returns to the first page
    /// instead, so that the input can be corrected.
    private void revoke(JoinPage.Join page) {
        var name = page.invitation().placement().name();
        boolean failed =
                state().get().error().filter(JoinErrors::isOfJoin).isPresent()
                        || hasReached(page, JoinStep.TRUSTED);
        Runnable next = failed ? this::startOver : leave;
        var image = image();
        var consent = consent();
        newAttempt();
        await(
                Phrase.of("join.wait.revoke"),
                () -> service.revoke(name, image, consent),
                refusal ->
                        refusal.ifPresentOrElse(
                                why -> fail(JoinErrors.notRevoked(name, why)), next));
    }

    private boolean hasReached(JoinPage.Join page, JoinStep step) {
        return page.progress().hasReached(step, image());
    }
}
