package dev.pileus.domain.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ApiException;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.storage.PlainVolumes;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnavailablePoolTest {

    @Test
    void anUpdateThatKeepsTheSizeNeedsNoPool(@TempDir Path folder) {
        var pools = PlainVolumes.in(folder);
        var gone = new AtomicBoolean();
        try (var server =
                new TestServer(
                        folder,
                        TestDatabase.standalone(folder),
                        ThisMember.standalone(),
                        pool -> {
                            if (gone.get()) {
                                throw new ApiException(503, "The pool is unavailable");
                            }
                            return pools.volumes(pool);
                        })) {
            var instance = server.create("c1", Map.of());
            gone.set(true);

            server.instances.update(instance, own -> own.withConfig(Map.of("user.a", "1")));

            assertThat(server.again(instance).own().config()).containsEntry("user.a", "1");
        }
    }
}
