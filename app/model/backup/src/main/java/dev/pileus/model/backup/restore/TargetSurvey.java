package dev.pileus.model.backup.restore;

import dev.pileus.api.MemberState;
import dev.pileus.client.ClientException;
import dev.pileus.client.Failure;
import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.store.BackupDefinitions;
import dev.pileus.model.backup.store.BackupDefinitions.Resource;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/// What a restore has read of its target.
///
/// @param space see [TargetCheck#standaloneSpace]
/// @param resources the entries of the collections in the backup, such as ACLs
/// @param unsupported those of the collections that the target lacks
/// @param earlier what unfinished restores have created
record TargetSurvey(
        ClusterImage image,
        Set<Entity.Volume> volumes,
        Map<String, MemberState.Usage> space,
        KeyTranslation keys,
        List<Resource> resources,
        Set<String> unsupported,
        RestoreJournal journal,
        Map<ApiObject, RestoreJournal.Entry> earlier) {
    /// Reads what the image lacks; blocks.
    static TargetSurvey read(
            ServerApi server,
            ClusterImage image,
            BackupManifest manifest,
            BackupDefinitions saved,
            RestoreJournal journal) {
        var resources = new ArrayList<Resource>();
        var unsupported = new HashSet<String>();
        var seen = new HashSet<Map.Entry<List<String>, String>>();
        for (var one : saved.resources()) {
            var path = one.collection();
            if (seen.add(Map.entry(path, one.project()))) {
                boolean exists =
                        one.project().isEmpty()
                                || image.definitions().project(one.project()).isPresent();
                try {
                    // For a missing project, asks only to learn whether the server has the
                    // collection.
                    server
                            .collections()
                            .list(path, exists ? one.project() : "", JsonNode.class)
                            .stream()
                            .filter(_ -> exists)
                            .forEach(entry ->
                                    resources.add(new Resource(path, one.project(), entry)));
                } catch (ClientException failure) {
                    if (!(failure.failure() instanceof Failure.Refused
                            || failure.isUnauthenticated())) {
                        throw failure;
                    }
                    if (path.size() == 1
                            && (failure.isNotFound()
                                    || failure.isRefusal(HttpURLConnection.HTTP_NOT_IMPLEMENTED))) {
                        unsupported.add(path.getFirst());
                    }
                }
            }
        }
        return new TargetSurvey(
                image,
                TargetCheck.volumes(server, image),
                TargetCheck.standaloneSpace(server, image),
                KeyTranslation.from(
                        manifest.cluster().product(), manifest.cluster().version(), server, image),
                resources,
                unsupported,
                journal,
                journal.findAll(server));
    }
}
