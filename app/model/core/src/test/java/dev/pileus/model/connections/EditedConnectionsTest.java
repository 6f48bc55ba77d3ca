package dev.pileus.model.connections;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.Endpoint;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.client.remotes.FoundRemotes.ConfigProblem;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.connections.SavedConnection.ConnectionMark.Purpose;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `connections.json` after it was edited by hand, by another console, or by a changing cluster.
class EditedConnectionsTest {
    private static final Messages MESSAGES = new Messages(Language.ENGLISH, Clock.systemUTC());

    @TempDir Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    "read_only": true | UNKNOWN | true | 0
                    "read_only": "false" | UNKNOWN | false | 0
                    "read_only": null | UNKNOWN | false | 0
                    "readOnly": true | UNKNOWN | true | 0
                    "read_only": "on" | UNKNOWN | true | 1
                    "read_only": 0 | UNKNOWN | true | 1
                    "purpose": "unknown" | UNKNOWN | false | 0
                    "purpose": " Staging" | STAGING | false | 0
                    "Purpose": "PRODUCTION" | PRODUCTION | false | 0
                    "purpose": "live" | PRODUCTION | false | 1
                    "purpose": ["test"] | PRODUCTION | false | 1
                    """)
    void countsAMarkThatCannotBeUnderstoodAsSet(
            String field, Purpose purpose, boolean readOnly, int notices) throws IOException {
        var book = bookWith(field);
        var east = book.named("east").orElseThrow();
        assertThat(east.mark()).isEqualTo(new ConnectionMark(purpose, readOnly));
        assertThat(book.notices())
                .hasSize(notices)
                .allSatisfy(notice -> assertThat(MESSAGES.text(notice)).contains("east"));

        book.save(east.marked(ConnectionMark.NONE));
        assertThat(book.named("east").orElseThrow().mark()).isEqualTo(ConnectionMark.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"fingerprint\": \"c0ffee\"", "\"fingerprint\": 12"})
    void namesAFaultyEntryAndItsFault(String field) throws IOException {
        var book = bookWith(field);
        assertThat(explain(book, "east")).contains("east", "cannot be used", "fingerprint");
        assertThat(book.notices()).hasSize(1);
    }

    @Test
    void namesTheFilesOfStockClientsThatCannotBeRead() throws IOException {
        var file = Path.of("config.yml");
        var book = ConnectionBook.in(directory);
        assertThat(explain(book, "west", new ConfigProblem.Malformed(file, "line 3")))
                .contains("west", "config.yml", "line 3");
        assertThat(
                        explain(
                                book,
                                "incus:west",
                                new ConfigProblem.BadRemote(file, "west", "no addr")))
                .contains("west", "no addr")
                .doesNotContain("There is no");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsAFileWithAByteOrderMark(String charset) throws IOException {
        Files.writeString(
                file(), "\ufeff" + document("\"project\": \"開発\""), Charset.forName(charset));
        assertThat(ConnectionBook.in(directory).named("east").orElseThrow().project())
                .isEqualTo("開発");
    }

    @Test
    void setsAsideAFileWhoseConnectionsAreNoList() throws IOException {
        Files.writeString(file(), "{\"connections\": {\"name\": \"east\"}}");
        var book = ConnectionBook.in(directory);
        assertThat(book.setAside().orElseThrow()).content().contains("east");
        assertThat(MESSAGES.text(book.notices().getFirst())).contains("connections.json.damaged-1");
    }

    @Test
    void dropsTheAddressOfARemovedMemberAndKeepsThoseOfNoMember() throws IOException {
        var book = ConnectionBook.in(directory);
        var opened = Directory.fresh(Endpoint.parse("east"), endpoints("n1", "balancer"));
        book.save(opened);
        book.update("east", opened, endpoints("n1", "n2"), Endpoint.parse("n1"));

        ConnectionBook.in(directory)
                .update("east", opened, endpoints("n2", "n3"), Endpoint.parse("n2"));

        assertThat(saved().endpoints()).isEqualTo(endpoints("balancer", "n2", "n3"));
    }

    @Test
    void putsTheAnsweringAddressFirstWhenFormerMembersAreNotKnown() throws IOException {
        var book = ConnectionBook.in(directory);
        var opened = Directory.fresh(Endpoint.parse("east"), endpoints("gone", "n2"));
        book.save(opened);
        book.update("east", opened, endpoints("n2"), Endpoint.parse("n2"));
        assertThat(saved().endpoints()).isEqualTo(endpoints("n2", "gone"));
    }

    @Test
    void keepsAPinAndMarksThatChangedWhileTheClusterWasOpen() throws IOException {
        var book = bookWith("\"fingerprint\": \"" + "ab".repeat(32) + "\"");
        var opened = saved();
        var changed =
                opened.pinned(new Fingerprint("cd".repeat(32)))
                        .marked(new ConnectionMark(Purpose.PRODUCTION, true));
        ConnectionBook.in(directory).save(changed);

        book.update("east", opened, endpoints("n1", "n2"), Endpoint.parse("n1"));

        assertThat(saved()).isEqualTo(changed.at(endpoints("n1", "n2")));
    }

    @Test
    void changesNothingButTheMarks() throws IOException {
        var book = bookWith("\"project\": \"\"");
        var repinned = saved().pinned(new Fingerprint("cd".repeat(32)));
        ConnectionBook.in(directory).save(repinned);
        var mark = new ConnectionMark(Purpose.TEST, true);

        assertThat(book.mark("east", mark)).isTrue();
        assertThat(book.mark("west", mark)).isFalse();
        assertThat(book.connections()).containsExactly(repinned.marked(mark));
    }

    @Test
    void leavesAnotherClusterOfTheSameNameAlone() throws IOException {
        var book = bookWith("\"project\": \"\"");
        var other = saved().at(endpoints("w1"));
        book.update("east", other, endpoints("w1", "w2"), Endpoint.parse("w1"));
        book.update("removed", other, endpoints("w1", "w2"), Endpoint.parse("w1"));
        assertThat(book.connections()).containsExactly(other.at(endpoints("n1")));
    }

    private SavedConnection saved() throws IOException {
        return ConnectionBook.in(directory).named("east").orElseThrow();
    }

    private static String explain(ConnectionBook book, String target, ConfigProblem... problems) {
        var known = new Directory(book, () -> new FoundRemotes(List.of(), List.of(problems)));
        return new OpeningTexts(MESSAGES).of(known.find(Target.parse(target), Optional.empty()));
    }

    private ConnectionBook bookWith(String field) throws IOException {
        Files.writeString(file(), document(field));
        return ConnectionBook.in(directory);
    }

    private static String document(String field) {
        return "{\"connections\": [{\"name\": \"east\", \"endpoints\": [\"n1\"], " + field + "}]}";
    }

    private Path file() {
        return directory.resolve("connections.json");
    }

    private static List<Endpoint> endpoints(String... addresses) {
        return Stream.of(addresses).map(Endpoint::parse).toList();
    }
}
