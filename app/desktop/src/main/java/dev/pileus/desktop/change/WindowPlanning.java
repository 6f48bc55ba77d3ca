package dev.pileus.desktop.change;

import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.planfile.PlanApplication;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Feeds the planner from the shown cluster, and keeps its slow work off the FX thread. Use on the
/// FX thread only.
record WindowPlanning(
        Shell shell, ShownCluster cluster, Tasks tasks, Sources sources, Lifetime lifetime) {
    /// Reads what the proposal still needs, in the background. A form therefore brings its facts
    /// along: it closes, with no way back, unless the plan appears at once.
    ///
    /// @param refused is asked before anything is read
    void read(Proposal proposal, BooleanSupplier refused, Consumer<Proposal> then) {
        var image = cluster.image().get();

        if (proposal.isRead(image)) {
            then.accept(proposal);
        } else if (!refused.getAsBoolean()) {
            tasks.start(
                    "read for a plan of " + proposal.request().subject().name(),
                    lifetime,
                    () -> proposal.read(sources, image),
                    then,
                    failure -> shell.tell(Tone.DANGER, ErrorTexts.of(failure)));
        }
    }

    List<PlanOption> options(Proposal proposal) {
        return proposal.options(
                sources.remote(),
                this::imageFor,
                failure -> shell.dialog().get().ifPresent(form -> form.showFailure(failure)));
    }

    /// Returns the only option of a plan file.
    PlanOption option(PlanApplication application, PlanRequest request, PlanFacts facts) {
        return new PlanOption(
                Phrase.verbatim(""),
                () -> {
                    var image = imageFor(request);
                    var messages = shell.messages().get();
                    return () -> application.plan(facts.at(image), messages);
                },
                Optional.empty(),
                _ -> Optional.empty(),
                Optional.of(new PlanOption.Source(request, facts.at(imageFor(request)))));
    }

    /// Computes a plan once; in the background if a placement scriptlet may have to run.
    void plan(PlanOption option, Consumer<PlannedChange> planned) {
        new OptionPlanner(
                        tasks,
                        lifetime,
                        planned,
                        failure -> shell.tell(Tone.DANGER, ErrorTexts.of(failure)))
                .plan(option, cluster.image().get());
    }

    /// Returns the cluster state to plan a request with. Only for a move does it include the
    /// instances' disk usage, which changes every few seconds.
    private ClusterImage imageFor(PlanRequest request) {
        return request instanceof InstanceRequest.Move
                ? cluster.states().image().getValue()
                : cluster.image().get();
    }
}
