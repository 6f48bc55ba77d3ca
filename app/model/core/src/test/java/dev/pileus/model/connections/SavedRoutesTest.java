package dev.pileus.model.connections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.pileus.client.Endpoint;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedRoutesTest {
    private static final SavedConnection PROD =
            new SavedConnection(
                    "prod",
                    List.of(Endpoint.parse("member.test")),
                    Optional.of(new Fingerprint("a".repeat(64))),
                    new IdentityChoice.Own(),
                    "");
    @TempDir Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {"direct", "socks5://me:secret@proxy.test:1080", "ssh://me@[fd00::1]:2222"})
    void aRouteOutlastsOtherChangesOfItsConnection(String text) throws IOException {
        var book = ConnectionBook.in(directory);
        book.save(PROD);
        assertThat(book.route(PROD)).isEqualTo(Route.ENVIRONMENT);
        book.route("prod", Route.parse(text));
        book.save(PROD);
        book.rename("prod", "live");

        var route = ConnectionBook.in(directory).route(PROD);
        assertThat(route.text()).isEqualTo(text);
        assertThat(route.toString()).doesNotContain("secret");
        assertThat(book.route(PROD.pinned(new Fingerprint("b".repeat(64)))))
                .isEqualTo(Route.ENVIRONMENT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"{'version':2,'via':'direct'}", "{'version':1,'via':'bastion'}", "'direct'"})
    void anUnreadableRouteIsNotBypassed(String route) throws IOException {
        var json =
                "{'connections':[{'name':'prod','endpoints':['member.test'],'route':"
                        + route
                        + "}]}";
        Files.writeString(directory.resolve("connections.json"), json.replace('\'', '"'));
        var book = ConnectionBook.in(directory);
        assertThat(book.connections()).isEmpty();
        assertThat(book.fault("prod")).isPresent();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ssh://",
                "ssh://-v",
                "ssh://-v@host",
                "ssh://a b",
                "ssh://me:secret@host",
                "ssh://host:70000",
                "ftp://me:secret@host"
            })
    void refusesMalformedRoutes(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Route.parse(text))
                .withMessageNotContaining("secret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssh://node", "ssh://me@node:2222/var/lib/incus/unix.socket"})
    void aSocketOverSshIsNoPathOfThisComputer(String text) throws IOException {
        var endpoint = (Endpoint.Unix) ((Target.Address) Target.parse(text)).endpoint();
        ConnectionBook.in(directory).save(PROD.at(List.of(endpoint)));
        var book = ConnectionBook.in(directory);

        assertThat(book.route(book.at(endpoint).orElseThrow()).text()).isEqualTo(text);
        assertThat(ConnectionNames.addressOf(endpoint)).isEqualTo(text);
        assertThat(endpoint.socket()).startsWithRaw(Path.of("/dev/null"));
    }
}
