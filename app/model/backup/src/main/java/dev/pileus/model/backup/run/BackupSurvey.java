package dev.pileus.model.backup.run;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Flags;
import dev.pileus.api.Image;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.Project;
import dev.pileus.api.Server;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.client.exports.ExportSource;
import dev.pileus.model.backup.store.ArchiveFormat;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.backup.store.BackupManifest;
import dev.pileus.model.backup.store.BackupOmission;
import dev.pileus.model.backup.store.BackupOmission.Reason;
import dev.pileus.model.backup.store.BackupScope;
import dev.pileus.model.backup.store.SavedSettings;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.state.ClusterKeys;
import dev.pileus.model.connections.ConnectionNames;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// What a backup will hold and lack, as read from the cluster.
///
/// @param members empty for a standalone server
/// @param reachable the settings of the members that answer; a standalone server has the name `""`
/// @param candidates what can be exported
/// @param obscured the labels of the volumes among them whose users may be hidden
/// @param settings empty unless the scope is everything
record BackupSurvey(
        Server server,
        List<String> members,
        Map<String, Map<String, String>> reachable,
        ScopeContents inventory,
        List<BackupCandidate> candidates,
        Set<String> obscured,
        SavedSettings settings,
        List<BackupOmission> omissions) {
    static final String STAGING_VOLUME = "storage.backups_volume";
    private static final List<String> SERVER_VOLUMES =
            List.of(STAGING_VOLUME, "storage.images_volume", "storage.logs_volume");

    /// Matches the sources of disks whose data is on a host or in a Ceph outside any pool.
    private static final Pattern OUTSIDE_POOLS = Pattern.compile("(/|ceph:|cephfs:).*");

    /// Reads the cluster; blocks.
    ///
    /// @throws ClientException if the server, its members or its projects cannot be read
    static BackupSurvey read(ServerApi api, BackupScope scope) {
        var reads = new SurveyReads();
        var keys = ClusterKeys.complete(api, api.server().get());
        var server = keys.server();
        var listed =
                server.environment().serverClustered()
                        ? api.members().list()
                        : List.<ClusterMember>of();
        var members = listed.stream().map(ClusterMember::serverName).sorted().toList();
        var online =
                listed.stream()
                        .filter(one -> one.condition() != MemberStatus.OFFLINE)
                        .map(ClusterMember::serverName)
                        .toList();
        var reachable =
                listed.isEmpty()
                        ? Map.of("", server.config())
                        : Reads.byKey(online, member -> probe(api, member));
        var inventory = ScopeContents.read(api, server, scope, reads);
        var view = BackupAccess.check(api, server, inventory, reads);
        var settings =
                scope.isEverything()
                        ? new SettingsReader(api, reads, view.seesSettings())
                                .read(keys, reachable, listed, inventory)
                        : SavedSettings.NONE;
        var selected = inventory.selected();
        members.stream()
                .filter(member -> !reachable.containsKey(member))
                .filter(member ->
                        scope.isEverything()
                                || selected.stream().anyMatch(one -> one.member().equals(member)))
                .forEach(member -> reads.omit(Reason.UNREACHABLE, member, ""));
        var candidates = new ArrayList<BackupCandidate>();
        for (var one : selected) {
            Buckets.hindrance(one, server, inventory.pools())
                    .or(() -> hindrance(one, server, reachable))
                    .ifPresentOrElse(
                            reason -> reads.omit(reason, one.label(), ""),
                            () -> candidates.add(one));
        }
        inventory.unmatched().forEach(name -> reads.omit(Reason.UNMATCHED, name, ""));
        inventory
                .unusedSharedVolumes()
                .forEach(one -> reads.omit(Reason.SHARED_VOLUME, one.label(), ""));
        omitHostDisks(inventory, reads);
        if (Capabilities.of(server).archives().exportSkipsVolumeFiles()) {
            new SkippedFiles(api, reads).omit(candidates, inventory);
        }
        return new BackupSurvey(
                server,
                members,
                reachable,
                inventory,
                List.copyOf(candidates),
                view.obscured(candidates),
                settings,
                reads.omissions());
    }

    /// Returns this survey with one archive, and so without an instance's volumes.
    BackupSurvey only(ExportSource source) {
        var wanted = candidates.stream().filter(one -> one.source().equals(source)).toList();
        return new BackupSurvey(
                server, members, reachable, inventory, wanted, obscured, settings, omissions);
    }

    /// Returns a member's settings; empty if it does not answer.
    static Optional<Map<String, String>> probe(ServerApi api, String member) {
        try {
            return Optional.of(api.server().get(member).value().config());
        } catch (ClientException failed) {
            // A restricted client may be forbidden to address a member.
            return failed.isRefusal(HttpURLConnection.HTTP_FORBIDDEN)
                    ? Optional.of(Map.of())
                    : Optional.empty();
        }
    }

    private static Optional<Reason> hindrance(
            BackupCandidate one, Server server, Map<String, Map<String, String>> reachable) {
        if (one.isIso() && !Capabilities.of(server).archives().exportsIsoVolumes()) {
            return Optional.of(Reason.ISO);
        }
        if (one.isBare() || !(one.member().isEmpty() || reachable.containsKey(one.member()))) {
            return Optional.of(Reason.FAILED);
        }
        var settings = reachable.getOrDefault(one.member(), Map.of());
        boolean ofServer =
                one.kind() == BackupItem.Kind.VOLUME
                        && one.project().equals(Project.DEFAULT)
                        && SERVER_VOLUMES.stream()
                                .anyMatch(key ->
                                        (one.pool() + "/" + one.name()).equals(settings.get(key)));
        return ofServer ? Optional.of(Reason.SERVER_VOLUME) : Optional.empty();
    }

    private static void omitHostDisks(ScopeContents inventory, SurveyReads reads) {
        for (var instance : inventory.selectedInstances()) {
            BackupCandidate.disks(instance)
                    .map(disk -> disk.getOrDefault("source", ""))
                    .filter(OUTSIDE_POOLS.asMatchPredicate())
                    .forEach(source ->
                            reads.omit(
                                    Reason.HOST_DISK,
                                    BackupCandidate.of(instance).label(),
                                    source));
        }
    }

    /// Returns whether the server sends an archive while it packs it, and so stores nothing. Only
    /// gzip qualifies: a failure shows only inside the tarball, and Incus never ends an
    /// uncompressed export whose client has gone.
    boolean streams(ArchiveFormat format) {
        return format == ArchiveFormat.GZIP && Capabilities.of(server).archives().streamsExports();
    }

    /// Returns the size of the images, of which one that several projects have is stored once.
    long imageBytes() {
        return settings.images().stream()
                .collect(Collectors.toMap(Image::fingerprint, Image::size, Math::max))
                .values()
                .stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    /// Says what a backup holds beside its archives and definitions.
    List<Remark> settingsNotes() {
        return inventory.scope().isEverything()
                ? List.of(
                        Remark.neutral(
                                "backupsettings.saved",
                                settings.clients().size(),
                                settings.images().size(),
                                new Phrase.Bytes(imageBytes())))
                : List.of();
    }

    /// Returns whether the identity sees its scope, but perhaps not what that shares with others.
    boolean hidesSettings() {
        return omissions.contains(new BackupOmission(Reason.SETTINGS_HIDDEN, "", ""));
    }

    /// Returns the server that packs an archive: for a volume of a shared pool, the one that is
    /// asked.
    String exporter(BackupCandidate one) {
        return one.member().isEmpty() ? server.environment().serverName() : one.member();
    }

    /// Returns the projects whose restrictions will fail exports, even those of an administrator.
    List<String> blockingProjects() {
        return inventory.projects().stream()
                .filter(project ->
                        Flags.isOn(project.config().getOrDefault("restricted", ""))
                                && !"allow".equals(project.config().get("restricted.backups")))
                .map(Project::name)
                .filter(name -> candidates.stream().anyMatch(one -> one.project().equals(name)))
                .toList();
    }

    /// Refuses a scope of which nothing was found. If only a part is gone, a scheduled run must
    /// still back up the rest.
    List<Remark> obstacles() {
        return candidates.isEmpty() && !inventory.unmatched().isEmpty()
                ? BackupOmission.remarks(omissions)
                : List.of();
    }

    /// Describes the cluster for a manifest. A socket path is stored as its member's name, by which
    /// journals and `--cluster` know the earlier backups.
    BackupManifest.Source source(String name) {
        var environment = server.environment();
        return new BackupManifest.Source(
                ConnectionNames.isPath(name) ? environment.serverName() : name,
                environment.certificateFingerprint(),
                environment.server(),
                environment.serverVersion(),
                members);
    }
}
