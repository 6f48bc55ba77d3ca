package dev.pileus.domain.projects;

import static dev.pileus.domain.Refusals.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Profile.NewProfile;
import dev.pileus.api.Project;
import dev.pileus.api.Project.NewProject;
import dev.pileus.database.Batch;
import dev.pileus.database.Decision;
import dev.pileus.database.WriteOutcome;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.domain.OtherDatabase;
import dev.pileus.domain.SlowReadsDatabase;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.networks.ProjectNetworks;
import dev.pileus.domain.profiles.Devices;
import dev.pileus.domain.profiles.ProfileReferences;
import dev.pileus.domain.profiles.ProfilesService;
import dev.pileus.domain.volumes.VolumeReferences;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProjectsTest {
    @TempDir Path folder;
    private LocalDatabase database;
    private ProjectsService projects;
    private ProfilesService profiles;

    @BeforeEach
    void open() {
        database = TestDatabase.standalone(folder);
        projects =
                new ProjectsService(
                        database,
                        List.of(new ProfileReferences(), new ProjectNetworks()),
                        TestDatabase.silence());
        profiles =
                new ProfilesService(
                        database,
                        (_, _) -> List.of(),
                        new Devices(
                                (reader, project, network) -> false, config -> Optional.empty()),
                        TestDatabase.silence());
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void limitsOnlyPoolsThatExistAndKeepsTheLimitOfADeletedOne() {
        var key = "limits.disk.pool.fast";
        var refusal =
                "Invalid project configuration key \"%s\" value: Storage pool \"fast\" doesn't exist"
                        .formatted(key);
        assertRefused(400, refusal, () -> create("p", Map.of(key, "1GiB")));
        assertRefused(400, refusal, () -> set("default", key, "1GiB"));
        var insert = "INSERT INTO storage_pools (name, driver, state) VALUES ('fast', 'btrfs', 1)";
        database.write(Batch.builder().run(insert).build());
        create("p", Map.of(key, "1GiB"));
        database.write(Batch.builder().run("DELETE FROM storage_pools").build());

        set("p", "user.a", "1");

        assertThat(projects.get("p").config()).containsKeys(key, "user.a");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void noticesWhatChangesBetweenTwoQuestions(int moment) {
        create("p", Map.of("user.a", "1"));
        var slow = new SlowReadsDatabase(database, moment, () -> set(projects, "user.b"));
        var service = new ProjectsService(slow, List.of(), TestDatabase.silence());
        set(service, "user.c");
        slow.change();
        assertThat(projects.get("p").config()).containsKeys("user.a", "user.b", "user.c");
    }

    /// What has just been made in it would go as well.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void staysWhenItIsFilledWhileItIsBeingDeleted(int moment) {
        create("p", Map.of("features.profiles", "true"));
        var slow =
                new SlowReadsDatabase(
                        database,
                        moment,
                        () -> profiles.create("p", new NewProfile("web", "", Map.of(), Map.of())));
        var service =
                new ProjectsService(slow, List.of(new ProfileReferences()), TestDatabase.silence());
        assertRefused(400, "Only empty projects can be removed", () -> service.delete("p"));
        assertThat(projects.get("p").usedBy()).contains("/1.0/profiles/web?project=p");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void keepsItsNameWhenItIsFilledWhileItIsBeingRenamed(int moment) {
        create("p", Map.of("features.profiles", "true"));
        var slow =
                new SlowReadsDatabase(
                        database,
                        moment,
                        () -> profiles.create("p", new NewProfile("web", "", Map.of(), Map.of())));
        var service =
                new ProjectsService(slow, List.of(new ProfileReferences()), TestDatabase.silence());
        assertRefused(400, "Only empty projects can be renamed", () -> service.rename("p", "q"));
    }

    @Test
    void keepsItsNameWhenAVolumeIsCreatedWhileItIsBeingRenamed() {
        create("p", Map.of());
        var volume =
                Batch.builder()
                        .run(
                                "INSERT OR IGNORE INTO storage_pools (id, name, driver, state) VALUES (1, 'local', 'dir', 1)")
                        .run(
                                """
                                INSERT OR IGNORE INTO storage_volumes
                                (storage_pool_id, node_id, project_id, name, creation_date)
                                SELECT 1, n.id, p.id, 'v', '2026-01-01T00:00:00Z' FROM nodes n, projects p
                                WHERE p.name = 'p'\
                                """)
                        .build();
        var late =
                new OtherDatabase(database) {
                    @Override
                    public WriteOutcome write(Batch batch) {
                        super.write(volume);
                        return super.write(batch);
                    }
                };
        var service =
                new ProjectsService(
                        late,
                        List.of(new VolumeReferences(ThisMember.standalone())),
                        TestDatabase.silence());
        assertRefused(400, "Only empty projects can be renamed", () -> service.rename("p", "q"));
    }

    private static void set(ProjectsService service, String key) {
        service.update("p", now -> SlowReadsDatabase.adding(now, key));
    }

    @Test
    void hasADefaultProjectWithEverything() {
        var project = projects.get("default");
        assertThat(project.config())
                .containsOnly(
                        entry("features.images", "true"),
                        entry("features.networks", "true"),
                        entry("features.networks.zones", "true"),
                        entry("features.profiles", "true"),
                        entry("features.storage.buckets", "true"),
                        entry("features.storage.volumes", "true"));
        assertThat(project.usedBy()).containsExactly("/1.0/profiles/default");
        assertRefused(
                403, "The 'default' project cannot be deleted", () -> projects.delete("default"));
        assertRefused(
                403,
                "The 'default' project cannot be renamed",
                () -> projects.rename("default", "x"));
        assertRefused(
                400,
                "You can't change the features of the default project",
                () -> set("default", "features.images", "false"));
    }

    @Test
    void givesNewProjectsTheUsualFeaturesAndAProfile() {
        create("b", Map.of());
        var project = projects.get("b");
        assertThat(project.config())
                .containsOnlyKeys(
                        "features.images",
                        "features.profiles",
                        "features.storage.buckets",
                        "features.storage.volumes");
        assertThat(project.usedBy()).containsExactly("/1.0/profiles/default?project=b");
        assertThat(projects.list()).extracting(Project::name).containsExactly("b", "default");
        assertRefused(409, "A project named \"b\" already exists", () -> create("b", Map.of()));
    }

    @Test
    void sharesTheProfilesOfTheDefaultProjectWithoutTheFeature() {
        create("a", Map.of("features.profiles", "false"));
        assertThat(projects.get("a").usedBy()).isEmpty();
        profiles.create("a", new NewProfile("shared", "", Map.of(), Map.of()));
        assertThat(profiles.get("default", "shared").project()).isEqualTo("default");
        assertThat(projects.get("default").usedBy()).contains("/1.0/profiles/shared");
    }

    @Test
    void changesFeaturesOnlyWhileTheProjectIsEmpty() {
        create("b", Map.of());
        set("b", "features.profiles", "false");
        assertThat(projects.get("b").usedBy()).isEmpty();
        set("b", "features.profiles", "true");
        assertThat(projects.get("b").usedBy()).containsExactly("/1.0/profiles/default?project=b");
        profiles.create("b", new NewProfile("mine", "", Map.of(), Map.of()));
        assertRefused(
                400,
                "Project feature \"features.profiles\" cannot be disabled on non-empty projects",
                () -> set("b", "features.profiles", "false"));
        set("b", "features.networks.zones", "true");
        assertThat(projects.get("b").usedBy()).contains("/1.0/profiles/mine?project=b");
        assertRefused(400, "Only empty projects can be removed", () -> projects.delete("b"));
        assertRefused(400, "Only empty projects can be renamed", () -> projects.rename("b", "c"));
        profiles.delete("b", "mine");
        projects.rename("b", "c");
        projects.delete("c");
        assertRefused(404, "Project not found", () -> projects.get("c"));
    }

    @Test
    void restrictsToGroupsThatExist() {
        create("b", Map.of("restricted.cluster.target", "allow"));
        set("b", "restricted.cluster.groups", "default");
        assertRefused(
                400,
                "Invalid project configuration key \"restricted.cluster.groups\" value: Cluster group \"nope\" doesn't exist",
                () -> set("b", "restricted.cluster.groups", "default,nope"));
    }

    @Test
    void keepsAGroupInUseAndFollowsItsName() {
        var groups = new ProjectGroups();
        database.write(
                Batch.builder()
                        .run("INSERT INTO cluster_groups (name) VALUES ('gpu')")
                        .run("INSERT INTO cluster_groups (name) VALUES ('fast')")
                        .build());
        create("b", Map.of("restricted.cluster.groups", "default, gpu"));
        List<String> users = database.read(reader -> groups.urls(reader, "gpu"));
        assertThat(users).containsExactly("/1.0/projects/b");
        database.decide(reader -> new Decision<>(groups.renamed(reader, "gpu", "fast"), ""));
        assertThat(projects.get("b").config())
                .contains(entry("restricted.cluster.groups", "default,fast"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "``|No name provided",
                "a b|Project names may not contain spaces",
                "a/b|Project names may not contain slashes",
                ".|Invalid project name \".\"",
                ".deleted-x|Invalid project name \".deleted-x\"",
                "*|Reserved project name",
                "_x|Project names may not contain underscores",
                "it's|Project names may not contain quotes"
            })
    void refusesNames(String name, String text) {
        assertRefused(400, text, () -> create(name, Map.of()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "foo|bar|Invalid project configuration key \"foo\"",
                "features.images|maybe|Invalid project configuration key \"features.images\" value: Invalid value for a boolean \"maybe\"",
                "restricted.cluster.target|maybe|Invalid project configuration key \"restricted.cluster.target\" value: Invalid value \"maybe\" (not one of [block allow])",
                "limits.memory|x|Invalid project configuration key \"limits.memory\" value: Invalid value: x"
            })
    void refusesKeysAndValues(String key, String value, String text) {
        assertRefused(400, text, () -> create("b", Map.of(key, value)));
        assertThat(projects.list()).hasSize(1);
    }

    private void create(String name, Map<String, String> config) {
        projects.create(new NewProject(name, "", config));
    }

    private void set(String name, String key, String value) {
        projects.update(
                name,
                present -> {
                    var config = new HashMap<>(present.config());
                    config.put(key, value);
                    return new ConfigUpdate(present.description(), config);
                });
    }
}
