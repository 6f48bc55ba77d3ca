package dev.pileus.desktop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.Endpoint;
import dev.pileus.desktop.base.FxThread;
import dev.pileus.desktop.shell.ClusterEntry;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.IdentityChoice;
import dev.pileus.model.connections.SavedConnection;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.OwnCluster;
import dev.pileus.testkit.RealIncus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(Desktop.class)
class LastClusterIT {
    /// Names the engine's program, without which no sandbox is offered.
    private static final String PROGRAM = "pileus.door";

    @TempDir private Path directory;

    @Test
    void leavesTheWelcomePageUsableWhenTheLastClusterIsGone() throws IOException {
        save(directory.resolve("none.socket"));
        Files.writeString(
                directory.resolve("settings.json"), "{\"cluster\": {\"last\": \"saved:east\"}}");
        try (var console = start()) {
            console.reopen();
            console.awaitSaid("east was not reopened.");
            console.photograph("welcome-not-reopened");
            assertThat(console.shows("#known-east")).isTrue();
            console.pick("#welcome-more", "way-connect-add");
            console.awaitSaid("Which server?");
        }
    }

    @Test
    void highlightsTheSandboxOnlyWithoutASavedCluster() throws IOException {
        System.setProperty(PROGRAM, directory.resolve("pileus").toString());
        try {
            assertThat(highlighted()).isEqualTo("way-sandbox-up");
            save(directory.resolve("none.socket"));
            assertThat(highlighted()).isEqualTo("welcome-connect");
        } finally {
            System.clearProperty(PROGRAM);
        }
    }

    private String highlighted() {
        try (var console = start()) {
            return console.node(".welcome .accent").getId();
        }
    }

    @Nested
    @RealIncus
    class OnIncus {
        @Test
        void reopensTheClusterThatWasOpenLast(@OwnCluster("m1") IncusCluster cluster)
                throws IOException {
            save(cluster.socket("m1"));
            try (var console = start()) {
                console.click("#known-east");
                console.awaitSaid("Members");
                console.leave();
            }
            try (var console = start()) {
                console.reopen();
                console.awaitSaid("Members");
                assertThat(
                                FxThread.ask(() ->
                                        console.shell()
                                                .clusters()
                                                .open()
                                                .get()
                                                .map(ClusterEntry::name)))
                        .contains("east");
                console.leave();
            }
        }
    }

    private SampleConsole start() {
        return SampleConsole.withoutCluster(
                directory, "--theme", "light", "--lang", "en", "--size", "1100x700");
    }

    private void save(Path socket) throws IOException {
        ConnectionBook.in(directory)
                .save(
                        new SavedConnection(
                                "east",
                                List.of(new Endpoint.Unix(socket)),
                                Optional.empty(),
                                new IdentityChoice.Own(),
                                ""));
    }
}
