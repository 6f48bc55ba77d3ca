package dev.pileus.model.backup.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.api.Product;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Script;
import dev.pileus.model.forecast.StockCommands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Shows what becomes of a file that has the name of the export.
class ExportPlanTest {
    private static final String BACKUPS = "/1.0/instances/web/backups";
    private static final String DOWNLOAD = BACKUPS + "/export-ID/export";
    private static final String PACKED = "{\"id\":\"pack\",\"status_code\":200}";

    @TempDir Path folder;
    private Script server;
    private Path file;

    @BeforeEach
    void start() throws Exception {
        server =
                Script.start().begins(BACKUPS, PACKED).answers("/1.0/operations/pack/wait", PACKED);
        file = folder.resolve("web.tar");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void replacesTheFileIfThatWasConfirmed() {
        server.answers(DOWNLOAD, "\"archive\"");
        writeFile();

        export(true, () -> {});

        assertOnlyFileHolds("archive");
    }

    @Test
    void keepsTheFileWhenTheDownloadFails() {
        server.refuses(DOWNLOAD, 500, "input/output error");
        writeFile();

        assertThatThrownBy(() -> export(true, () -> {})).hasMessageContaining("input/output error");
        assertOnlyFileHolds("precious");
    }

    @Test
    void keepsAFileThatAppearedAfterThePlan() {
        writeFile();

        assertThatThrownBy(() -> export(false, () -> {}))
                .isInstanceOf(StepPlan.FailedException.class);
        assertOnlyFileHolds("precious");
        assertThat(server.requests()).isEmpty();
    }

    @Test
    void keepsAFileThatAppearsDuringTheExport() {
        server.answers(DOWNLOAD, "\"archive\"");

        assertThatThrownBy(() -> export(false, this::writeFile))
                .isInstanceOf(StepPlan.FailedException.class);
        assertOnlyFileHolds("precious");
    }

    private void export(boolean replaces, Runnable meanwhile) {
        var plan =
                new ExportPlan(
                        new Entity.Instance("default", "web"),
                        file,
                        true,
                        replaces,
                        new StockCommands(Product.INCUS, ""),
                        Optional.empty());
        try (var client = server.client()) {
            plan.steps()
                    .getFirst()
                    .task()
                    .run(StepContext.detached(client).withShare(_ -> meanwhile.run()));
        }
    }

    private void writeFile() {
        try {
            Files.writeString(file, "precious");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void assertOnlyFileHolds(String text) {
        assertThat(file).content().contains(text);
        assertThat(folder.toFile().list()).containsExactly("web.tar");
    }
}
