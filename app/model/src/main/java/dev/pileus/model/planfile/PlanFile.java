package dev.pileus.model.planfile;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.request.ChangeRequest;
import dev.pileus.model.request.PlanningContext;
import dev.pileus.model.text.Messages;
import java.time.Instant;
import java.util.List;

/// A saved plan of format 1.
///
/// @param title as it was shown when the plan was saved
public record PlanFile(
        String title,
        Instant savedAt,
        PlannedCluster cluster,
        ChangeRequest request,
        List<Consequence> consequences)
        implements SavedPlan {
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
        return (PlanFile) SavedPlan.of(request, image, context, cluster, messages);
    }

    /// One effect or warning of a plan, saved so that it can be compared when the file is applied.
    ///
    /// @param fact what is compared: the same in every language, without times and load figures
    /// @param text what is shown
    public record Consequence(String fact, String text) {}
}
