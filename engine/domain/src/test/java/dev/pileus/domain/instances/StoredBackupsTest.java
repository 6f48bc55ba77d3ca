package dev.pileus.domain.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ApiException;
import dev.pileus.api.Backup;
import dev.pileus.api.InstanceSnapshot;
import dev.pileus.api.NewBackup;
import dev.pileus.api.Operation;
import dev.pileus.database.Batch;
import dev.pileus.domain.Clock;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.backups.Archives;
import dev.pileus.domain.backups.BackupOwner;
import dev.pileus.domain.backups.BackupsService;
import dev.pileus.domain.backups.ExportService;
import dev.pileus.domain.backups.Exporter;
import dev.pileus.domain.backups.InstanceAccess;
import dev.pileus.domain.backups.MomentReader;
import dev.pileus.domain.backups.VolumeAccess;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.storage.PlainVolumes;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.transfer.Freezer;
import dev.pileus.domain.transfer.OneFileDifferences;
import dev.pileus.domain.transfer.VolumeDifferences;
import dev.pileus.domain.volumes.CustomVolumes;
import dev.pileus.domain.volumes.VolumesService;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredBackupsTest {
    private final Set<String> files = ConcurrentHashMap.newKeySet();
    private Runnable whileWriting = () -> {};
    @TempDir Path folder;
    private TestServer server;
    private BackupOwner owner;
    private BackupsService backups;

    @BeforeEach
    void start() {
        server = TestServer.first(folder, "m1");
        owner = BackupOwner.of(server.create("c1", Map.of()));
        backups = service(server.here);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void deletesOnlyBackupsThatHaveExpired() {
        create("never", InstanceSnapshot.NEVER);
        create("epoch", Instant.EPOCH);
        create("hour", Clock.BEGIN.plus(Duration.ofHours(1)));
        create("day", Clock.BEGIN.plus(Duration.ofDays(1)));
        server.clock.turn(Duration.ofHours(2));

        backups.cleanUp();

        assertStored("never", "epoch", "day");
    }

    @Test
    void deletesOnlyTheNamedBackup() {
        create("a", InstanceSnapshot.NEVER);
        create("b", InstanceSnapshot.NEVER);

        server.end(backups.deleting(owner, "a"));

        assertStored("b");
    }

    @Test
    void keepsABackupThatIsBeingWritten() {
        whileWriting = backups::cleanUp;

        create("a", InstanceSnapshot.NEVER);

        assertStored("a");
    }

    @Test
    void keepsABackupThatAnotherMemberIsWriting() {
        whileWriting = service(TestDatabase.member(2, "m2"))::cleanUp;

        create("a", InstanceSnapshot.NEVER);

        assertStored("a");
    }

    @Test
    void deletesABackupThatACrashLeftUnfinished() {
        create("a", InstanceSnapshot.NEVER);
        create("b", InstanceSnapshot.NEVER);
        server.database.write(
                Batch.builder().one("UPDATE backups SET whole = 0 WHERE name = 'b'").build());

        backups.cleanUp();

        assertStored("a");
    }

    @Test
    void freesTheNameAndTheFileOfAFailedBackup() {
        whileWriting =
                () -> {
                    throw new ApiException(500, "No space left");
                };
        assertThat(create("a", InstanceSnapshot.NEVER).err()).contains("No space left");

        whileWriting = () -> {};
        create("a", InstanceSnapshot.NEVER);

        assertStored("a");
    }

    private Operation create(String name, Instant expiry) {
        return server.end(
                backups.creating(
                        owner,
                        new NewBackup(
                                name, expiry, false, false, false, false, false, "none", null)));
    }

    private void assertStored(String... names) {
        assertThat(backups.list(owner)).map(Backup::name).containsExactly(names);
        assertThat(files)
                .hasSameElementsAs(
                        Stream.of(names).map(name -> backups.find(owner, name).file()).toList());
    }

    private BackupsService service(ThisMember here) {
        var database = server.database;
        var places =
                new CustomVolumes(
                        PlainVolumes.in(folder), PoolVolume::createCopyOf, _ -> Freezer.NONE);
        var volumes = new VolumesService(database, here, places, server.work, server.events);
        var exporter =
                new Exporter(
                        database,
                        new InstanceAccess(
                                database,
                                server.instances,
                                server.snapshots,
                                server.volumes,
                                server.runner,
                                server.work),
                        new VolumeAccess(database, volumes, places, server.work),
                        new MomentReader(new VolumeDifferences(new OneFileDifferences())),
                        server.clock);
        var archives = new FileNames();
        var exports =
                new ExportService(
                        database,
                        new ConfigValues(database),
                        archives,
                        exporter,
                        server.operations,
                        server.events);
        return new BackupsService(
                database,
                here,
                archives,
                exports,
                server.operations,
                server.events,
                server.clock,
                UUID::randomUUID);
    }

    /// Records which archives exist, without their content.
    private final class FileNames implements Archives {
        @Override
        public void checkCompression(String algorithm) {}

        @Override
        public Archives.ArchiveWriter write(OutputStream output, String algorithm) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Archives.UploadedArchive receive(InputStream body) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void store(String file, Archives.Content content) {
            files.add(file);
            whileWriting.run();
        }

        @Override
        public Path path(String file) {
            return folder.resolve(file);
        }

        @Override
        public void delete(String file) {
            files.remove(file);
        }
    }
}
