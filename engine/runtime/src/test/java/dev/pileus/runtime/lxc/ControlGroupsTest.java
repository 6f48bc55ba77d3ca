package dev.pileus.runtime.lxc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ControlGroupsTest {
    @Test
    void visitsTheOtherGroupsWhenNestedOnesVanish(@TempDir Path container) throws IOException {
        var staying = Files.createDirectory(container.resolve("ns"));
        var vanishing =
                List.of(
                        Files.createDirectory(staying.resolve("a")),
                        Files.createDirectory(staying.resolve("b")));
        var visited = new ArrayList<Path>();

        ControlGroups.walk(
                container,
                group -> {
                    if (visited.isEmpty()) {
                        assertThat(vanishing).allMatch(one -> one.toFile().delete());
                    }
                    visited.add(group);
                });

        assertThat(visited).endsWith(staying, container);
    }
}
