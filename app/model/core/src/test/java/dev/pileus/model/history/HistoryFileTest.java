package dev.pileus.model.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryFileTest {
    @TempDir Path folder;

    @Test
    void setsADamagedFileAsideWithItsJournalAndKeepsEarlierCopies() throws Exception {
        write("a.db", "a.db-journal", "a.db.damaged-1");

        new HistoryFile(folder.resolve("a.db")).setAside();

        assertThat(folder.resolve("a.db.damaged-1")).hasContent("a.db.damaged-1");
        assertThat(folder.resolve("a.db.damaged-2")).hasContent("a.db");
        assertThat(folder.resolve("a.db.damaged-2-journal")).hasContent("a.db-journal");
        assertThat(folder.toFile().list()).hasSize(3);
    }

    @Test
    void deletesItsDamagedCopiesButNothingOfAnotherCluster() throws Exception {
        write("a.db", "a.db-journal", "a.db.damaged-1", "a.db.off", "aa.db", "aa.db.damaged-1");

        new HistoryFile(folder.resolve("a.db")).delete();

        assertThat(folder.toFile().list())
                .containsExactlyInAnyOrder("a.db.off", "aa.db", "aa.db.damaged-1");
    }

    private void write(String... names) throws IOException {
        for (var name : names) {
            Files.writeString(folder.resolve(name), name);
        }
    }
}
