package dev.pileus.model.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BrowserTest {
    private static final URI PAGE = URI.create("https://id.test/?a=1&b=2");

    @Test
    void choosesByTheVariableAndThenByTheSystem() {
        assertThat(Browser.of("Linux", "none").open(PAGE)).isFalse();
        assertThat(Browser.of("Linux", "firefox").command()).containsExactly("firefox");
        assertThat(Browser.of("Linux", "").command()).containsExactly("xdg-open");
        assertThat(Browser.of("Mac OS X", "").command()).containsExactly("open");
        assertThat(Browser.of("Windows 11", "").command()).startsWith("rundll32");
    }

    @Test
    void passesTheAddressAsOneArgument(@TempDir Path folder) {
        var seen = folder.resolve("seen");
        assertThat(Browser.of("Linux", seen.toString()).open(PAGE)).isFalse();
        assertThat(
                        new Browser(List.of("sh", "-c", "echo \"$1\" >\"$0\"", seen.toString()))
                                .open(PAGE))
                .isTrue();
        await().untilAsserted(() -> assertThat(seen).hasContent(PAGE.toString()));
    }
}
