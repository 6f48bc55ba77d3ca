package dev.pileus.model.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "There it would need a real share")
class HistoryOnShareTest {
    /// The first folder stands in for the host, since POSIX reads `//tmp` as `/tmp`.
    @Test
    void opensAFileWhoseUriNamesAHost(@TempDir Path folder) throws SQLException {
        var file = folder.resolve("a b.db");
        var onShare = URI.create("file:/" + file.toUri().getRawPath());
        assertThat(onShare.getAuthority()).isNotEmpty();

        DriverManager.getConnection(HistoryFile.url(onShare)).close();

        assertThat(file).exists();
    }
}
