package dev.pileus.server;

import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.backups.BackupMemberHooks;
import dev.pileus.domain.backups.VolumeAccess;
import dev.pileus.domain.images.ImageAliasesService;
import dev.pileus.domain.images.ImageCache;
import dev.pileus.domain.images.ImageCopies;
import dev.pileus.domain.images.ImageFiles;
import dev.pileus.domain.images.ImageImportService;
import dev.pileus.domain.images.ImageMemberHooks;
import dev.pileus.domain.images.ImageProvider;
import dev.pileus.domain.images.ImageSecrets;
import dev.pileus.domain.images.ImageUpdates;
import dev.pileus.domain.images.ImagesService;
import dev.pileus.domain.images.RemoteImages;
import dev.pileus.domain.instances.InstanceFreezer;
import dev.pileus.domain.instances.creation.ImageSource;
import dev.pileus.domain.members.Architecture;
import dev.pileus.domain.members.MemberHooks;
import dev.pileus.domain.peers.MessageHandlers;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.storage.LocalPools;
import dev.pileus.domain.transfer.DifferencePulls;
import dev.pileus.domain.volumes.CustomVolumeRefresh;
import dev.pileus.domain.volumes.CustomVolumes;
import dev.pileus.domain.volumes.IncompleteVolumes;
import dev.pileus.domain.volumes.VolumeCopying;
import dev.pileus.domain.volumes.VolumeCreation;
import dev.pileus.domain.volumes.VolumeFreezer;
import dev.pileus.domain.volumes.VolumeMemberHooks;
import dev.pileus.domain.volumes.VolumeRecovery;
import dev.pileus.domain.volumes.VolumeRelocation;
import dev.pileus.domain.volumes.VolumeSender;
import dev.pileus.domain.volumes.VolumeSnapshotsService;
import dev.pileus.domain.volumes.VolumesService;
import dev.pileus.runtime.images.ImageFolder;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.Forwarder;
import dev.pileus.server.http.Routes;
import dev.pileus.server.http.TargetForwarding;
import dev.pileus.server.http.routes.BackupUploads;
import dev.pileus.server.http.routes.CopyRequests;
import dev.pileus.server.http.routes.ImageAliasRoutes;
import dev.pileus.server.http.routes.ImageRoutes;
import dev.pileus.server.http.routes.ImageRoutes.PublishedInstances;
import dev.pileus.server.http.routes.ImageUploads;
import dev.pileus.server.http.routes.VolumeForwarding;
import dev.pileus.server.http.routes.VolumeRoutes;
import dev.pileus.server.http.routes.VolumeSnapshotRoutes;
import dev.pileus.server.images.ImageClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Creates the services for images and custom volumes.
final class ImageAndVolumeWiring {
    private final BaseWiring base;
    private final Path imageFolder;
    private final ImageFiles files;
    final ImagesService images;
    private final ImageImportService intake;
    private final RemoteImages remoteImages;
    private final ImageCache imageCache;
    private final ImageUpdates imageUpdates;
    private final ImageAliasesService aliases;
    private final ImageSecrets secrets;
    private final ImageCopies copies;
    final VolumesService volumes;
    final CustomVolumes places;
    final KeyedLocks work = new KeyedLocks();
    final VolumeCreation creation;
    private final VolumeRelocation relocation;
    final VolumeSnapshotsService snapshots;
    private final VolumeSender sender;
    private final VolumeFreezer freezer;
    final DifferencePulls pulls;
    final CustomVolumeRefresh refresh;
    final VolumeRecovery recovery;

    /// Creates the image and custom volume services.
    ///
    /// @param pools opens this member's storage pools
    ImageAndVolumeWiring(
            BaseWiring base,
            Path stateDir,
            LocalPools pools,
            InstanceFreezer instances,
            Peers peers) {
        pulls =
                new DifferencePulls(
                        base.global, base.here, base.differences, peers, base.sources.ids());
        var time = base.sources.time();
        this.base = base;
        imageFolder = stateDir.resolve("images");
        files = ImageFolder.in(imageFolder);
        copies = new ImageCopies(base.global, base.here, files, peers, base.clusterSettings);
        images = new ImagesService(base.global, files, copies, base.operations, base.events, time);
        intake =
                new ImageImportService(
                        base.global, base.here, files, copies, base.operations, base.events, time);
        remoteImages =
                new RemoteImages(
                        new ImageClient(base.clusterSettings::value, System.getenv()),
                        base.global,
                        images,
                        intake,
                        base.clusterSettings,
                        Architecture.named(base.facts.architectures().getFirst()));
        imageCache = new ImageCache(base.global, remoteImages, images, base.clusterSettings, time);
        imageUpdates =
                new ImageUpdates(
                        base.global,
                        remoteImages,
                        images,
                        base.operations,
                        base.clusterSettings,
                        time);
        aliases = new ImageAliasesService(base.global, base.events);
        secrets = new ImageSecrets(base.global, base.tokens, base.sources.random());
        freezer = new VolumeFreezer(base.global, base.here, pools, instances, peers);
        places = new CustomVolumes(pools, base.differences, freezer::of);

        volumes = new VolumesService(base.global, base.here, places, work, base.events);

        sender = new VolumeSender(base.global, base.here, places, work);
        var incomplete =
                new IncompleteVolumes(base.global, base.here, places, work, base.events, time);
        creation = new VolumeCreation(incomplete, places);
        var copying =
                new VolumeCopying(
                        base.global,
                        base.here,
                        incomplete,
                        places,
                        work,
                        sender,
                        peers,
                        pulls::pull,
                        base.operations);
        relocation =
                new VolumeRelocation(
                        base.global,
                        base.here,
                        incomplete,
                        places,
                        work,
                        base.operations,
                        base.events);
        snapshots =
                new VolumeSnapshotsService(
                        base.global,
                        base.here,
                        places,
                        work,
                        base.operations,
                        base.events,
                        base.localClock());
        refresh =
                new CustomVolumeRefresh(
                        base.global,
                        base.here,
                        base.operations,
                        base.events,
                        work,
                        places,
                        copying,
                        pulls);
        recovery = new VolumeRecovery(base.global, base.here, places, work, snapshots, time);
    }

    /// Registers the handlers of messages from other members.
    void answer(MessageHandlers handlers) {
        copies.answer(handlers);
        sender.answer(handlers);
        freezer.answer(handlers);
        refresh.offer();
        pulls.answer(handlers);
    }

    /// Returns the source of local and remote images for creating instances.
    ImageSource supply() {
        return new ImageProvider(images, imageCache);
    }

    /// Returns the hooks that run when a member joins or is removed.
    List<MemberHooks> memberHooks() {
        return List.of(
                new ImageMemberHooks(copies), new VolumeMemberHooks(), new BackupMemberHooks());
    }

    /// Returns the paths of the image files that the database does not know.
    List<String> unknownImages() {
        return copies.unknown().stream()
                .map(image -> imageFolder.resolve(image).toString())
                .toList();
    }

    /// Returns the tasks to run once at startup.
    List<Runnable> startupTasks() {
        return List.of(copies::tidy);
    }

    /// Returns the periodic tasks of the leader.
    List<Runnable> chores() {
        return List.of(copies::repair, imageCache::deleteUnused, imageUpdates::updateAll);
    }

    /// Creates the API routes for images, image aliases, volumes and volume snapshots.
    ///
    /// @param instances provides the service that publishes instances as images
    List<Routes> routes(
            TargetForwarding forwarding,
            Forwarder forwarder,
            InstanceWiring instances,
            BackupUploads backups,
            CopyRequests serverCopies) {
        var homes = new VolumeForwarding(volumes, instances.custody, forwarder);
        var publishing =
                new PublishedInstances(
                        instances.publishing(files, intake, base.clusterSettings), forwarder);
        return List.of(
                new ImageRoutes(
                        images,
                        secrets,
                        new ImageUploads(
                                intake,
                                Map.of(
                                        "image",
                                        (request, wanted) ->
                                                ApiResponse.accepted(
                                                        remoteImages.copy(
                                                                request.project(), wanted)),
                                        "instance",
                                        publishing::publish,
                                        "container",
                                        publishing::publish,
                                        "snapshot",
                                        publishing::publish)),
                        imageUpdates),
                new ImageAliasRoutes(aliases, images),
                new VolumeRoutes(
                        volumes,
                        creation,
                        relocation,
                        refresh,
                        snapshots,
                        homes,
                        forwarding,
                        backups,
                        serverCopies),
                new VolumeSnapshotRoutes(volumes, snapshots, homes, serverCopies));
    }

    VolumeAccess reading() {
        return new VolumeAccess(base.global, volumes, places, work);
    }
}
