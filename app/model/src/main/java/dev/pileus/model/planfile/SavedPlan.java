package dev.pileus.model.planfile;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.planfile.PlanFile.Consequence;
import dev.pileus.model.request.Contexts;
import dev.pileus.model.request.Plannable;
import dev.pileus.model.request.PlanningContext;
import dev.pileus.model.text.Messages;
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
        return PlanFiles.INSTANCE.save(request, Contexts.facts(image, context), cluster, messages);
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
