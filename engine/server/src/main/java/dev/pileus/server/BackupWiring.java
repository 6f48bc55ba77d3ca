package dev.pileus.server;

import dev.pileus.database.DatabaseException;
import dev.pileus.domain.backups.BackupsService;
import dev.pileus.domain.backups.ExportService;
import dev.pileus.domain.backups.Exporter;
import dev.pileus.domain.backups.ImportService;
import dev.pileus.domain.backups.MomentReader;
import dev.pileus.domain.instances.creation.InstanceDelivery;
import dev.pileus.runtime.backups.ArchiveFolder;
import dev.pileus.server.http.Forwarder;
import dev.pileus.server.http.Routes;
import dev.pileus.server.http.TargetForwarding;
import dev.pileus.server.http.routes.BackupRoutes;
import dev.pileus.server.http.routes.BackupUploads;
import dev.pileus.server.http.routes.VolumeForwarding;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates the services for exports, imports and stored backups.
final class BackupWiring {
    private static final Logger LOG = LoggerFactory.getLogger(BackupWiring.class);
    private static final Duration CLEAN_UP = Duration.ofSeconds(10);

    private final InstanceWiring instances;
    private final ImageAndVolumeWiring storage;
    private final ExportService exports;
    private final ImportService imports;
    final BackupsService backups;

    /// Creates the export, import and backup services.
    ///
    /// @param delivery transfers imported instances to other members
    BackupWiring(
            BaseWiring base,
            Path stateDir,
            InstanceWiring instances,
            ImageAndVolumeWiring storage,
            InstanceDelivery delivery) {
        this.instances = instances;
        this.storage = storage;
        var time = base.sources.time();
        var archives = ArchiveFolder.in(stateDir.resolve("backups"));
        var exporter =
                new Exporter(
                        base.global,
                        instances.reading(),
                        storage.reading(),
                        new MomentReader(base.differences),
                        time);
        exports =
                new ExportService(
                        base.global,
                        base.clusterSettings,
                        archives,
                        exporter,
                        base.operations,
                        base.events);
        imports =
                new ImportService(
                        archives,
                        instances.imports(delivery),
                        storage.creation,
                        base.operations,
                        time);
        backups =
                new BackupsService(
                        base.global,
                        base.here,
                        archives,
                        exports,
                        base.operations,
                        base.events,
                        time,
                        base.sources.ids());
    }

    Routes routes(Forwarder forwarder) {
        return new BackupRoutes(
                backups,
                exports,
                storage.volumes,
                instances.homes(forwarder),
                new VolumeForwarding(storage.volumes, instances.custody, forwarder),
                forwarder);
    }

    BackupUploads uploads(TargetForwarding forwarding) {
        return new BackupUploads(imports, forwarding);
    }

    /// Starts the periodic deletion of expired, unfinished and ownerless backups.
    AutoCloseable start() {
        var clock =
                Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().name("backups").factory());
        var _ =
                clock.scheduleWithFixedDelay(
                        this::cleanUp, 0, CLEAN_UP.toSeconds(), TimeUnit.SECONDS);
        return clock::shutdownNow;
    }

    private void cleanUp() {
        try {
            backups.cleanUp();
        } catch (DatabaseException e) {
            LOG.debug("Cleans up backups later: {}", e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("Cannot clean up backups", e);
        }
    }
}
