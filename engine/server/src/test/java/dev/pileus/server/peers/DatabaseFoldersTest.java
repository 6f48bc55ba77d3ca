package dev.pileus.server.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatabaseFoldersTest {
    @TempDir Path databases;
    private DatabaseFolders folders;

    @BeforeEach
    void createOwnDatabase() throws IOException {
        folders = new DatabaseFolders(databases);
        create("own");
    }

    private void create(String content) throws IOException {
        Files.writeString(Files.createDirectory(folders.current()).resolve("db"), content);
    }

    @Test
    void restoresTheOwnDatabaseAfterAFailedJoin() throws IOException {
        folders.setAside();
        create("cluster");

        folders.bringBack();

        assertThat(folders.current().resolve("db")).hasContent("own");
        assertThat(folders.isJoinUnfinished()).isFalse();
    }

    @Test
    void keepsTheOnlyDatabaseIfItWasNeverSetAside() {
        folders.bringBack();

        assertThat(folders.current().resolve("db")).hasContent("own");
    }

    @Test
    void leavesOnlyTheClustersDatabaseAfterAJoin() throws IOException {
        Files.createDirectories(databases.resolve("global.discarded/left"));
        folders.setAside();
        create("cluster");

        folders.forgetOld();

        assertThat(databases.toFile().list()).containsExactly("global");
        assertThat(folders.current().resolve("db")).hasContent("cluster");
    }
}
