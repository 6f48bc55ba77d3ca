package dev.pileus.model.instances.iso;

import dev.pileus.api.StorageVolume;
import dev.pileus.client.Accepted;
import dev.pileus.client.ServerApi;
import dev.pileus.model.archives.ArchiveSource;
import dev.pileus.model.archives.ArchiveTransfer;
import dev.pileus.model.archives.ArchiveUpload;
import dev.pileus.model.archives.ImportPlan;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;

/// Uploads an ISO file of this computer as a custom volume.
public record IsoUploadPlan(
        Entity.Volume volume, Path file, List<Remark> obstacles, StockCommands commands)
        implements StepPlan {
    private static final Duration TIMEOUT = Duration.ofHours(6);

    /// The overall progress (0 to 1) once the file is sent. The server then copies it to the pool.
    private static final double SENT = 0.9;

    /// The offset of the identifier of the first volume descriptor, in sector 16.
    private static final int IDENTIFIER = 16 * 2048 + 1;

    /// The identifiers of ISO 9660 and UDF.
    private static final Set<String> FORMATS = Set.of("CD001", "BEA01");

    public IsoUploadPlan {
        obstacles = List.copyOf(obstacles);
    }

    public static IsoUploadPlan of(
            Entity.Volume volume, Path file, ClusterImage image, StockCommands commands) {
        return new IsoUploadPlan(volume, file, obstacle(volume, image).stream().toList(), commands);
    }

    /// Returns why a volume cannot be created from an ISO.
    public static Optional<Remark> obstacle(Entity.Volume volume, ClusterImage image) {
        if (!image.capabilities().storage().storesIsoFiles()) {
            return Optional.of(Remark.danger("machines.upload.unsupported"));
        }
        if (!IsoVolumes.pools(image).contains(volume.pool())) {
            return Optional.of(Remark.danger("machines.upload.noPool"));
        }
        if (IsoVolumes.needsMember(volume.pool(), image)
                && !ImportPlan.members(image).contains(volume.location())) {
            return Optional.of(Remark.danger("exports.import.away", volume.location()));
        }
        return volume.name().matches("\\p{Alnum}([\\w.-]{0,61}\\p{Alnum})?")
                ? Optional.empty()
                : Optional.of(Remark.danger("machines.upload.badName"));
    }

    /// Proposes a volume name for the path of a file, as typed on any system.
    public static String nameFor(String path) {
        return path.replaceFirst(".*[/\\\\]", "")
                .replaceFirst("(?i)\\.iso$", "")
                .replaceAll("[^\\w.]+", "-")
                .replaceFirst("(.{63}).*", "$1")
                .replaceAll("^[_.-]+|[_.-]+$", "");
    }

    @Override
    public String key() {
        return "machines.upload.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(volume.name(), file.toString());
    }

    @Override
    public String effectHead() {
        return "exports.import.place";
    }

    @Override
    public List<Step> steps() {
        var command =
                commands.command("storage volume import")
                        .arguments(commands.named(volume.pool()), file.toString(), volume.name())
                        .flag("--type", StorageVolume.ISO)
                        .flag("--target", volume.location())
                        .project(volume.project());
        var place = Phrase.verbatim(VolumeChange.place(volume.pool(), volume.location()));
        return List.of(
                new Step(
                        volume.name(),
                        text("run"),
                        place,
                        command.line(),
                        new Upload(volume, file)));
    }

    private record Upload(Entity.Volume volume, Path file) implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            var server = context.server();
            requireIso();
            ArchiveUpload.requireFreeName(server, volume);
            new ArchiveUpload(new ArchiveSource.Local(file), SENT, TIMEOUT)
                    .run(context, sent -> send(server, sent));
        }

        private Accepted send(ServerApi server, LongConsumer sent) {
            return server.backups()
                    .importIso(
                            volume.project(),
                            volume.pool(),
                            volume.location(),
                            file,
                            volume.name(),
                            sent);
        }

        /// Refuses a compressed file or a disk image, which servers store but cannot boot.
        private void requireIso() {
            if (!Files.isRegularFile(file)) {
                throw new FailedException(Phrase.of("machines.upload.noFile", file.toString()));
            }
            try (var input = Files.newInputStream(file)) {
                var head =
                        new String(input.readNBytes(IDENTIFIER + 5), StandardCharsets.ISO_8859_1);
                if (FORMATS.stream().noneMatch(format -> head.startsWith(format, IDENTIFIER))) {
                    throw new FailedException(Phrase.of("machines.upload.notIso", file.toString()));
                }
            } catch (IOException unreadable) {
                throw new FailedException(ArchiveTransfer.reason(unreadable));
            }
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(
                    StoredObjects.volume(volume).has(Map.of("content_type", StorageVolume.ISO)));
        }
    }
}
