package dev.pileus.model.restore.internal;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceUpdate;
import dev.pileus.client.Accepted;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.OperationWaiter;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.StepPlan.Task;
import dev.pileus.model.exports.internal.ArchiveTransfer;
import dev.pileus.model.server.Capabilities;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.DoubleConsumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/// Creates an instance or a custom volume from an archive, on a chosen member and never in place of
/// another.
public sealed interface ArchiveImport extends Task {
    Duration TIMEOUT = Duration.ofHours(24);

    /// The progress (0 to 1) at which the upload is complete.
    double SENT = 0.7;

    /// Returns the import of an instance, which will be stopped.
    ///
    /// @param source the instance as the server that exported it has described it
    static ArchiveImport ofInstance(
            Path file, ImportTarget target, ConfigRewrite rewrite, Instance source) {
        return new OfInstance(file, target, rewrite, source);
    }

    /// Returns the import of a volume from its archive, or from a file named `*.iso`.
    static ArchiveImport ofVolume(Path file, ImportTarget target) {
        return new OfVolume(file, target);
    }

    Path file();

    ImportTarget target();

    /// Fails if the name is taken, which servers notice only after the upload; blocks.
    void requireFreeName(ServerApi server);

    /// Creates the instance or volume without that check; blocks.
    void create(ServerApi server, DoubleConsumer share);

    @Override
    default void run(ServerApi server) {
        run(server, _ -> {});
    }

    @Override
    default void run(ServerApi server, DoubleConsumer share) {
        requireFreeName(server);
        create(server, share);
    }

    private static void upload(
            ServerApi server,
            Path file,
            DoubleConsumer share,
            Function<LongConsumer, Accepted> request) {
        long size = file.toFile().length();
        ArchiveTransfer.onServer(() ->
                OperationWaiter.finish(
                        server,
                        ArchiveTransfer.send(
                                size, ArchiveTransfer.progress(size, 0, SENT, share), request),
                        TIMEOUT,
                        part -> share.accept(SENT + (1 - SENT) * part)));
    }

    record OfVolume(Path file, ImportTarget target) implements ArchiveImport {
        @Override
        public void requireFreeName(ServerApi server) {
            ArchiveTransfer.requireFreeName(server, target.volume());
        }

        @Override
        public void create(ServerApi server, DoubleConsumer share) {
            upload(
                    server,
                    file,
                    share,
                    sent ->
                            file.toString().endsWith(".iso")
                                    ? server.backups()
                                            .importIso(
                                                    target.project(),
                                                    target.pool(),
                                                    target.member(),
                                                    file,
                                                    target.name(),
                                                    sent)
                                    : server.backups()
                                            .importVolume(
                                                    target.project(),
                                                    target.pool(),
                                                    target.member(),
                                                    file,
                                                    target.name(),
                                                    sent));
        }
    }

    /// Incus and LXD create an instance on the member that receives it. If the target cannot be
    /// reached directly, the instance is imported without its volumes, which that member may lack,
    /// then moved and attached.
    record OfInstance(Path file, ImportTarget target, ConfigRewrite rewrite, Instance source)
            implements ArchiveImport {
        @Override
        public void requireFreeName(ServerApi server) {
            if (target.findInstance(server).isPresent()) {
                throw new FailedException(Phrase.of("definitions.name.taken", target.name()));
            }
        }

        @Override
        public void create(ServerApi server, DoubleConsumer share) {
            var receiver = ArchiveTransfer.receiver(server, target.member());
            var told = receiver.server().get();
            boolean direct =
                    isTarget(told.environment().serverName())
                            || Capabilities.of(told).importsOnTarget();
            var archive = new ArchiveRewrite(rewrite, direct ? Set.of() : volumeDevices());
            upload(
                    server,
                    file,
                    share,
                    sent ->
                            receiver.backups()
                                    .importInstance(
                                            target.project(),
                                            target.name(),
                                            target.pool(),
                                            direct ? target.member() : "",
                                            archive.writer(file, sent)));
            finish(server);
        }

        /// Does what follows the import. May be repeated after an interruption.
        void finish(ServerApi server) {
            try {
                var calls = server.instances();
                if (!isTarget(calls.get(target.project(), target.name()).value().location())) {
                    OperationWaiter.finish(
                            server,
                            calls.move(target.project(), target.name(), target.member(), false),
                            TIMEOUT);
                }
                var present = calls.get(target.project(), target.name());
                var update = finished(present.value());
                if (!update.equals(present.value().writable())) {
                    OperationWaiter.finish(
                            server,
                            calls.update(target.project(), target.name(), update, present.etag()),
                            TIMEOUT);
                }
            } catch (ClientException | FailedException failure) {
                throw new FailedException(
                        Phrase.of("restore.import.unfinished", target.key().title()),
                        ErrorTexts.of(failure));
            }
        }

        private InstanceUpdate finished(Instance present) {
            var config = new TreeMap<>(present.config());
            config.remove(Instance.EVACUATE_ORIGIN);
            if (!present.isUp()) {
                // The daemon would otherwise start the instance at its next start.
                config.replace(Instance.LAST_POWER, "STOPPED");
            }
            var devices = new TreeMap<>(present.devices());
            var own = rewrite.devices(source.devices());
            for (var name : volumeDevices()) {
                if (devices.remove(name, ArchiveRewrite.TURNED_OFF) && own.containsKey(name)) {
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
                    .collect(Collectors.toSet());
        }
    }
}
