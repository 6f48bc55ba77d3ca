package dev.pileus.domain.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Warning;
import dev.pileus.domain.TestDatabase;
import dev.pileus.domain.confinement.Confinement;
import dev.pileus.domain.confinement.ConfinementWarnings;
import dev.pileus.domain.warnings.WarningsService;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfinementWarningsTest {
    private record Host(
            Optional<String> appArmorObstacle,
            Optional<String> seccompObstacle,
            Set<String> unconfined)
            implements Confinement {}

    @TempDir Path folder;
    private TestServer server;

    @BeforeEach
    void open() {
        server = TestServer.standalone(folder);
        server.create("c1", Map.of());
        server.create("c2", Map.of());
    }

    @AfterEach
    void close() {
        server.close();
    }

    @Test
    void warnsOnceAboutTheHostInsteadOfEachContainer() {
        var host = new Host(Optional.of("no kernel"), Optional.of("no file"), Set.of("c1"));
        unresolved(host);
        assertThat(unresolved(host))
                .allMatch(warning -> warning.count() == 1)
                .extracting(Warning::type)
                .containsExactlyInAnyOrder(
                        "AppArmor support has been disabled", "Seccomp policy is missing");
    }

    @Test
    void followsTheRepairOfAHost() {
        unresolved(new Host(Optional.of("no kernel"), Optional.empty(), Set.of("c1")));
        assertThat(unresolved(new Host(Optional.of("no parser"), Optional.empty(), Set.of("c1"))))
                .singleElement()
                .matches(warning -> warning.lastMessage().endsWith("no parser"));
        assertThat(unresolved(new Host(Optional.empty(), Optional.empty(), Set.of("c1"))))
                .extracting(Warning::entityUrl)
                .containsExactly("/1.0/instances/c1");
        assertThat(unresolved(new Host(Optional.empty(), Optional.empty(), Set.of()))).isEmpty();
    }

    private List<Warning> unresolved(Host host) {
        var warnings =
                new WarningsService(
                        server.database, server.clock, UUID::randomUUID, TestDatabase.silence());
        new ConfinementWarnings(server.database, TestDatabase.member(1, "none"), warnings, host)
                .reconcile();
        return warnings.list().stream()
                .filter(warning -> !warning.status().equals("resolved"))
                .toList();
    }
}
