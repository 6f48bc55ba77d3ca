package dev.pileus.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class LoopbackSshTest {
    @Test
    void acceptsNoPasswords() {
        assertThat(LoopbackSsh.serverConfig(Path.of("ssh"), 2222).lines())
                .contains(
                        "ListenAddress 127.0.0.1:2222",
                        "PasswordAuthentication no",
                        "KbdInteractiveAuthentication no");
    }

    @Test
    void listensOnlyOnTheAddressesOfTheMembers() {
        assertThat(LoopbackSsh.serverConfig(Path.of("ssh"), 2222, "m1", "m2").lines())
                .filteredOn(line -> line.startsWith("ListenAddress"))
                .containsExactly("ListenAddress 127.0.0.1:2222", "ListenAddress 127.0.0.2:2222");
    }
}
