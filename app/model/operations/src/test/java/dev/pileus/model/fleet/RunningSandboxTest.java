package dev.pileus.model.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.client.Endpoint;
import dev.pileus.client.remotes.FoundRemotes;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.connections.Route;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunningSandboxTest {
    @Test
    void findsOnlyAMemberThatListens(@TempDir Path folder) throws IOException {
        Files.createDirectory(folder.resolve("m1"));
        var socket = Files.createDirectory(folder.resolve("m2")).resolve("unix.socket");
        try (var member = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            member.bind(UnixDomainSocketAddress.of(socket));

            var entries =
                    FleetEntries.list(
                            ConnectionBook.in(folder),
                            new FoundRemotes(List.of(), List.of()),
                            RunningSandbox.in(folder),
                            _ -> Route.ENVIRONMENT);

            assertThat(entries)
                    .singleElement()
                    .isInstanceOfSatisfying(
                            FleetEntry.Usable.class,
                            one ->
                                    assertThat(one.connection().endpoints())
                                            .containsExactly(new Endpoint.Unix(socket)));
        }
        assertThat(socket).exists();
        assertThat(RunningSandbox.in(folder)).isEmpty();
    }
}
