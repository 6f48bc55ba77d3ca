package dev.pileus.desktop.rolling;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.wizards.WizardWorkflow;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError;
import dev.pileus.model.change.briefing.Briefing;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.hosts.HostSettings;
import dev.pileus.model.hosts.SavedCommands;
import dev.pileus.model.rolling.plan.RollingPlan;
import dev.pileus.model.rolling.report.RollingBriefings;
import dev.pileus.model.rolling.report.RunWords;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Node;

/// The wizard that starts a rolling maintenance. It proposes the host access settings and commands
/// of the last run.
final class RollingWorkflow extends WizardWorkflow<RollingWorkflow.Page> {
    private final RollingContext context;
    private final RollingSession session;
    private final Runnable started;
    private final JobInputs job;
    private final HostInputs hosts;
    private final BooleanProperty acknowledged = new SimpleBooleanProperty();

    /// The input of a wizard, which outlives it.
    record Draft(JobInputs job, HostInputs hosts) {}

    sealed interface Page {
        record Members() implements Page {}

        record Hosts() implements Page {}

        /// The wizard page that shows the rolling plan for confirmation.
        ///
        /// @param unreached the problems found by the test of the hosts, which runs only if the
        ///   plan has no obstacles
        record Checks(RollingPlan plan, List<Remark> unreached, Briefing briefing)
                implements Page {}
    }

    /// Creates the wizard, prefilled from the draft, or else from the last run.
    ///
    /// @param members the members to tick; empty for all
    /// @param started runs when the run is saved and under way
    RollingWorkflow(
            RollingContext context,
            RollingSession session,
            List<String> members,
            Runnable started) {
        super(context.tasks(), new Page.Members());
        this.context = context;
        this.session = session;
        this.started = started;
        var image = context.image().getValue();
        var draft = session.draft;
        var last = session.run.get().map(RunState::request);
        job =
                new JobInputs(
                        image,
                        members.isEmpty()
                                ? draft.map(kept -> kept.job().selection()).orElse(members)
                                : members,
                        last.map(RollingRequest::limits).orElse(RollingRequest.Limits.USUAL));
        draft.map(Draft::job).ifPresent(job::restore);
        hosts = draft.map(Draft::hosts).orElseGet(() -> proposedHosts(last, image));
        session.draft = Optional.of(new Draft(job, hosts));
        watch(job.typed());
        watch(hosts.typed());
        observe(acknowledged);
        context.production().get().ifPresent(this::askFirst);
    }

    private static HostInputs proposedHosts(Optional<RollingRequest> last, ClusterImage image) {
        var settings =
                image.observations().get(HostSettings.class).filter(HostSettings::reachesHosts);
        var inputs =
                new HostInputs(
                        settings.map(HostSettings::access)
                                .or(() -> last.map(RollingRequest::access))
                                .orElseGet(() -> HostAccess.ssh(HostAccess.USUAL_DESTINATION)),
                        last.map(RollingRequest::commands)
                                .map(saved ->
                                        SavedCommands.withCurrentDefaults(
                                                saved, image.server().product()))
                                .orElseGet(() -> HostCommands.usual(image.server().product())));
        inputs.dropUpgradeOnEdit(HostCommands.presets(image.server().product()));
        settings.map(HostSettings::stateDirectory).ifPresent(inputs.stateDirectory::set);
        return inputs;
    }

    @Override
    public Phrase title() {
        return Phrase.of("rolling.name");
    }

    @Override
    protected List<Phrase> steps() {
        return Stream.of("members", "hosts", "checks")
                .map(name -> Phrase.of("rolling.stage." + name))
                .toList();
    }

    @Override
    protected Phrase step(Page page) {
        return Phrase.of(
                switch (page) {
                    case Page.Members _ -> "rolling.stage.members";
                    case Page.Hosts _ -> "rolling.stage.hosts";
                    case Page.Checks _ -> "rolling.stage.checks";
                });
    }

    @Override
    protected Node open(Page page, Messages messages, Lifetime shown) {
        var image = context.image().getValue();
        return switch (page) {
            case Page.Members _ -> new JobPage(job, messages, shown).job(image);
            case Page.Hosts _ -> new HostsPage(hosts, messages, shown).form(job.job(), image);
            case Page.Checks checks ->
                    new ChecksPage(checks, messages, shown)
                            .checks(context.shell().detailsOpen(), acknowledged, this::checkAgain);
        };
    }

    @Override
    protected boolean isWide() {
        return true;
    }

    @Override
    protected Optional<Node> openBeside(Page page, Messages messages, Lifetime shown) {
        return Optional.of(
                switch (page) {
                    case Page.Members _ -> new JobPage(job, messages, shown).members();
                    case Page.Hosts _ ->
                            new HostPreview(hosts, messages, shown)
                                    .of(
                                            job.request(hosts),
                                            job.chosen().stream()
                                                    .map(MemberImage::member)
                                                    .toList());
                    case Page.Checks checks -> new ChecksPage(checks, messages, shown).order();
                });
    }

    @Override
    protected Optional<Phrase> nextTitle(Page page) {
        return Optional.of(
                switch (page) {
                    case Page.Members _ -> Phrase.of("wizard.next");
                    case Page.Hosts _ -> Phrase.of("rolling.next.check");
                    case Page.Checks checks -> RunWords.title(checks.plan().request());
                });
    }

    @Override
    protected boolean isComplete(Page page) {
        return switch (page) {
            case Page.Members _ -> !job.chosen().isEmpty() && job.limits().isPresent();
            case Page.Hosts _ -> hosts.isComplete(job.job());
            case Page.Checks(var plan, var unreached, _) ->
                    plan.canStart()
                            && unreached.stream().noneMatch(one -> one.tone() == Tone.DANGER)
                            && (plan.acknowledgement().isEmpty() || acknowledged.get());
        };
    }

    @Override
    protected boolean changesCluster(Page page) {
        return page instanceof Page.Checks;
    }

    /// Forbids cancelling the request that starts the run, since an abandoned start could still
    /// take effect.
    @Override
    protected boolean canStop(Page page) {
        return !changesCluster(page);
    }

    @Override
    protected void advance(Page page) {
        switch (page) {
            case Page.Members _ -> show(new Page.Hosts());
            case Page.Hosts _ -> check();
            case Page.Checks checks -> start(checks.plan());
        }
    }

    private void check() {
        var request = job.request(hosts);
        var image = context.image().getValue();
        var messages = context.shell().messages().get();
        acknowledged.set(false);
        newAttempt();
        await(
                Phrase.of("rolling.wait.check"),
                () ->
                        session.blocking(runner -> {
                            var plan = runner.plan(request);
                            var unreached =
                                    plan.canStart() ? runner.testHosts(plan) : List.<Remark>of();
                            return new Page.Checks(
                                    plan,
                                    unreached,
                                    RollingBriefings.of(plan, unreached, image, messages));
                        }),
                this::show);
    }

    private void checkAgain() {
        dropPage();
        check();
    }

    private void start(RollingPlan plan) {
        boolean production = consent().production();
        await(
                Phrase.of("rolling.wait.start"),
                () ->
                        session.blocking(runner -> {
                            runner.start(plan, production);
                            return plan;
                        }),
                _ -> {
                    session.draft = Optional.empty();
                    started.run();
                });
    }

    @Override
    protected WizardError explain(Page page, Throwable failure) {
        return error(failure);
    }

    static WizardError error(Throwable failure) {
        var reasons = RollingSession.reasons(failure);
        var first = reasons.getFirst();
        var advice =
                Stream.concat(
                        Stream.of(first.detail()), reasons.stream().skip(1).map(Remark::sentences));
        return new WizardError(first.headline(), "", new Phrase.Joined("\n", advice.toList()));
    }
}
