package dev.pileus.model.backup.restore;

import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.Network;
import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.api.StorageVolume;
import dev.pileus.base.Sha256;
import dev.pileus.model.archives.MemberUpload;
import dev.pileus.model.backup.store.BackupDefinitions;
import dev.pileus.model.backup.store.BackupDefinitions.PerMember;
import dev.pileus.model.backup.store.BackupFolder;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.Capture;
import dev.pileus.model.backup.store.CaptureFault;
import dev.pileus.model.backup.store.StoredBackup;
import dev.pileus.model.backup.worth.BackupWorth;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.Guest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/// Builds a backup of the members m1 and m2 with the pool `local`, and plans its restore.
public final class SampleBackup {
    final List<Project> projects =
            new ArrayList<>(List.of(new Project("default", "", Map.of(), List.of())));
    final List<Profile> profiles = new ArrayList<>();
    final List<PerMember<Network>> networks = new ArrayList<>();
    final List<BackupOmission> omissions = new ArrayList<>();
    final List<BackupItem> items = new ArrayList<>();
    final Set<Entity.Volume> presentVolumes = new HashSet<>();
    final Map<ApiObject, RestoreJournal.Entry> earlier = new HashMap<>();
    PerMember<StoragePool> pool = pool("dir", Map.of(), Map.of());
    BackupScope scope = BackupScope.EVERYTHING;
    String cluster = "old";
    String newName = "";
    long bytes = 1;
    Instant startedAt = Instant.EPOCH;
    MemberUpload way = MemberUpload.DIRECT;

    static PerMember<StoragePool> pool(
            String driver, Map<String, String> common, Map<String, Map<String, String>> members) {
        return new PerMember<>(
                new StoragePool(common, "", "local", driver, List.of(), "Created", List.of()),
                members);
    }

    /// Adds an instance whose keys and devices are all its own.
    public SampleBackup add(Guest guest) {
        ObjectNode json = Json.mapper().valueToTree(guest.instance());
        json.set("config", json.get("expanded_config"));
        json.set("devices", json.get("expanded_devices"));
        json.putArray("profiles");
        return add(json);
    }

    /// Adds an instance whose devices all come from the profile `default`.
    SampleBackup addInheriting(Guest guest) {
        ObjectNode json = Json.mapper().valueToTree(guest.instance());
        json.putObject("devices");
        json.putArray("profiles").add("default");
        return add(json);
    }

    private SampleBackup add(ObjectNode json) {
        var one = Json.mapper().treeToValue(json, Instance.class);
        items.add(
                new BackupItem(
                        BackupItem.Kind.INSTANCE,
                        one.project(),
                        one.name(),
                        "local",
                        one.location(),
                        "",
                        one.name(),
                        bytes,
                        one.name(),
                        one.isUp(),
                        one,
                        null));
        return this;
    }

    /// Marks the last archive as read while running, after its pause has timed out.
    SampleBackup withFailedPause() {
        var fault = Optional.of(CaptureFault.of(CaptureFault.Cause.TIMED_OUT));
        items.add(items.removeLast().read(new Capture(Capture.Method.RUNNING, 0, false, fault), 0));
        return this;
    }

    SampleBackup volume(String name, String member) {
        return volume(name, member, "filesystem");
    }

    SampleBackup volume(String name, String member, String contentType) {
        var volume =
                new StorageVolume(
                        Map.of(),
                        "",
                        name,
                        "custom",
                        List.of(),
                        member,
                        contentType,
                        "default",
                        Instant.EPOCH);
        items.add(
                new BackupItem(
                        BackupItem.Kind.VOLUME,
                        "default",
                        name,
                        "local",
                        member,
                        "",
                        name.replaceAll("[^\\w-]", "_"),
                        bytes,
                        name,
                        false,
                        null,
                        volume));
        return this;
    }

    /// Writes the backup with archives of one byte.
    public Path write(Path directory) throws IOException {
        Files.createDirectory(directory);
        var content = new byte[] {'x'};
        for (int i = 0; i < items.size(); i++) {
            Files.write(directory.resolve(items.get(i).file()), content);
            ObjectNode json = Json.mapper().valueToTree(items.get(i));
            items.set(
                    i,
                    Json.mapper()
                            .treeToValue(
                                    json.put("sha256", Sha256.hex(content)), BackupItem.class));
        }
        BackupFolder.describe(directory, manifest(), definitions());
        return directory;
    }

    BackupManifest manifest() {
        return new BackupManifest(
                1,
                startedAt,
                startedAt,
                new BackupManifest.Source(
                        cluster, cluster.repeat(8), "incus", "7.0", List.of("m1", "m2")),
                scope,
                items,
                omissions);
    }

    BackupDefinitions definitions() {
        return new BackupDefinitions(
                projects, profiles, networks, List.of(pool), List.of(), List.of());
    }

    BackupRestorePlan plan(ClusterImage image, RestoreSelection selection, RestoreMapping mapping) {
        var backup =
                new StoredBackup(
                        "ID",
                        new BackupFolder(Path.of("unused")),
                        "ID",
                        StoredBackup.State.COMPLETE,
                        Optional.of(manifest()),
                        List.of());
        return plan(
                BackupChoice.of(
                        backup, InstantSource.fixed(Instant.EPOCH), _ -> BackupWorth.UNTESTED),
                image,
                selection,
                mapping);
    }

    BackupRestorePlan plan(
            BackupChoice choice,
            ClusterImage image,
            RestoreSelection selection,
            RestoreMapping mapping) {
        var survey =
                new TargetSurvey(
                        image,
                        presentVolumes,
                        Map.of(),
                        KeyTranslation.NONE,
                        List.of(),
                        Set.of(),
                        new RestoreJournal(Path.of("unused")),
                        earlier);
        return new RestorePlanner(choice, definitions(), survey, "", _ -> way)
                .plan(
                        new RestoreRequest(
                                BackupLocation.of(Path.of("unused")),
                                selection,
                                mapping,
                                newName,
                                false,
                                false),
                        Optional.empty());
    }
}
