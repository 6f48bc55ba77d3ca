package dev.pileus.model.join.server;

import dev.pileus.api.Json;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.client.ClientException;
import dev.pileus.client.Failure;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Timeouts;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// What a server's recovery routes find in pools, beyond the volumes that its database knows. The
/// routes ignore `target`, so they act on the server that answers. All requests block.
///
/// @param missing the definitions that the volumes need, and the server lacks
public record RecoveryScan(List<Volume> volumes, List<Dependency> missing) {
    public static final RecoveryScan EMPTY = new RecoveryScan(List.of(), List.of());

    private static final Timeouts SCAN_TIMEOUTS = Timeouts.DEFAULT.patient(Duration.ofMinutes(30));

    private static final Pattern MISMATCH =
            Pattern.compile("Instance \"([^\"]+)\" in project \"([^\"]+)\" has ");

    /// Matches the name of a volume, which LXD gives for an empty file and Incus for a damaged one.
    private static final Pattern UNPARSED =
            Pattern.compile(
                    "(?:Instance on volume \"|Failed parsing backup file \"[^\"]*/(?=[^/\"]+/backup))(?:([^/\"]+)_)?([^/_\"]+)(?:/backup\\.yaml)?\"");

    /// An instance, custom volume or bucket on a disk.
    ///
    /// @param type `container`, `virtual-machine`, `volume` or `bucket`
    public record Volume(String type, String project, String pool, String name) {}

    /// A definition that an unknown volume needs.
    ///
    /// @param kind `Project`, `Profile`, `Network` or `Pool`; empty if the server's text is not
    ///   understood
    public record Dependency(String kind, String name, String project) {
        private static final Pattern TEXT =
                Pattern.compile("(\\w+) \"([^\"]+)\"(?: in project \"([^\"]+)\")?");

        /// Drops the rest of the text, in which LXD quotes a pool's credentials.
        static Dependency parse(String text) {
            var named = TEXT.matcher(text);
            return named.lookingAt()
                    ? new Dependency(
                            named.group(1),
                            named.group(2),
                            Objects.requireNonNullElse(named.group(3), Project.DEFAULT))
                    : new Dependency("", text, Project.DEFAULT);
        }

        /// Returns the project, profile, network or pool of this name.
        public Optional<? extends Record> in(ClusterDefinitions definitions) {
            return switch (kind) {
                case "Project" -> definitions.project(name);
                case "Profile" ->
                        definitions.profile(definitions.home(project, "features.profiles"), name);
                case "Network" ->
                        definitions
                                .network(definitions.home(project, "features.networks"), name)
                                .or(() -> definitions.network(Project.DEFAULT, name));
                case "Pool" -> definitions.pool(name);
                default -> Optional.empty();
            };
        }

        public String title() {
            return (kind + " " + new InstanceKey(project, name).title()).strip();
        }
    }

    /// Returns whether a server has the routes, and lets this client use them. LXD and Incus before
    /// 6.0.6 do so only on their socket.
    public static boolean isOffered(ServerApi server) {
        try {
            var _ = of(server, List.of());
            return true;
        } catch (ClientException failure) {
            if (failure.failure() instanceof Failure.Refused || failure.isUnauthenticated()) {
                return false;
            }
            throw failure;
        }
    }

    /// Scans pools, and mounts an unknown one meanwhile. Of a known pool, only the name counts.
    public static RecoveryScan of(ServerApi server, List<NewStoragePool> pools) {
        var answer = post(server, "validate", pools);
        // LXD also lists the volumes that an instance attaches from other pools, without looking
        // for them.
        var scanned = pools.stream().map(NewStoragePool::name).toList();
        var volumes =
                answer.path("UnknownVolumes")
                        .valueStream()
                        .map(volume -> Json.mapper().treeToValue(volume, Volume.class))
                        .filter(volume -> scanned.contains(volume.pool()))
                        .sorted(Comparator.comparing(Volume::toString))
                        .toList();
        return new RecoveryScan(
                volumes,
                answer.path("DependencyErrors")
                        .valueStream()
                        .map(JsonNode::asString)
                        .sorted()
                        .map(Dependency::parse)
                        .toList());
    }

    /// Registers pools and all of their unknown volumes. Scans again, since a server that lacks a
    /// definition imports nothing and still reports success.
    ///
    /// @throws FailedException if a volume is still unknown
    public static void importAll(ServerApi server, List<NewStoragePool> pools) {
        post(server, "import", pools);
        var left = of(server, pools);
        if (!left.volumes.isEmpty()) {
            var names = left.volumes.stream().map(Volume::name).toList();
            throw new FailedException(
                    Phrase.of(
                            "joining.run.notImported",
                            Phrase.firstOf(names, 5, ", "),
                            left.missing.stream()
                                    .map(Dependency::title)
                                    .collect(Collectors.joining(", "))));
        }
    }

    /// Returns the instance at whose `backup.yaml` a scan has given up, if that was the reason.
    public static Optional<InstanceKey> staleInstance(ClientException failure) {
        var mismatch = MISMATCH.matcher(failure.reason());
        if (mismatch.find()) {
            return Optional.of(new InstanceKey(mismatch.group(2), mismatch.group(1)));
        }
        return UNPARSED.matcher(failure.reason())
                .results()
                .findFirst()
                .map(file ->
                        new InstanceKey(
                                Objects.requireNonNullElse(file.group(1), Project.DEFAULT),
                                file.group(2)));
    }

    /// Returns whether a scan has given up at a `backup.yaml`, which current LXD does not name.
    public static boolean concernsInstanceFile(ClientException failure) {
        return failure.reason().contains("Failed parsing backup.yaml");
    }

    /// Names a pool that the server knows.
    public static NewStoragePool known(String pool) {
        return new NewStoragePool(pool, "", "", Map.of());
    }

    private static JsonNode post(ServerApi server, String route, List<NewStoragePool> pools) {
        return server.within(SCAN_TIMEOUTS)
                .internal()
                .post(Map.of("pools", pools), JsonNode.class, "recover", route);
    }
}
