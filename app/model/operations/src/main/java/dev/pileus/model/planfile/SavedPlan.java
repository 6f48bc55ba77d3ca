package dev.pileus.model.planfile;

import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The content of a plan file: a request, and the consequences that the user has reviewed.
///
/// @param title as it was shown when the plan was saved
public record SavedPlan(
        String title,
        Instant savedAt,
        PlannedCluster cluster,
        PlanRequest request,
        List<Consequence> consequences) {
    public SavedPlan {
        consequences = List.copyOf(consequences);
    }

    /// One effect or warning of a plan, saved so that it can be compared when the file is applied.
    ///
    /// @param fact what is compared: the same in every language, without times and load figures
    /// @param text what is shown
    public record Consequence(String fact, String text) {}

    /// Plans a request in order to save it.
    ///
    /// @param messages supplies the time and the language of the texts in the file
    /// @throws PlanFileException if the request holds a secret or is not registered, or the plan
    ///   cannot run
    public static SavedPlan of(
            PlanRequest request, PlanFacts facts, PlannedCluster cluster, Messages messages)
            throws PlanFileException {
        var plan = Planner.plan(request, facts);
        var refusal = refusal(request, plan);
        if (refusal.isPresent()) {
            throw new PlanFileException(refusal.get());
        }
        return new SavedPlan(
                plan.sheet(messages).title(),
                messages.moments().now(),
                cluster,
                request,
                Consequences.of(request, facts, messages));
    }

    /// Returns why a request's plan cannot be saved; empty if it can.
    public static Optional<Phrase> refusal(PlanRequest request, PlannedChange plan) {
        var secret = RequestSecrets.find(request);
        if (secret.isPresent()) {
            return Optional.of(Phrase.of("planfile.unsaved.secret", secret.get()));
        }
        if (!plan.obstacles().isEmpty()) {
            return Optional.of(Phrase.of("planfile.unsaved.obstacle"));
        }
        if (plan.isEmpty()) {
            return Optional.of(Phrase.of("planfile.unsaved.empty"));
        }
        return RequestKinds.includes(request)
                ? Optional.empty()
                : Optional.of(Phrase.of("planfile.unsaved.noRequest"));
    }

    /// Returns a name for the file, such as `member-evacuate-m2.yaml`.
    public String suggestedName() {
        var subjects = request.subject().all();
        var name =
                RequestMapping.nameOf(request)
                        + (subjects.size() == 1 ? "-" + subjects.getFirst().name() : "");
        return name.replaceAll("[^\\p{L}\\p{N}_]+", "-").replaceFirst("-$", "") + ".yaml";
    }
}
