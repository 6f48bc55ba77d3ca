package dev.pileus.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContainersAliasTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "?recursion=1", "/containers", "/c%2F1/files?path=/1.0/containers"})
    void replacesOnlyThePrefix(String rest) {
        assertThat(ContainersAlias.resolve("/1.0/containers" + rest))
                .isEqualTo("/1.0/instances" + rest);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/1.0/containers2", "/1.0/profiles/containers", "/1.0?x=/1.0/containers"})
    void leavesOtherPaths(String path) {
        assertThat(ContainersAlias.resolve(path)).isEqualTo(path);
    }
}
