package dev.pileus.model.planfile;

import dev.pileus.model.internal.wiring.Requests;
import dev.pileus.model.planfile.PlanFile.Consequence;
import dev.pileus.model.request.ChangeRequest;
import dev.pileus.model.request.Plannable;
import dev.pileus.model.request.PlanningContext;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.Instant;
import java.util.List;

/// A saved plan of any format. A [ChangeRequest] is saved as a [PlanFile], in format 1, which
/// earlier releases read too.
public interface SavedPlan {
    /// Plans a request in order to save it.
    ///
    /// @param messages supplies the time and the language of the texts in the file
    /// @throws PlanFileException if the request holds a secret, or the plan cannot run
    /// @throws IllegalArgumentException if the request is not one of this library's
    static SavedPlan of(
            Plannable request,
            ClusterImage image,
            PlanningContext context,
            PlannedCluster cluster,
            Messages messages)
            throws PlanFileException {
        var secret = RequestSecrets.find(request);
        if (secret.isPresent()) {
            throw new PlanFileException(Phrase.of("planfile.unsaved.secret", secret.get()));
        }
        var plan = Requests.reviewed(request, image, context);
        if (!plan.obstacles().isEmpty() || plan.isEmpty()) {
            throw new PlanFileException(
                    Phrase.of(
                            plan.obstacles().isEmpty()
                                    ? "planfile.unsaved.empty"
                                    : "planfile.unsaved.obstacle"));
        }
        var title = plan.sheet(messages).title();
        var now = messages.moments().now();
        var consequences = Consequences.of(request, image, context, messages);
        return switch (request) {
            case ChangeRequest change -> new PlanFile(title, now, cluster, change, consequences);
            case Requests.View change when Requests.isRegistered(change.request()) ->
                    new PlanFormat.Version2(title, now, cluster, change, consequences);
            default -> throw new PlanFileException(Phrase.of("planfile.unsaved.noRequest"));
        };
    }

    String title();

    Instant savedAt();

    PlannedCluster cluster();

    Plannable request();

    List<Consequence> consequences();

    /// Returns a name for the file, such as `member-evacuate-m2.yaml`.
    default String suggestedName() {
        var subjects = request().subject().all();
        var name =
                RequestMapping.nameOf(request())
                        + (subjects.size() == 1 ? "-" + subjects.getFirst().name() : "");
        return name.replaceAll("[^\\p{L}\\p{N}_]+", "-").replaceFirst("-$", "") + ".yaml";
    }
}
