package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.client.Endpoint;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.desktop.Startup.StartException;
import dev.pileus.desktop.connections.wizard.ConnectServices;
import dev.pileus.model.connections.ConnectionNames;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.Logins;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.model.connections.Target;
import dev.pileus.trust.Fingerprint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A connection with a protected key, named on the command line. Nothing listens at its address.
class StartupTest {
    private static final Target EAST = new Target.Name("east");

    @TempDir private Path directory;
    private ConnectServices services;

    @BeforeEach
    void save() throws IOException {
        services =
                ConnectServices.in(
                        directory, Clock.systemUTC(), () -> new FoundRemotes(List.of(), List.of()));
        var key = new IdentityChoice.Files(LockedKeys.in(directory.resolve("stock")));
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var address = new Endpoint.Https("127.0.0.1", free.getLocalPort());
            services.book()
                    .save(new SavedConnection("east", List.of(address), Optional.empty(), key, ""));
        }
    }

    @Test
    void asksForThePassphraseInTheWindow() throws StartException {
        assertThat(start()).isEqualTo(new Startup.Start.Ask(EAST));
    }

    @Test
    void namesTheOptionWhenItCannotAsk() {
        assertThatThrownBy(() -> start("--dump", "x.json"))
                .hasMessageContainingAll("client.key", "--passphrase-file");
    }

    @Test
    void readsThePassphraseFromAFile() throws IOException {
        var file = directory.resolve("passphrase");
        assertThatThrownBy(() -> start("--passphrase-file", file.toString()))
                .hasMessageContaining("cannot be read from " + file);
        Files.writeString(file, "wrong\n");
        assertThatThrownBy(() -> start("--passphrase-file", file.toString()))
                .hasMessageContaining("does not open");
        Files.writeString(file, LockedKeys.PASSPHRASE + "\r\n");
        assertThatThrownBy(() -> start("--passphrase-file", file.toString()))
                .hasMessageStartingWith("Nothing listens");
    }

    @Test
    void opensAKnownClusterThatIsDownUnlessItOnlyCaptures() throws Exception {
        services.book()
                .save(
                        services.book()
                                .connections()
                                .getFirst()
                                .presenting(new IdentityChoice.Own())
                                .pinned(new Fingerprint("a".repeat(64))));

        try (var connection = ((Startup.Start.Connected) start()).connection()) {
            assertThat(connection.isAnswered()).isFalse();
        }
        assertThatThrownBy(() -> start("--dump", "x.json"))
                .hasMessageStartingWith("Nothing listens");
    }

    @Test
    void takesTheRouteThatIsGiven() throws IOException {
        var file = Files.writeString(directory.resolve("passphrase"), LockedKeys.PASSPHRASE);
        var closed = ConnectionNames.addressOf(services.book().connections().getFirst());

        assertThatThrownBy(() ->
                        start("--passphrase-file", file.toString(), "--via", "ssh://" + closed))
                .hasMessageContainingAll(
                        "tunnel through " + closed + " is broken", "Connection refused");
        assertThatThrownBy(() -> start("--via", "gate")).hasMessageContaining("ssh://USER@HOST");
    }

    @Test
    void asksForAMissingLoginInTheWindow() throws Exception {
        services.book().save(Logins.using(services.book().connections().getFirst()));

        assertThat(start()).isEqualTo(new Startup.Start.Ask(EAST));
        assertThatThrownBy(() -> start("--dump", "x.json"))
                .hasMessageContaining("pileus login --connect east");
    }

    private Startup.Start start(String... more) throws StartException {
        var arguments =
                Stream.concat(Stream.of("--connect", "east", "--lang", "en"), Stream.of(more));
        return new Startup(services, Clock.systemUTC())
                .open(
                        EAST,
                        CommandLineOptions.parse(
                                Optional.empty(), arguments.toArray(String[]::new)));
    }
}
