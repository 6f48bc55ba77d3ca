package dev.pileus.model.backup.restic;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Opens the list of unfinished restic backups that a release saved with [#main].
class ReleasedDraftsTest {
    private static final Path FOLDER = Path.of("src/test/resources/released/3ba9aa05");

    static void main(String[] arguments) throws IOException {
        new ResticNotes(Path.of(arguments[0])).drafts().begin("killed", Set.of("db.tar"));
    }

    @Test
    void keepsTheUnfinishedRunBesideALaterOne(@TempDir Path workspace) throws IOException {
        var drafts = new ResticNotes(workspace).drafts();
        Files.copy(new ResticNotes(FOLDER).drafts().file(), drafts.file());

        drafts.begin("later", Set.of());

        assertThat(drafts.file()).content().contains("\"killed\":[\"db.tar\"]", "\"later\":[]");
    }
}
