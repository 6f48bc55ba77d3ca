package dev.pileus.domain.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.ApiException;
import dev.pileus.api.Instance.InstancePost;
import dev.pileus.api.InstanceSource;
import dev.pileus.database.Batch;
import dev.pileus.database.DatabaseException.NoLeaderException;
import dev.pileus.domain.ForgetfulDatabase;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.instances.lifecycle.InstanceRelocation;
import dev.pileus.domain.storage.PlainVolumes;
import dev.pileus.domain.storage.PoolVolume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstanceRelocationTest {
    @TempDir Path folder;
    private final InstanceVolumes volumes =
            new InstanceVolumes(
                    pool -> PlainVolumes.in(folder).volumes(pool), PoolVolume::createCopyOf);
    private TestServer server;
    private StoredInstance instance;

    @BeforeEach
    void start() throws IOException {
        server = TestServer.standalone(folder);
        server.database.write(
                Batch.builder()
                        .run(
                                "INSERT INTO storage_pools (id, name, driver, state) VALUES (2, 'other', 'dir', 1)")
                        .run(
                                "INSERT INTO storage_pools_nodes (storage_pool_id, node_id, state) SELECT 2, id, 1 FROM nodes")
                        .run("INSERT INTO projects (id, name, description) VALUES (2, 'blue', '')")
                        .build());
        instance = server.create("c1", Map.of("user.kept", "yes"));
        Files.writeString(
                Files.createDirectories(volumes.of(instance).path()).resolve("f"), "precious");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void takesTheFilesAlong() throws InterruptedException {
        move(0);
        assertThat(files("other")).hasContent("precious");
        assertThat(files("local")).doesNotExist();
    }

    @Test
    void staysWhereItWasWhenTheAnswerIsLost() {
        assertThatThrownBy(() -> move(1)).isInstanceOf(NoLeaderException.class);
        assertThat(volumes.of(server.again(instance)).path().resolve("f"))
                .isEqualTo(files("local"))
                .hasContent("precious");
        assertThat(files("other")).doesNotExist();
    }

    @Test
    void getsItsFilesWithoutARestartWhenTheOutcomeWasUnknown() throws InterruptedException {
        assertThatThrownBy(() -> move(2)).isInstanceOf(NoLeaderException.class);
        assertThat(files("local")).doesNotExist();
        assertThat(files("other")).doesNotExist();
        server.keeper.tidy();
        assertThat(volumes.of(server.again(instance)).path().resolve("f"))
                .isEqualTo(files("local"))
                .hasContent("precious");
        assertThat(folder.resolve("other/containers")).isEmptyDirectory();
    }

    @Test
    void deletesNothingWhenItsFilesAreElsewhere() throws IOException {
        Files.createDirectories(folder.resolve("other/containers"));
        Files.move(volumes.of(instance).path(), volumes.of("other", instance.handle()).path());
        assertThatThrownBy(() -> move(0))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("already holds");
        assertThat(files("other")).hasContent("precious");
    }

    @Test
    void changesProjectNameAndKeysAtOnceAndBackAgain() throws InterruptedException {
        var wanted =
                new InstancePost(
                        "c2",
                        true,
                        false,
                        false,
                        "",
                        "blue",
                        Map.of("user.new", "1"),
                        null,
                        null,
                        false);
        server.work.alone(instance.id(), held -> relocation(0).move(held, instance, wanted, true));

        var moved = server.instances.find("blue", "c2");
        assertThat(moved.own().config())
                .containsEntry("user.kept", "yes")
                .containsEntry("user.new", "1");
        assertThat(folder.resolve("local/containers/blue_c2/f")).hasContent("precious");
        assertThat(files("local")).doesNotExist();

        server.work.alone(instance.id(), held -> relocation(0).moveBack(held, moved, instance));
        assertThat(server.again(instance).own()).isEqualTo(instance.own());
        assertThat(files("local")).hasContent("precious");
    }

    @Test
    void refusesWhatTheOtherProjectCannotTake() {
        server.database.write(
                Batch.builder()
                        .run(
                                "INSERT INTO projects_config (project_id, key, value) VALUES (2, 'limits.instances', '0')")
                        .build());
        assertThatThrownBy(() -> plan("", "blue"))
                .hasMessageContaining("maximum number of instances");
        assertThatThrownBy(() -> plan("", "nope")).hasMessageContaining("Project not found");
        var limited = new Caller("ann", "tls", "", new Caller.Trust.Restricted(Set.of("default")));
        assertThatThrownBy(() -> limited.call(() -> plan("", "blue")))
                .hasMessageContaining("not authorized");
        server.create("c2", Map.of());
        assertThatThrownBy(() -> plan("c2", "")).hasMessageContaining("already in use");
        assertThatThrownBy(() -> plan("../x", "")).hasMessageContaining("Invalid instance name");
    }

    @Test
    void anEarlierRequestDoesNotFollowIntoTheOtherProject() throws InterruptedException {
        var wanted = new InstancePost("", true, false, false, "", "blue", null, null, null, false);
        server.work.alone(instance.id(), held -> relocation(0).move(held, instance, wanted, true));

        assertThat(server.end(server.rebuilds.rebuilding(instance, InstanceSource.NONE)).err())
                .contains("not found");
        assertThat(server.end(server.instances.deleting(instance)).err()).contains("not found");
        assertThat(folder.resolve("local/containers/blue_c1/f")).hasContent("precious");
    }

    @Test
    void refusesAnImpossibleScheduleAsAnOverride() {
        var never = Map.of("snapshots.schedule", "0 0 31 2 *");
        var wanted = new InstancePost("c2", true, false, false, "", "", never, null, null, false);

        assertThatThrownBy(() -> relocation(0).plan(instance, wanted, true))
                .hasMessageContaining("never has");
    }

    private StoredInstance plan(String name, String project) {
        return relocation(0)
                .plan(
                        instance,
                        new InstancePost(
                                name, true, false, false, "", project, null, null, null, false),
                        true);
    }

    private void move(int lostAnswers) throws InterruptedException {
        var wanted = new InstancePost("", true, false, false, "other", "", null, null, null, false);
        server.work.alone(
                instance.id(), held -> relocation(lostAnswers).move(held, instance, wanted, true));
    }

    private InstanceRelocation relocation(int lostAnswers) {
        return new InstanceRelocation(
                new ForgetfulDatabase(server.database, lostAnswers),
                server.checks,
                volumes,
                server.containers,
                server.events);
    }

    private Path files(String pool) {
        return volumes.of(pool, instance.handle()).path().resolve("f");
    }
}
