package dev.pileus.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.testkit.DefaultRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares a member's routes with the released ones, ignoring the names of path variables.
@DefaultRun
class ReleasedRoutesIT {
    @Test
    void keepsTheReleasedRoutes(@TempDir Path folder) throws IOException {
        try (var member = TestMember.start(folder)) {
            var routes =
                    member.routes().stream()
                            .map(route ->
                                    route.path().toString().replaceAll("[{][A-Za-z_]+", "{")
                                            + " "
                                            + route.method())
                            .sorted()
                            .toList();
            Files.write(Path.of("target/released-routes.txt"), routes);

            assertThat(routes)
                    .containsAll(Files.readAllLines(Path.of("src/test/released-routes.txt")));
        }
    }
}
