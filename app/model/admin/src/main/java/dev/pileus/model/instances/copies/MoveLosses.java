package dev.pileus.model.instances.copies;

import dev.pileus.api.Instance;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;

/// What a move to another pool or project does not take along. Incus and LXD copy the instance and
/// delete the original, with the backups that they store of it.
///
/// @param backups the names of the stored backups that the user has been shown
public record MoveLosses(List<String> backups) {
    public MoveLosses {
        backups = List.copyOf(backups);
    }

    /// Asks the server; blocks.
    public static MoveLosses read(ServerApi server, InstanceKey instance) {
        return new MoveLosses(
                server.instances().listBackups(instance.project(), instance.name()).stream()
                        .map(url -> url.replaceFirst("\\?.*", "").replaceFirst(".*/", ""))
                        .sorted()
                        .toList());
    }

    void addToPoolMove(CopyDraft draft, Instance instance) {
        draft.refuseAny(dependent(instance), "copies.dependent");
        if (!endangered(draft).isEmpty()) {
            draft.loses(
                    backups.stream().map(Affected.Type.BACKUP::named).map(Effect::deleted).toList(),
                    Remark.danger("copies.backups", String.join(", ", backups)),
                    Phrase.of("copies.backups.consent"));
        }
    }

    /// Refuses backups now, which a cluster of Incus 7.0 would do after the instance has stopped.
    void addToProjectMove(CopyDraft draft, Instance instance) {
        draft.refuseAny(dependent(instance), "copies.dependent");
        draft.refuseAny(endangered(draft), "copies.project.backups");
    }

    private List<String> endangered(CopyDraft draft) {
        return draft.cluster.capabilities().instances().backupsPreventMoves() ? backups : List.of();
    }

    void check(ServerApi server, Instance now) {
        if (!dependent(now).isEmpty()
                || !backups.containsAll(read(server, InstanceKey.of(now)).backups())) {
            throw OfflineTask.changed(now);
        }
    }

    private static List<String> dependent(Instance instance) {
        return DeviceFilters.names(instance.expandedDevices(), DeviceFilters::isDependent);
    }
}
