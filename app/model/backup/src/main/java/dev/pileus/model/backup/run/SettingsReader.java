package dev.pileus.model.backup.run;

import dev.pileus.api.Certificate;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.Image;
import dev.pileus.api.Json;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.backup.store.BackupOmission.Reason;
import dev.pileus.model.backup.store.SavedSettings;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.state.ClusterKeys;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Reads the [SavedSettings] of a whole cluster, and records what it cannot read as omissions.
///
/// @param seesSettings whether the server shows this identity its keys and its whole trust store
record SettingsReader(ServerApi api, SurveyReads reads, boolean seesSettings) {

    /// Lists the clients and images; blocks.
    ///
    /// @param cluster the keys of the server that answers
    /// @param reachable see [BackupSurvey#reachable]
    SavedSettings read(
            ClusterKeys cluster,
            Map<String, Map<String, String>> reachable,
            List<ClusterMember> members,
            ScopeContents inventory) {
        if (!cluster.known()) {
            reads.omit(
                    Reason.UNREAD, "/1.0", "The oldest member did not report the cluster's keys");
        }
        var local = new TreeMap<>(reachable);
        local.replaceAll((_, keys) -> keys(keys, true));
        return new SavedSettings(
                SavedSettings.VERSION,
                keys(cluster.server().config(), false),
                local,
                members,
                seesSettings ? clients() : List.of(),
                Reads.each(inventory.owners("features.images"), this::images));
    }

    private Map<String, String> keys(Map<String, String> config, boolean local) {
        var kept = new TreeMap<>(config);
        kept.keySet().removeIf(key -> !seesSettings || SavedSettings.isLocal(key) != local);
        kept.replaceAll(SavedSettings::stored);
        return kept;
    }

    private List<Certificate> clients() {
        return list("certificates", api.certificates()::list)
                .filter(one -> !one.type().equals("server"))
                .toList();
    }

    private Stream<Image> images(String project) {
        return list(
                        "images?project=" + project,
                        () -> api.collections().list(List.of("images"), project, JsonNode.class))
                .filter(one ->
                        !one.path("cached").asBoolean(false) && one.at("/update_source").isEmpty())
                .map(one -> Json.mapper().treeToValue(one, Image.class));
    }

    private <T> Stream<T> list(String path, Supplier<List<T>> request) {
        try {
            return request.get().stream();
        } catch (ClientException failed) {
            reads.omit(
                    failed.isRefusal(HttpURLConnection.HTTP_FORBIDDEN)
                            ? Reason.SETTINGS_HIDDEN
                            : Reason.FAILED,
                    "/1.0/" + path,
                    failed.reason());
            return Stream.empty();
        }
    }
}
