package dev.pileus.domain.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.InstanceUpdate;
import dev.pileus.api.Profile.NewProfile;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.database.Batch;
import dev.pileus.domain.instances.rules.InstanceReferences;
import dev.pileus.domain.profiles.Devices;
import dev.pileus.domain.profiles.ProfilesService;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProfileRootDiskTest {
    private static final Map<String, Map<String, String>> ELSEWHERE =
            Map.of("root", Map.of("type", "disk", "path", "/", "pool", "other"));

    @TempDir Path folder;
    private TestServer server;
    private ProfilesService profiles;
    private StoredInstance instance;

    @BeforeEach
    void open() {
        server = TestServer.standalone(folder);
        server.database.write(
                Batch.run(
                        "INSERT INTO storage_pools (name, driver, state) VALUES ('other', 'dir', 1)"));
        profiles =
                new ProfilesService(
                        server.database,
                        new InstanceReferences().ofProfiles(),
                        new Devices((_, _, _) -> true, _ -> Optional.empty()),
                        server.events);
        profiles.create("default", new NewProfile("first", "", Map.of(), TestServer.ROOT));
        profiles.create("default", new NewProfile("second", "", Map.of(), Map.of()));
        instance = server.create("c1", Map.of());
        server.instances.update(
                instance,
                now ->
                        new InstanceUpdate(
                                "",
                                now.config(),
                                Map.of(),
                                false,
                                List.of("first", "second"),
                                false,
                                "",
                                ""));
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void anOverrideWithTheSameKeysFreesTheProfile() {
        assertThatThrownBy(() -> set("first", ELSEWHERE))
                .hasMessageContainingAll("relies on", "c1");
        assertThatThrownBy(() -> set("first", Map.of())).hasMessageContaining("relies on");
        server.instances.update(instance, now -> now.withDevices(TestServer.ROOT));
        set("first", ELSEWHERE);
        assertThat(server.again(instance).expandedDevices()).isEqualTo(TestServer.ROOT);
    }

    @Test
    void aLaterProfileWithTheSameDiskFreesTheProfile() {
        set("second", TestServer.ROOT);
        set("first", Map.of());
        assertThat(server.again(instance).expandedDevices()).isEqualTo(TestServer.ROOT);
    }

    @Test
    void aLaterProfileCannotCutAnInstanceOffFromItsFiles() {
        assertThatThrownBy(() -> set("second", ELSEWHERE)).hasMessageContaining("has its files in");
    }

    private void set(String profile, Map<String, Map<String, String>> devices) {
        profiles.update("default", profile, _ -> new ProfileUpdate("", Map.of(), devices));
    }
}
