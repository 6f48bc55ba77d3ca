package dev.pileus.model.backup.restore;

import dev.pileus.api.Flags;
import dev.pileus.api.Instance;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.client.Accepted;
import dev.pileus.client.BackupCalls;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.archives.ArchiveSource;
import dev.pileus.model.archives.ArchiveUpload;
import dev.pileus.model.archives.InstanceOverrides;
import dev.pileus.model.archives.MemberUpload;
import dev.pileus.model.archives.twins.TwinDevices;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.PlacementKeys;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/// Creates an instance, a custom volume or a bucket from an archive, on a chosen member and never
/// in place of another.
public sealed interface ArchiveImport extends Task {
    Duration TIMEOUT = Duration.ofHours(24);

    /// The progress (0 to 1) at which the upload is complete.
    double SENT = 0.7;

    /// Returns the import of an instance, which will be stopped.
    ///
    /// @param source the instance as the server that exported it has described it
    static ArchiveImport ofInstance(
            ArchiveSource file, ImportTarget target, ConfigRewrite rewrite, Instance source) {
        return ofInstance(file, target, rewrite, source, InstanceOverrides.NONE);
    }

    /// Returns such an import, in which the instance has other keys and devices from the start.
    static ArchiveImport ofInstance(
            ArchiveSource file,
            ImportTarget target,
            ConfigRewrite rewrite,
            Instance source,
            InstanceOverrides overrides) {
        var options = new Options(InstantSource.system(), Optional.empty(), false, overrides);
        return new OfInstance(file, target, rewrite, source, options);
    }

    /// Returns the import of an instance that, like its snapshots, has no profiles and only the
    /// keys and devices of `definition`.
    static ArchiveImport ofReplaced(ArchiveSource file, ImportTarget target, Instance definition) {
        var options =
                new Options(InstantSource.system(), Optional.empty(), true, InstanceOverrides.NONE);
        return new OfInstance(file, target, ConfigRewrite.NONE, definition, options);
    }

    /// Returns the import of a volume from its archive, or from a file named `*.iso`.
    static ArchiveImport ofVolume(ArchiveSource file, ImportTarget target) {
        return new OfVolume(file, target, InstantSource.system());
    }

    /// How an instance is imported.
    ///
    /// @param time tells which expiry dates have passed
    /// @param planned the way that the plan has named; empty for the best one
    /// @param replaces see [#ofReplaced]
    record Options(
            InstantSource time,
            Optional<MemberUpload> planned,
            boolean replaces,
            InstanceOverrides overrides) {}

    ArchiveSource file();

    ImportTarget target();

    /// Fails if the name is taken, which servers notice only after the upload; blocks.
    void requireFreeName(ServerApi server);

    /// Creates the instance or volume without that check; blocks.
    void create(StepContext context);

    @Override
    default void run(StepContext context) {
        requireFreeName(context.server());
        create(context);
    }

    private static void upload(
            StepContext context, ArchiveSource file, Function<LongConsumer, Accepted> request) {
        new ArchiveUpload(file, SENT, TIMEOUT).run(context, request);
    }

    record OfVolume(ArchiveSource file, ImportTarget target, InstantSource time)
            implements ArchiveImport {
        @Override
        public void requireFreeName(ServerApi server) {
            ArchiveUpload.requireFreeName(server, target.volume());
        }

        @Override
        public void create(StepContext context) {
            upload(context, file, sent -> send(context.server().backups(), sent));
        }

        private Accepted send(BackupCalls calls, LongConsumer sent) {
            var project = target.project();
            if (file.name().endsWith(".iso")) {
                return calls.importIso(
                        project, target.pool(), target.member(), file, target.name(), sent);
            }
            var archive =
                    new ArchiveRewrite(ConfigRewrite.NONE, InstanceOverrides.NONE, time.instant());
            if (!target.nameFitsHeader()) {
                return calls.importVolume(
                        project,
                        target.pool(),
                        target.member(),
                        "",
                        archive.renamingWriter(file, target.name(), sent));
            }
            return calls.importVolume(
                    project,
                    target.pool(),
                    target.member(),
                    target.name(),
                    archive.writer(file, sent));
        }
    }

    record OfBucket(ArchiveSource file, ImportTarget target) implements ArchiveImport {
        @Override
        public void requireFreeName(ServerApi server) {
            if (ApiObject.of(BackupItem.Kind.BUCKET, target).find(server).isPresent()) {
                throw new FailedException(Phrase.of("definitions.name.taken", target.name()));
            }
        }

        @Override
        public void create(StepContext context) {
            var calls = context.server().backups();
            upload(
                    context,
                    file,
                    sent ->
                            calls.importBucket(
                                    target.project(),
                                    target.pool(),
                                    target.member(),
                                    file,
                                    target.name(),
                                    sent));
        }
    }

    /// With [MemberUpload#MOVE], the instance is imported without its volumes, which the receiving
    /// member may lack, then moved and attached.
    record OfInstance(
            ArchiveSource file,
            ImportTarget target,
            ConfigRewrite rewrite,
            Instance source,
            Options options)
            implements ArchiveImport {
        private static final String ISOLATED = "security.idmap.isolated";

        @Override
        public void requireFreeName(ServerApi server) {
            if (target.findInstance(server).isPresent()) {
                throw new FailedException(Phrase.of("definitions.name.taken", target.name()));
            }
        }

        @Override
        public void create(StepContext context) {
            var server = context.server();
            var way =
                    options.planned()
                            .filter(MemberUpload.MOVE::equals)
                            .orElseGet(() -> MemberUpload.to(server, target.member()));
            if (way != options.planned().orElse(way)) {
                throw new FailedException(Phrase.of("restore.import.unreachable", target.member()));
            }
            boolean direct = way != MemberUpload.MOVE;
            var archive =
                    new ArchiveRewrite(
                            rewrite,
                            options.overrides().turningOff(direct ? Set.of() : volumeDevices()),
                            options.time().instant(),
                            Optional.of(source).filter(_ -> options.replaces()));
            var place = direct ? target : target.on("");
            way.send(
                    server,
                    target.project(),
                    target.member(),
                    receiver ->
                            upload(
                                    context,
                                    file,
                                    sent -> send(receiver, place, archive.writer(file, sent))));
            finish(context);
        }

        private static Accepted send(
                ServerApi receiver, ImportTarget place, BackupCalls.ArchiveWriter archive) {
            return receiver.backups()
                    .importInstance(
                            place.project(), place.name(), place.pool(), place.member(), archive);
        }

        /// Does what follows the import. May be repeated after an interruption.
        public void finish(StepContext context) {
            try {
                var calls = context.server().instances();
                var imported = calls.get(target.project(), target.name()).value();
                boolean misplaced = !isTarget(imported.location());
                if (misplaced) {
                    context.finish(
                            calls.move(target.project(), target.name(), target.member(), false),
                            TIMEOUT);
                }
                var isolated = imported.setting(ISOLATED);
                if (Flags.isOn(isolated)
                        && (misplaced
                                || options.planned().equals(Optional.of(MemberUpload.MOVE)))) {
                    // A move keeps the ID range, which was free only on the receiving member. Any
                    // change of this key, even of its spelling, makes the server choose anew.
                    update(
                            context,
                            config -> config.put(ISOLATED, isolated.equals("1") ? "on" : "1"));
                    update(
                            context,
                            config ->
                                    config.compute(ISOLATED, (key, _) -> source.config().get(key)));
                }
                update(context, _ -> {});
                PlacementKeys.afterImport(context, target.key());
            } catch (ClientException | FailedException failure) {
                throw new FailedException(
                        Phrase.of("restore.import.unfinished", target.key().title()),
                        ErrorTexts.of(failure));
            }
        }

        private void update(StepContext context, Consumer<Map<String, String>> change) {
            var server = context.server();
            var present = server.instances().get(target.project(), target.name());
            var update = finished(present.value(), change);
            if (!update.equals(present.value().writable())) {
                context.finish(
                        server.instances()
                                .update(target.project(), target.name(), update, present.etag()),
                        TIMEOUT);
            }
        }

        private InstanceUpdate finished(Instance present, Consumer<Map<String, String>> change) {
            var config = new TreeMap<>(ConfigRewrite.NONE.config(present.config()));
            change.accept(config);
            config.remove(Instance.EVACUATE_ORIGIN);
            if (!present.isUp()) {
                // The daemon would otherwise start the instance at its next start.
                config.replace(Instance.LAST_POWER, "STOPPED");
            }
            var devices = new TreeMap<>(present.devices());
            var own = rewrite.devices(source.devices());
            for (var name : volumeDevices()) {
                if (devices.remove(name, TwinDevices.TURNED_OFF) && own.containsKey(name)) {
                    devices.put(name, own.get(name));
                }
            }
            return new InstanceUpdate(
                    present.architecture(),
                    config,
                    devices,
                    present.ephemeral(),
                    present.profiles(),
                    present.stateful(),
                    present.description(),
                    "");
        }

        private boolean isTarget(String member) {
            return target.member().isEmpty() || target.member().equals(member);
        }

        private Set<String> volumeDevices() {
            return source.expandedDevices().entrySet().stream()
                    .filter(one -> new DeviceReferences(one.getValue()).needsVolume())
                    .map(Map.Entry::getKey)
                    .filter(name -> !options.overrides().devices().containsKey(name))
                    .collect(Collectors.toSet());
        }
    }
}
