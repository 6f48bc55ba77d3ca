package dev.pileus.model.archives;

import dev.pileus.api.MemberStatus;
import dev.pileus.api.StoragePool;
import dev.pileus.client.Accepted;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.archives.twins.Twins;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.PlacementKeys;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

/// Creates an instance or a custom volume from an archive on this computer.
///
/// @param subject the instance or volume to create
/// @param pool the storage pool; for an instance, empty lets the server choose the pool
/// @param member the target member; empty for the member that receives the request
public record ImportPlan(
        Entity subject,
        Path file,
        String pool,
        String member,
        List<Remark> obstacles,
        StockCommands commands)
        implements StepPlan {
    private static final Duration TIMEOUT = Duration.ofHours(6);

    /// The overall progress (0 to 1) once the local archive has been verified and the upload
    /// begins.
    private static final double CHECKED = 0.2;

    /// The share of the remaining progress that the upload takes.
    private static final double SENT = 0.75;

    public ImportPlan {
        obstacles = List.copyOf(obstacles);
    }

    public static ImportPlan of(
            Entity subject,
            Path file,
            String pool,
            String member,
            ClusterImage image,
            StockCommands commands) {
        var obstacles = new ArrayList<Remark>();
        if (subject instanceof Entity.Instance(var project, var name)
                && image.instance(new InstanceKey(project, name)).isPresent()) {
            obstacles.add(Remark.danger("definitions.name.taken", name));
        }
        if (!member.isEmpty() && !members(image).contains(member)) {
            obstacles.add(Remark.danger("exports.import.away", member));
        }
        return new ImportPlan(subject, file, pool, member, obstacles, commands);
    }

    /// Returns the names of the members that can receive an import: those that are online and
    /// answer.
    public static List<String> members(ClusterImage image) {
        return image.members().stream()
                .filter(one -> !one.isSilent() && one.condition() == MemberStatus.ONLINE)
                .map(MemberImage::name)
                .toList();
    }

    /// Returns the names of the storage pools that can hold an imported instance or, if `ofVolume`
    /// is set, a custom volume.
    public static List<String> pools(ClusterImage image, boolean ofVolume) {
        return image.definitions().pools().stream()
                .filter(one -> one.status().equals("Created") && !one.driver().equals("cephobject"))
                .filter(one -> ofVolume || !one.driver().equals("cephfs"))
                .map(StoragePool::name)
                .toList();
    }

    private InstanceKey name() {
        return new InstanceKey(subject.project(), subject.name());
    }

    @Override
    public String key() {
        return "exports.import.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(name().title(), file.toString());
    }

    @Override
    public String effectHead() {
        return "exports.import.place";
    }

    @Override
    public Phrase failure(Step step) {
        return step.task() instanceof Move
                ? Phrase.of("exports.import.unmoved", step.subject(), member)
                : StepPlan.super.failure(step);
    }

    @Override
    public List<Step> steps() {
        var place = Phrase.verbatim(pool.isEmpty() ? member : VolumeChange.place(pool, member));
        var upload =
                new Step(
                        name().title(),
                        text("run"),
                        place,
                        command(),
                        new Upload(subject, file, pool, member));
        return subject instanceof Entity.Volume || member.isEmpty()
                ? List.of(upload)
                : List.of(
                        upload,
                        new Step(
                                name().title(),
                                Phrase.of("exports.import.move"),
                                Phrase.verbatim(member),
                                commands.move(name(), member),
                                new Move(name(), member)));
    }

    private String command() {
        if (subject instanceof Entity.Volume) {
            return commands.command("storage volume import")
                    .arguments(commands.named(pool), file.toString(), subject.name())
                    .flag("--target", member)
                    .project(subject.project())
                    .line();
        }
        var command = commands.command("import");
        if (!commands.remote().isEmpty()) {
            command.arguments(commands.named(""));
        }
        return command.arguments(file.toString(), subject.name())
                .flag("--storage", pool)
                .project(subject.project())
                .line();
    }

    private record Upload(Entity subject, Path file, String pool, String member)
            implements Task, Expecting {
        @Override
        public List<Effect> effects(ClusterImage image) {
            var note =
                    Effect.of(Effect.Kind.NOTE, Affected.of(key()), "restore.reference.ungrouped");
            return subject instanceof Entity.Volume || image.members().isEmpty()
                    ? List.of()
                    : List.of(note.certainIf(false).because(Phrase.of("restore.reference.ifGone")));
        }

        private InstanceKey key() {
            return new InstanceKey(subject.project(), subject.name());
        }

        @Override
        public void run(StepContext context) {
            var server = context.server();
            boolean ofVolume = subject instanceof Entity.Volume;
            if (ofVolume) {
                ArchiveUpload.requireFreeName(
                        server, new Entity.Volume(pool, subject.project(), subject.name(), member));
            }
            long size = file.toFile().length();
            var archive =
                    BackupArchive.verify(
                            file, ofVolume, ArchiveTransfer.progress(size, 0, CHECKED, context));
            try {
                new ArchiveUpload(new ArchiveSource.Local(file), SENT, TIMEOUT)
                        .run(context.part(CHECKED, 1), sent -> send(server, sent));
            } catch (ClientException | FailedException failure) {
                var words = ErrorTexts.reason(ErrorTexts.of(failure));
                if (archive.type().isEmpty() && words instanceof Phrase.Verbatim) {
                    throw new FailedException(Phrase.of("exports.file.unchecked", words));
                }
                throw failure;
            }
            if (!ofVolume) {
                PlacementKeys.afterImport(context, key());
                Twins.afterImport(context, key());
            }
        }

        private Accepted send(ServerApi server, LongConsumer sent) {
            var project = subject.project();
            var name = subject.name();
            boolean converts = ArchiveConversion.isOfNewerLxd(new ArchiveSource.Local(file));
            var converted =
                    ArchiveConversion.writer(
                            new ArchiveSource.Local(file), sent, UnaryOperator.identity());
            if (subject instanceof Entity.Volume) {
                var calls = server.backups();
                return converts
                        ? calls.importVolume(project, pool, member, name, converted)
                        : calls.importVolume(project, pool, member, file, name, sent);
            }
            var calls = ArchiveUpload.receiver(server, member).backups();
            return converts
                    ? calls.importInstance(project, name, pool, "", converted)
                    : calls.importInstance(project, file, name, pool, sent);
        }

        @Override
        public List<Postcondition> postconditions() {
            var stored =
                    subject instanceof Entity.Volume
                            ? StoredObjects.volume(
                                    new Entity.Volume(
                                            pool, subject.project(), subject.name(), member))
                            : StoredObjects.instance(key());
            return List.of(stored.exists());
        }
    }

    /// Moves the imported instance to the chosen member, unless it was created there.
    private record Move(InstanceKey instance, String member) implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            var calls = context.server().instances();
            if (!calls.get(instance.project(), instance.name()).value().location().equals(member)) {
                context.finish(
                        calls.move(instance.project(), instance.name(), member, false), TIMEOUT);
            }
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(StoredObjects.instance(instance).has(Map.of("location", member)));
        }
    }
}
