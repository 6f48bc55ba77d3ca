package dev.pileus.domain.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.InstanceSource;
import dev.pileus.database.Batch;
import dev.pileus.domain.caller.Caller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RebuildTest {
    @TempDir Path folder;
    private TestServer server;
    private StoredInstance instance;
    private Path note;

    @BeforeEach
    void start() throws IOException {
        server = TestServer.standalone(folder);
        instance = server.create("c1", Map.of("user.kept", "yes"));
        note = Files.writeString(server.rootfs("c1").resolve("note"), "precious");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void replacesTheFilesAndTheKeysOfTheImage() {
        assertThat(rebuild(InstanceSource.NONE)).isEmpty();
        assertThat(server.rootfs("c1")).isEmptyDirectory();
        assertThat(server.again(instance).own().config())
                .containsKey("user.kept")
                .doesNotContainKeys("image.os", "volatile.base_image");

        assertThat(rebuild(InstanceSource.image("busybox"))).isEmpty();
        assertThat(note).hasContent("from the image");
        assertThat(server.again(instance).own()).isEqualTo(instance.own());
    }

    @Test
    void losesNothingWhenUnpackingFails() {
        assertThat(rebuild(InstanceSource.image(TestServer.BROKEN))).contains("tar failed");
        assertThat(note).hasContent("precious");
        assertThat(server.again(instance).own()).isEqualTo(instance.own());
        assertThat(server.pool.resolve("containers").toFile().list()).containsExactly("c1");
    }

    @Test
    void refusesUnknownSourcesAndProtectedOrRunningInstances() {
        assertThatThrownBy(() -> rebuild(InstanceSource.image("nope")))
                .hasMessageContaining("not found");
        assertThatThrownBy(() -> rebuild(InstanceSource.copy("c1", "")))
                .hasMessageContaining("Unknown source type");
        server.set(instance, Map.of("security.protection.delete", "true"));
        assertThatThrownBy(() -> rebuild(InstanceSource.NONE)).hasMessageContaining("protected");
        assertThat(server.change(instance, "start", false)).isEmpty();
        assertThatThrownBy(() -> rebuild(InstanceSource.NONE)).hasMessageContaining("stopped");
        assertThat(note).hasContent("precious");
    }

    @Test
    void storesNoPropertiesForARestrictedClientWhoseProjectIsFull() throws Exception {
        server.database.write(
                Batch.builder()
                        .run("UPDATE instances SET description = hex(zeroblob(5000000))")
                        .build());
        var limited = new Caller("ann", "tls", "", new Caller.Trust.Restricted(Set.of("default")));
        assertThat(limited.call(() -> rebuild(InstanceSource.image("busybox"))))
                .contains("remove some first");
        assertThat(note).hasContent("precious");
    }

    private String rebuild(InstanceSource source) {
        return server.end(server.rebuilds.rebuilding(server.again(instance), source)).err();
    }
}
