package dev.pileus.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.database.Batch;
import dev.pileus.database.local.LocalDatabase;
import dev.pileus.domain.Schema;
import dev.pileus.domain.caller.Caller;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.server.http.HttpServer;
import dev.pileus.server.http.MemberListeners;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.TlsContext;
import dev.pileus.server.http.TlsListener;
import dev.pileus.testkit.FreePorts;
import dev.pileus.trust.ServerCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ListenerStartTest {
    private static final String SET = "INSERT INTO config (key, value) VALUES (?, ?)";

    @TempDir Path folder;
    private final int port = FreePorts.free();
    private final String memberAddress = "127.0.0.1:" + port;
    private final HttpServer server = new HttpServer();
    private final TlsContext tls =
            new TlsContext(
                    new ServerCertificates(InstantSource.system(), new SecureRandom())
                            .create(List.of("m1"), Set.of()));
    private final TlsListener clients = new TlsListener(server, tls);
    private final TlsListener members = new TlsListener(server, tls);
    private LocalDatabase database;
    private ServerSocket occupant;

    @BeforeEach
    void open() throws IOException {
        server.serve(RouteTable.of(List.of()), _ -> Caller.stranger(""), () -> true);
        database = LocalDatabase.open(folder.resolve("local.db"), Schema.local());
        occupant = new ServerSocket(port, 1, InetAddress.ofLiteral("127.0.0.2"));
    }

    @AfterEach
    void close() throws IOException {
        server.close();
        database.close();
        occupant.close();
    }

    @Test
    void triesAgainUntilTheAddressIsFree() throws IOException {
        try (var start = begin("127.0.0.2:" + port)) {
            assertThat(start.listen()).isTrue();
            occupant.close();
            assertThat(start.listen()).isFalse();
            assertThat(clients.addresses()).containsExactly("127.0.0.2:" + port);
        }
    }

    @Test
    void givesUpAnAddressWhoseAttemptsDisconnectTheMembers() {
        try (var start = begin("0.0.0.0:" + port)) {
            assertThat(start.listen()).isFalse();
            assertThat(clients.addresses()).isEmpty();
            assertThat(members.addresses()).containsExactly(memberAddress);
        }
    }

    private ListenerStart begin(String clientAddress) {
        database.write(
                Batch.builder()
                        .one(SET, "core.https_address", clientAddress)
                        .one(SET, "cluster.https_address", memberAddress)
                        .build());
        return ListenerStart.begin(
                new ConfigValues(database), new MemberListeners(clients, members));
    }
}
