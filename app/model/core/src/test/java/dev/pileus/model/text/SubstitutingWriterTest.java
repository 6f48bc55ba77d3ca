package dev.pileus.model.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubstitutingWriterTest {
    @ParameterizedTest
    @CsvSource({
        "IBM437, * \"é\" -> \\u65e5...",
        "windows-31j, ◆ “\\u00e9” → 日…",
        "UTF-8, ◆ “é” → 日…"
    })
    void replacesOnlyWhatTheCodePageLacks(Charset page, String expected) {
        assertThat(printed("◆ “é” → 日…", page)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"IBM437, [a-z]+", "windows-31j, [a-z]+_ja"})
    void printsEveryMessageInTheCodePageOfItsLanguage(Charset page, String names)
            throws IOException {
        try (var files = Files.list(Path.of("src/main/resources/i18n"))) {
            var bundles =
                    files.filter(file ->
                                    String.valueOf(file.getFileName())
                                            .matches(names + "\\.properties"))
                            .toList();
            assertThat(bundles).isNotEmpty();
            for (var bundle : bundles) {
                var text = Files.readString(bundle).replace("\\", "");
                assertThat(printed(text, page).lines().filter(line -> line.contains("\\u")))
                        .isEmpty();
            }
        }
    }

    @Test
    void escapesJsonWithoutChangingItsValues() {
        var value = "“日本” \\😀";
        var out = new StringWriter();
        SubstitutingWriter.json(out).print(Json.mapper().writeValueAsString(value));
        assertThat(out.toString()).matches("\\p{ASCII}+");
        assertThat(Json.mapper().readValue(out.toString(), String.class)).isEqualTo(value);
    }

    private static String printed(String text, Charset page) {
        var bytes = new ByteArrayOutputStream();
        try (var out = SubstitutingWriter.text(bytes, page)) {
            out.print(text);
        }
        return bytes.toString(page);
    }
}
