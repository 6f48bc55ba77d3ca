package dev.pileus.database.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.database.Batch;
import dev.pileus.database.DatabaseException;
import java.nio.file.Path;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqliteFileTest {
    private static final Batch FAILING = Batch.one("DELETE FROM notes WHERE 0");

    @TempDir Path folder;

    @Test
    void rollsBackBatchesIfTheBookkeepingFails() {
        assertRolledBack(file -> file.apply(List.of(Batch.run("DELETE FROM notes")), _ -> FAILING));
    }

    @Test
    void rollsBackAScriptIfTheBookkeepingFails() {
        assertRolledBack(file -> file.script("DELETE FROM notes;", FAILING));
    }

    @Test
    void aQueryThatThrowsLeavesNoOldSnapshotToTheNextOne() {
        try (var file = SqliteFile.open(folder.resolve("test.db"))) {
            file.script("CREATE TABLE notes (note TEXT);", Batch.empty());

            assertThatThrownBy(() ->
                            file.read(reader ->
                                    reader.select("SELECT * FROM notes").first().orElseThrow()))
                    .isInstanceOf(NoSuchElementException.class);
            file.apply(List.of(Batch.one("INSERT INTO notes VALUES ('new')")), _ -> Batch.empty());

            assertThat(file.ask("SELECT note FROM notes").only().text("note")).isEqualTo("new");
        }
    }

    private void assertRolledBack(Consumer<SqliteFile> write) {
        try (var file = SqliteFile.open(folder.resolve("test.db"))) {
            file.script(
                    "CREATE TABLE notes (note TEXT);",
                    Batch.one("INSERT INTO notes VALUES ('kept')"));

            assertThatThrownBy(() -> write.accept(file)).isInstanceOf(DatabaseException.class);

            file.apply(
                    List.of(Batch.one("INSERT INTO notes VALUES ('later')")), _ -> Batch.empty());
            assertThat(file.ask("SELECT note FROM notes"))
                    .extracting(row -> row.text("note"))
                    .containsExactlyInAnyOrder("kept", "later");
        }
    }
}
