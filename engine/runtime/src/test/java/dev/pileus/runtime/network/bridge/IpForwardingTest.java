package dev.pileus.runtime.network.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IpForwardingTest {
    @TempDir Path interfaces;

    @Test
    void changesOnlyInterfacesThatAcceptAdvertisementsAndStillExist() throws IOException {
        var accepting = Files.writeString(interfaces.resolve("eth0"), "1\n");
        var ignoring = Files.writeString(interfaces.resolve("eth1"), "0\n");
        var removed = interfaces.resolve("veth0");

        IpForwarding.keepAutoconfiguration(accepting);
        IpForwarding.keepAutoconfiguration(ignoring);
        IpForwarding.keepAutoconfiguration(removed);

        assertThat(accepting).hasContent("2");
        assertThat(ignoring).hasContent("0");
        assertThat(removed).doesNotExist();
    }
}
