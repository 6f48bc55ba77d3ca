package dev.pileus.model.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.base.Retry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonFileTest {
    private static final JsonFormat<Note> FORMAT =
            JsonFormat.ofRecord(2, Note.class, JsonFormat::line);
    private static final Retry ONCE = Retry.immediately(1);

    @TempDir private Path folder;

    private record Note(int version, String text) {}

    private JsonFile<Note> file() {
        return new JsonFile<>(folder.resolve("note.json"), FORMAT);
    }

    @Test
    void writesForTheOwnerAlone() throws IOException {
        var file = new JsonFile<>(folder.resolve("notes/note.json"), FORMAT);
        assertThat(file.read()).isEmpty();

        file.write(new Note(2, "a"));

        assertThat(Files.readString(file.path())).isEqualTo("{\"version\":2,\"text\":\"a\"}\n");
        assertThat(file.read()).contains(new Note(2, "a"));
        assertThat(mode(file.path())).isEqualTo("rw-------");
        assertThat(mode(folder.resolve("notes"))).isEqualTo("rwx------");
    }

    @Test
    void readsAnOlderVersionThatAnEditorSavedAsUtf16() throws IOException {
        Files.writeString(file().path(), "{\"version\":1,\"text\":\"a\"}", StandardCharsets.UTF_16);
        assertThat(file().read()).contains(new Note(1, "a"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "[]",
                "null",
                "{}",
                "{\"version\":0}",
                "{\"version\":1,\"text\":[]}"
            })
    void reportsDamage(String text) throws IOException {
        Files.writeString(file().path(), text);
        assertThatThrownBy(file()::read).isInstanceOf(JsonFormat.DamagedException.class);
        assertThat(file().readIfUsable()).isEmpty();
        assertThat(file().path()).hasContent(text);
    }

    @Test
    void reportsANewerVersionWhateverItHolds() throws IOException {
        Files.writeString(file().path(), "{\"version\":3,\"text\":[]}");
        assertThatThrownBy(file()::read).isInstanceOf(JsonFormat.NewerException.class);
        assertThat(file().readIfUsable()).isEmpty();
    }

    @Test
    void givesTheLockToOneHolder() throws IOException {
        try (var _ = file().lock(ONCE).orElseThrow()) {
            assertThat(folder.resolve("note.json.lock")).exists();
            assertThat(file().lock(ONCE)).isEmpty();
        }
        file().lock(ONCE).orElseThrow().close();
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }
}
