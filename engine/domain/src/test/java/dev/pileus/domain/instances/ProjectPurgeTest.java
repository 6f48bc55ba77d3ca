package dev.pileus.domain.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.api.Project;
import dev.pileus.database.Batch;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.images.FolderOfImages;
import dev.pileus.domain.images.ImageCopies;
import dev.pileus.domain.images.ImagesService;
import dev.pileus.domain.networks.FakeDriver;
import dev.pileus.domain.networks.NetworksService;
import dev.pileus.domain.peers.LocalPeers;
import dev.pileus.domain.profiles.Devices;
import dev.pileus.domain.profiles.ProfileReferences;
import dev.pileus.domain.profiles.ProfilesService;
import dev.pileus.domain.projects.ProjectsService;
import dev.pileus.domain.purge.ProjectPurge;
import dev.pileus.domain.storage.PlainVolumes;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.transfer.Freezer;
import dev.pileus.domain.volumes.CustomVolumes;
import dev.pileus.domain.volumes.IncompleteVolumes;
import dev.pileus.domain.volumes.VolumeCluster;
import dev.pileus.domain.volumes.VolumeCreation;
import dev.pileus.domain.volumes.VolumesService;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProjectPurgeTest {
    private final Set<String> away = new HashSet<>();
    @TempDir Path folder;
    private TestServer server;
    private LocalPeers peers;
    private ProjectsService projects;
    private ProfilesService profiles;
    private VolumeCreation volumes;
    private CustomVolumes places;
    private ProjectPurge purge;

    @BeforeEach
    void start() {
        server = TestServer.first(folder, "m1", "m2");
        var database = server.database;
        peers = new LocalPeers(database, away);
        projects = new ProjectsService(database, List.of(new ProfileReferences()), server.events);
        var devices = new Devices((_, _, _) -> false, _ -> Optional.empty());
        profiles = new ProfilesService(database, (_, _) -> List.of(), devices, server.events);
        places =
                new CustomVolumes(
                        PlainVolumes.in(folder), PoolVolume::createCopyOf, _ -> Freezer.NONE);
        volumes =
                new VolumeCreation(
                        new IncompleteVolumes(
                                database,
                                server.here,
                                places,
                                server.work,
                                server.events,
                                server.clock),
                        places);
        purge =
                new ProjectPurge(
                        database, server.here, peers.seenBy(server.here), projects, services());
    }

    private ProjectPurge.Services services() {
        var database = server.database;
        var others = peers.seenBy(server.here);
        var files = new FolderOfImages(folder.resolve("images"));
        var copies =
                new ImageCopies(database, server.here, files, others, new ConfigValues(database));
        var bridges = new FakeDriver();
        return new ProjectPurge.Services(
                server.instances,
                profiles,
                new ImagesService(
                        database, files, copies, server.operations, server.events, server.clock),
                new NetworksService(
                        database,
                        server.here,
                        others,
                        bridges.host(),
                        List.of(bridges),
                        new Random(1),
                        List.of(),
                        server.events),
                new VolumesService(database, server.here, places, server.work, server.events));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void deletesNothingOfTheDefaultProject() {
        var data = volume("default", "data");

        assertThatThrownBy(() -> purge.delete("default")).hasMessageContaining("cannot be deleted");
        assertThat(data).exists();
    }

    @Test
    void deletesItsVolumeButNotOneOfTheSameNameInAnotherProject() {
        createRed(true);
        var own = volume("red", "data");
        var other = volume("default", "data");

        purge.delete("red");

        assertThat(own).doesNotExist();
        assertThat(other).exists();
    }

    @Test
    void keepsTheVolumesAndProfilesThatItSharesWithTheDefaultProject() {
        createRed(false);
        var shared = volume("red", "data");
        profiles.update(
                "red", "default", _ -> new ProfileUpdate("", Map.of("user.a", "1"), Map.of()));

        purge.delete("red");

        assertThatThrownBy(() -> projects.get("red")).hasMessageContaining("not found");
        assertThat(shared).exists();
        assertThat(profiles.list("default").getFirst().config()).containsKey("user.a");
    }

    @ParameterizedTest
    @CsvSource({"true, does not answer", "false, must be upgraded first"})
    void deletesNothingUnlessEveryMemberWithItsVolumesIsReady(boolean offline, String reason) {
        createRed(true);
        var near = volume("red", "near");
        volume("red", "far");
        server.database.write(
                Batch.builder()
                        .one("UPDATE storage_volumes SET node_id = 2 WHERE name = 'far'")
                        .build());
        // m2 has no handler for the request, like a member of an earlier release
        if (offline) {
            away.add("m2");
        }

        assertThatThrownBy(() -> purge.delete("red"))
                .hasMessageContainingAll("Nothing was deleted", reason);
        assertThat(near).exists();
    }

    private void createRed(boolean isolated) {
        var flag = Boolean.toString(isolated);
        projects.create(
                new Project.NewProject(
                        "red",
                        "",
                        Map.of("features.storage.volumes", flag, "features.profiles", flag)));
    }

    private Path volume(String project, String name) {
        return places.of(volumes.create("local", project, VolumeCluster.empty(name))).path();
    }
}
