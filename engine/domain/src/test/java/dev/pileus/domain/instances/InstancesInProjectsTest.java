package dev.pileus.domain.instances;

import static dev.pileus.domain.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.database.Batch;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.instances.rules.InstanceReferences;
import dev.pileus.domain.profiles.Devices;
import dev.pileus.domain.profiles.ProfilesService;
import dev.pileus.domain.projects.ProjectsService;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Instances keep to what their projects allow, whatever changes at the same time.
class InstancesInProjectsTest {
    @TempDir Path folder;
    private TestServer server;

    @BeforeEach
    void open() {
        server = TestServer.standalone(folder);
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void projectsGetNoMoreThanTheyMayWhenManyAskAtOnce() {
        server.database.write(
                Batch.builder()
                        .run(
                                "INSERT INTO projects_config (project_id, key, value) VALUES (1, 'limits.instances', '2')")
                        .build());
        IntStream.range(0, 6)
                .mapToObj(number ->
                        CompletableFuture.runAsync(
                                () -> server.create("c" + number, Map.of()),
                                Thread::startVirtualThread))
                .toList()
                .forEach(creation -> creation.exceptionally(refused -> null).join());
        var created = server.database.read(reader -> Instances.in(reader, "default"));
        assertThat(created).hasSize(2);
    }

    @Test
    void profilesGiveNoMoreThanProjectsMayHaveWhenInstancesAreCreatedMeanwhile() {
        server.database.write(
                Batch.builder()
                        .run(
                                "INSERT INTO projects_config (project_id, key, value) VALUES (1, 'limits.processes', '100')")
                        .build());
        var profiles =
                new ProfilesService(
                        server.database,
                        new InstanceReferences().ofProfiles(),
                        new Devices(
                                (reader, project, network) -> false, config -> Optional.empty()),
                        new EventHub(server.here, server.clock));
        profiles.update("default", "default", present -> processes("40"));
        server.create("c1", Map.of());
        var created = new AtomicBoolean();
        assertRefused(
                400,
                "Reached maximum aggregate value \"100\" for \"limits.processes\" in project \"default\"",
                () ->
                        profiles.update(
                                "default",
                                "default",
                                present -> {
                                    if (created.compareAndSet(false, true)) {
                                        // after the decision has begun to read, and before it is
                                        // written
                                        server.create("c2", Map.of("limits.processes", "50"));
                                    }
                                    return processes("60");
                                }));
    }

    @Test
    void limitsAreNotSetBelowWhatIsCreatedMeanwhile() {
        assertRefused(
                400,
                "Can't change \"limits.instances\" in project \"default\": \"limits.instances\" is too low: there currently are 1",
                () ->
                        limit(
                                "limits.instances",
                                "0",
                                // after the decision has begun to read, and before it is written
                                () -> server.create("c1", Map.of())));
    }

    @Test
    void instancesGetNoMoreThanLimitsThatAreSetMeanwhile() {
        var instance = server.create("c1", Map.of("limits.processes", "10"));
        var limited = new AtomicBoolean();
        assertRefused(
                400,
                "Failed checking if instance update allowed: Reached maximum aggregate value \"20\" for \"limits.processes\" in project \"default\"",
                () ->
                        server.instances.update(
                                instance,
                                present -> {
                                    if (limited.compareAndSet(false, true)) {
                                        limit("limits.processes", "20", () -> {});
                                    }
                                    var config = new HashMap<>(present.config());
                                    config.put("limits.processes", "50");
                                    return present.withConfig(config);
                                }));
    }

    /// A running instance would get at once what its project forbids.
    @Test
    void profilesKeepToTheRestrictionsOfProjects() {
        server.create("c1", Map.of());
        limit("restricted", "true", () -> {});
        var profiles =
                new ProfilesService(
                        server.database,
                        new InstanceReferences().ofProfiles(),
                        new Devices(
                                (reader, project, network) -> false, config -> Optional.empty()),
                        new EventHub(server.here, server.clock));
        assertRefused(
                403,
                "Instance \"c1\" in project \"default\" cannot have that: Project \"default\" does not allow \"h\": Attaching disks not backed by a pool is forbidden",
                () ->
                        profiles.update(
                                "default",
                                "default",
                                present -> {
                                    var devices = new HashMap<>(present.devices());
                                    devices.put(
                                            "h",
                                            Map.of("type", "disk", "source", "/", "path", "/h"));
                                    return new ProfileUpdate("", Map.of(), devices);
                                }));
    }

    @Test
    void projectsAreRestrictedOnlyToWhatTheirInstancesKeep() {
        server.create("c1", Map.of("security.nesting", "true"));
        assertRefused(
                403,
                "Project \"default\" does not allow \"security.nesting\": Container nesting is forbidden",
                () -> limit("restricted", "true", () -> {}));
    }

    /// @param meanwhile runs once, while the change is decided
    private void limit(String key, String value, Runnable meanwhile) {
        var first = new AtomicBoolean(true);
        new ProjectsService(
                        server.database,
                        List.of(new InstanceReferences()),
                        new EventHub(server.here, server.clock))
                .update(
                        "default",
                        present -> {
                            if (first.compareAndSet(true, false)) {
                                meanwhile.run();
                            }
                            var config = new HashMap<>(present.config());
                            config.put(key, value);
                            return new ConfigUpdate(present.description(), config);
                        });
    }

    private static ProfileUpdate processes(String limit) {
        return new ProfileUpdate("", Map.of("limits.processes", limit), Map.of());
    }
}
