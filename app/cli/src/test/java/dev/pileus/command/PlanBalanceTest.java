package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlanBalanceTest {
    @ParameterizedTest
    @ValueSource(strings = {"0", "-1", "many", "1.5", "", "99999999999"})
    void refusesABadLimitBeforeItConnects(String limit, @TempDir Path directory) {
        var socket = "--connect=unix:" + directory.resolve("none");

        var result =
                InProcessCommand.in(directory)
                        .run("plan", "balance", socket, "--max-moves=" + limit);

        assertThat(result.status()).isNotZero();
        assertThat(result.err()).contains("--max-moves", "is not a number from 1");
    }
}
