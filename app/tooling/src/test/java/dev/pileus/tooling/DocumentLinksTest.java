package dev.pileus.tooling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.text.GuidePage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The relative links and pictures of all Markdown files.
class DocumentLinksTest {
    private static final Pattern LINK = Pattern.compile("]\\((?!\\w+:)([^)#\\s]*)(?:#([^)]+))?\\)");
    private static final Pattern CODE = Pattern.compile("(?s)```.*?```|`[^`\\n]*`");

    @Test
    void everyLinkLeadsToAFileAndAHeading() throws IOException {
        List<Path> documents;
        try (var files = Files.walk(Path.of("../.."))) {
            documents =
                    files.filter(file -> file.toString().endsWith(".md"))
                            .filter(file -> !file.toString().contains("/target/"))
                            .toList();
        }

        assertThat(documents).hasSizeGreaterThan(50);
        for (var document : documents) {
            assertThat(brokenLinks(document)).as(document.toString()).isEmpty();
        }
    }

    @Test
    void findsAMissingFileAndAMissingHeading(@TempDir Path folder) throws IOException {
        var page = folder.resolve("page.md");
        Files.writeString(
                page, "## 2. The keys\n[a](#2-the-keys) [b](page.md#mouse) ![c](map.png)\n");

        assertThat(brokenLinks(page)).containsExactly("](page.md#mouse)", "](map.png)");
    }

    private static List<String> brokenLinks(Path document) throws IOException {
        var broken = new ArrayList<String>();
        var link = LINK.matcher(CODE.matcher(Files.readString(document)).replaceAll(""));
        while (link.find()) {
            var file = link.group(1).isEmpty() ? document : document.resolveSibling(link.group(1));
            var anchor = link.group(2);
            if (Files.notExists(file) || (anchor != null && !anchors(file).contains(anchor))) {
                broken.add(link.group());
            }
        }
        return broken;
    }

    private static List<String> anchors(Path document) throws IOException {
        return Files.readAllLines(document).stream()
                .filter(line -> line.startsWith("#"))
                .map(line -> new GuidePage.Heading(line).anchor())
                .toList();
    }
}
