package dev.pileus.model.definitions;

import dev.pileus.api.Image;
import dev.pileus.api.ImageAlias;
import dev.pileus.api.Instance;
import dev.pileus.api.NewImage;
import dev.pileus.client.Accepted;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.Trouble.TroubleException;
import dev.pileus.model.cluster.live.ClientSource;
import dev.pileus.model.cluster.live.LinkTexts;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.text.Phrase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.DoubleConsumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/// Imports an image into the cluster and adds an alias.
///
/// @param source a local file, a public image server or another cluster
/// @param alias may be empty
/// @param uploaded holds the fingerprint once the image is uploaded, so that a retry only adds the
///   alias
public record ImageImport(
        Source source,
        String project,
        String alias,
        StockCommands commands,
        AtomicReference<String> uploaded)
        implements StepPlan {
    private static final Duration TIMEOUT = Duration.ofHours(6);

    /// The number of fingerprint digits shown, as in `incus` and `lxc`.
    private static final int SHORT = 12;

    public ImageImport(Source source, String project, String alias, StockCommands commands) {
        this(source, project, alias, commands, new AtomicReference<>(""));
    }

    /// Compares all components except `uploaded`, so that the same import request gives an equal
    /// plan.
    @Override
    public boolean equals(Object other) {
        return other instanceof ImageImport that
                && source.equals(that.source)
                && project.equals(that.project)
                && alias.equals(that.alias)
                && commands.equals(that.commands);
    }

    @Override
    public int hashCode() {
        return Objects.hash(source, project, alias, commands);
    }

    /// Where an image comes from.
    public sealed interface Source {
        /// An archive with `metadata.yaml` and `rootfs`.
        ///
        /// @param rootfs the separate root file system of a split image
        record File(Path path, Optional<Path> rootfs) implements Source {}

        /// An image on a public image server.
        ///
        /// @param machine whether it is for virtual machines
        record Published(String server, String alias, boolean machine) implements Source {}

        /// An image of another cluster that this console knows.
        ///
        /// @param image an alias, or the beginning of a fingerprint
        /// @param connector opens the other cluster
        record Elsewhere(SavedConnection cluster, String image, Connector connector)
                implements Source {}
    }

    public String title() {
        return switch (source) {
            case Source.File(var path, var _) -> String.valueOf(path.getFileName());
            case Source.Published(var _, var name, var _) -> name;
            case Source.Elsewhere(var _, var name, var _) -> name;
        };
    }

    @Override
    public String key() {
        return "definitions.import.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(title());
    }

    @Override
    public List<Step> steps() {
        var command =
                switch (source) {
                    case Source.File(var path, var rootfs) ->
                            commands.importImage(project, files(path, rootfs));
                    case Source.Published(var server, var name, var machine) ->
                            commands.copyImage(
                                    server,
                                    name,
                                    project,
                                    Stream.concat(
                                                    Stream.of(aliases()),
                                                    machine ? Stream.of("--vm") : Stream.of())
                                            .toArray(String[]::new));
                    // Offers no equivalent command, since `incus` or `lxc` may have no remote for
                    // the other cluster.
                    case Source.Elsewhere _ -> "";
                };
        return List.of(
                new Step(
                        title(),
                        Phrase.of("definitions.import.run"),
                        Phrase.verbatim(alias),
                        command,
                        new Fetch(source, project, alias, uploaded)));
    }

    private String[] files(Path path, Optional<Path> rootfs) {
        return Stream.concat(
                        Stream.concat(Stream.of(path), rootfs.stream()).map(Path::toString),
                        Stream.of(aliases()))
                .toArray(String[]::new);
    }

    private String[] aliases() {
        return alias.isEmpty() ? new String[0] : new String[] {"--alias", alias};
    }

    /// Returns the image with that alias, else the only one with that fingerprint prefix.
    static Optional<Image> meant(List<Image> images, String wanted) {
        var named =
                images.stream()
                        .filter(image ->
                                image.aliases().stream()
                                        .anyMatch(alias -> alias.name().equals(wanted)))
                        .findFirst();
        var begun =
                images.stream().filter(image -> image.fingerprint().startsWith(wanted)).toList();
        return named.or(() -> begun.size() == 1 ? begun.stream().findFirst() : Optional.empty());
    }

    /// Lists another cluster's images by alias, or by short fingerprint if they have none; blocks.
    public static List<String> names(SavedConnection cluster, Connector connector) {
        try (var opened = open(cluster, connector)) {
            return imagesOf(opened).stream()
                    .flatMap(image ->
                            image.aliases().isEmpty()
                                    ? Stream.of(image.fingerprint().substring(0, SHORT))
                                    : image.aliases().stream().map(Image.Alias::name))
                    .distinct()
                    .sorted()
                    .toList();
        }
    }

    private static List<Image> imagesOf(ClusterConnection cluster) {
        try {
            return new ClientSource(cluster.api()).images();
        } catch (TroubleException failure) {
            throw new FailedException(LinkTexts.message(failure.trouble()));
        }
    }

    private static ClusterConnection open(SavedConnection cluster, Connector connector) {
        if (connector.open(cluster) instanceof Opening.Opened(var opened)) {
            return opened;
        }
        throw new FailedException(Phrase.of("definitions.image.silent", cluster.name()));
    }

    private record Fetch(
            Source source, String project, String alias, AtomicReference<String> uploaded)
            implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            var server = context.server();
            var arrived = Objects.requireNonNull(uploaded.get());
            if (!arrived.isEmpty() && !alias.isEmpty()) {
                name(server, arrived);
                return;
            }
            switch (source) {
                case Source.File(var path, var rootfs) -> {
                    var size =
                            path.toFile().length()
                                    + rootfs.map(file -> file.toFile().length()).orElse(0L);
                    var progress = percent(size, context.share());
                    name(
                            context,
                            rootfs.map(file ->
                                            server.images().upload(project, path, file, progress))
                                    .orElseGet(
                                            () -> server.images().upload(project, path, progress)));
                }
                case Source.Elsewhere(var cluster, var name, var connector) ->
                        name(context, copy(server, cluster, name, connector, context.share()));
                case Source.Published published ->
                        context.finishWithProgress(
                                        server.images().create(project, request(published)),
                                        TIMEOUT)
                                .filter(_ -> alias.isEmpty())
                                .ifPresent(ended -> uploaded.set(ended.text("fingerprint")));
            }
        }

        /// Returns a listener that converts a byte count to a fraction from 0 to 1, reported once
        /// per percent.
        private static LongConsumer percent(long size, DoubleConsumer share) {
            var told = new AtomicLong();
            return done -> {
                long now = 100 * done / Math.max(size, 1);
                if (told.getAndSet(now) != now) {
                    share.accept(Math.min(now, 100) / 100.0);
                }
            };
        }

        private Accepted copy(
                ServerApi server,
                SavedConnection cluster,
                String wanted,
                Connector connector,
                DoubleConsumer share) {
            try (var opened = open(cluster, connector)) {
                var images = opened.api().images();
                var image =
                        meant(imagesOf(opened), wanted)
                                .orElseThrow(() ->
                                        new FailedException(
                                                Phrase.of(
                                                        "definitions.image.missing",
                                                        wanted,
                                                        cluster.name())));
                return server.images().copy(images, image, project, percent(image.size(), share));
            }
        }

        private NewImage request(Source.Published published) {
            return new NewImage(
                    "",
                    false,
                    true,
                    Map.of(),
                    Image.NEVER,
                    List.of(),
                    alias.isEmpty() ? List.of() : List.of(new Image.Alias(alias, "")),
                    "",
                    NewImage.Source.published(
                            published.server(),
                            "simplestreams",
                            "",
                            published.alias(),
                            published.machine() ? Instance.VIRTUAL_MACHINE : ""));
        }

        /// Waits for the upload's operation, whose result holds the fingerprint, then adds the
        /// alias.
        private void name(StepContext context, Accepted accepted) {
            var ended = context.finish(accepted, TIMEOUT);
            ended.ifPresent(operation -> uploaded.set(operation.text("fingerprint")));
            if (ended.isPresent() && !alias.isEmpty()) {
                name(context.server(), ended.get().text("fingerprint"));
            }
        }

        private void name(ServerApi server, String fingerprint) {
            try {
                var type = server.images().get(project, fingerprint).value().type();
                server.images().name(project, new ImageAlias(alias, "", fingerprint, type));
            } catch (ClientException refusal) {
                throw new FailedException(
                        Phrase.of("definitions.import.unnamed", alias),
                        FailedException.wordsOf(refusal));
            }
        }

        @Override
        public List<Postcondition> postconditions() {
            var image =
                    StoredObjects.ifPresent(
                            Phrase.of("stored.image"),
                            now ->
                                    now.server().images().list(project).stream()
                                            .anyMatch(one ->
                                                    one.fingerprint().equals(uploaded.get())));
            return List.of(
                    (alias.isEmpty() ? image : StoredObjects.alias(project, alias)).exists());
        }
    }
}
