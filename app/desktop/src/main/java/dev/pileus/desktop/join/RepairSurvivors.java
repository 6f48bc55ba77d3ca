package dev.pileus.desktop.join;

import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.repair.database.DatabaseRepair;
import dev.pileus.model.text.Phrase;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// The members that a repair of the database in this window has stopped, until they answer again.
/// They look like the lost ones meanwhile, but must not be replaced. FX thread only.
final class RepairSurvivors {

    private final ClusterContext context;
    private final Set<String> stopped = new HashSet<>();

    RepairSurvivors(ClusterContext context) {
        this.context = context;
    }

    /// Follows the repairs and the cluster, until the connection ends.
    void watch() {
        context.lifetime().follow(context.plans().runs(DatabaseRepair.class), _ -> update());
        context.lifetime().follow(context.cluster().image(), _ -> update());
    }

    private void update() {
        var image = context.image();
        if (image.link() instanceof Link.Connected) {
            stopped.removeIf(name -> image.member(name).map(MemberImage::answers).orElse(true));
        }
        for (var change : context.plans().runningChanges()) {
            if (change instanceof DatabaseRepair repair) {
                stopped.addAll(repair.interruptedMembers());
            }
        }
    }

    /// Returns why a member is not to be replaced, if it is such a survivor.
    Optional<Phrase> hindrance(String member) {
        return stopped.contains(member)
                ? Optional.of(Phrase.of("repair.survivor.stopped", member))
                : Optional.empty();
    }
}
