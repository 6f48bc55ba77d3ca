package dev.pileus.model.planfile;

import dev.pileus.model.request.ChangeRequest;
import dev.pileus.model.request.PlanningContext;
import dev.pileus.model.request.internal.ReviewedPlans;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.List;

/// A saved plan.
///
/// @param title as it was shown when the plan was saved
public record PlanFile(
        String title,
        Instant savedAt,
        PlannedCluster cluster,
        ChangeRequest request,
        List<Consequence> consequences) {
    public PlanFile {
        consequences = List.copyOf(consequences);
    }

    /// Plans a request in order to save it.
    ///
    /// @param messages supplies the time and the language of the texts in the file
    /// @throws PlanFileException if the request holds a secret, or the plan cannot run
    public static PlanFile of(
            ChangeRequest request,
            ClusterImage image,
            PlanningContext context,
            PlannedCluster cluster,
            Messages messages)
            throws PlanFileException {
        var secret = RequestSecrets.find(request);
        if (secret.isPresent()) {
            throw new PlanFileException(Phrase.of("planfile.unsaved.secret", secret.get()));
        }
        var plan = ReviewedPlans.of(request, image, context);
        if (!plan.obstacles().isEmpty() || plan.isEmpty()) {
            throw new PlanFileException(
                    Phrase.of(
                            plan.obstacles().isEmpty()
                                    ? "planfile.unsaved.empty"
                                    : "planfile.unsaved.obstacle"));
        }
        return new PlanFile(
                plan.sheet(messages).title(),
                messages.moments().now(),
                cluster,
                request,
                Consequences.of(request, image, context, messages));
    }

    /// Returns a name for the file, such as `member-evacuate-m2.yaml`.
    public String suggestedName() {
        var subjects = request.subject().all();
        var name =
                RequestMapping.typeName(ChangeRequest.class, request.getClass())
                        + (subjects.size() == 1 ? "-" + subjects.getFirst().name() : "");
        return name.replaceAll("[^\\p{L}\\p{N}_]+", "-").replaceFirst("-$", "") + ".yaml";
    }

    /// One effect or warning of a plan, saved so that it can be compared when the file is applied.
    ///
    /// @param fact what is compared: the same in every language, without times and load figures
    /// @param text what is shown
    public record Consequence(String fact, String text) {}
}
