package dev.pileus.model.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SshArgumentsTest {
    @Test
    void escapesInnerQuotesForWindows() {
        assertThat(
                        SshArguments.forWindowsProcess(
                                "-i \"C:\\a b\" -o 'ProxyCommand=\"C:\\a b\\nc\" \\\"' m1"))
                .containsExactly(
                        "-i", "C:\\a b", "-o", "ProxyCommand=\\\"C:\\a b\\nc\\\" \\\\\\\"", "m1");
    }

    @Test
    void keepsSpacesInQuotesAndEveryBackslash() {
        assertThat(
                        SshArguments.split(
                                " -i \"C:\\My Keys\\id\"  -F \\\\nas\\c$\\config CORP\\me@host "))
                .containsExactly(
                        "-i", "C:\\My Keys\\id", "-F", "\\\\nas\\c$\\config", "CORP\\me@host");
        assertThat(SshArguments.split("-o ProxyCommand='nc \"a b\" %p' host"))
                .containsExactly("-o", "ProxyCommand=nc \"a b\" %p", "host");
    }

    @Test
    void keepsAnApostrophe() {
        assertThat(SshArguments.split("-i C:\\O'Brien\\id host"))
                .containsExactly("-i", "C:\\O'Brien\\id", "host");
    }

    @Test
    void replacesOnlyTheHost() {
        assertThat(SshArguments.withHost("-i 'a b' \"my name@old\"", "fd00::1"))
                .isEqualTo("-i 'a b' \"my name@fd00::1\"");
        assertThat(SshArguments.withHost("-p 22 old ", "new")).isEqualTo("-p 22 new");
    }

    @Test
    void reachesOtherHostsWithTheSameUserAndOptions() {
        assertThat(SshArguments.withHost("-p 22 root@10.0.0.1", "10.0.0.2"))
                .isEqualTo("-p 22 root@10.0.0.2");
        assertThat(SshArguments.withHost("node1", "node2")).isEqualTo("node2");
    }
}
