package dev.pileus.desktop.resources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsedByLinesTest {
    private final Messages messages = new Messages(Language.ENGLISH, Clock.systemUTC());

    @ParameterizedTest
    @CsvSource({
        "/1.0/instances/web, web (instance)",
        "/1.0/profiles/c++%20tools?project=shop, c++ tools · shop (profile)",
        "/1.0/images/0123456789abcdef?target=m1, 0123456789ab · m1 (image)",
        "/1.0/storage-pools/p/volumes/custom/v?project=a&target=m1, v · a · m1 (volume)",
        "/1.0/network-acls/web, /1.0/network-acls/web",
        "/1.0/profiles/100%, /1.0/profiles/100%"
    })
    void namesAUser(String url, String line) {
        assertThat(messages.text(UsedByLines.lines(List.of(url)))).isEqualTo(line);
    }

    @Test
    void countsTheRestOfALongList() {
        var urls = IntStream.range(0, 20_000).mapToObj(n -> "/1.0/instances/web-" + n).toList();

        var lines = messages.text(UsedByLines.lines(urls)).lines().toList();

        assertThat(lines).hasSize(101).containsSequence("web-9 (instance)", "web-10 (instance)");
        assertThat(lines.getLast()).contains("19,900");
    }
}
