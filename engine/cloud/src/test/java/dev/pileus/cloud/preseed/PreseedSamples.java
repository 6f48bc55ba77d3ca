package dev.pileus.cloud.preseed;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.HostReport.Disk;
import dev.pileus.cloud.Notice;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/// Servers and disks for preseeds to choose from.
final class PreseedSamples {
    static final long GIB = 1L << 30;

    private PreseedSamples() {}

    static CloudPreseed read(String text) {
        try {
            return CloudPreseed.read(new ByteArrayInputStream(text.getBytes(UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Disk free(String id, String type, long gib) {
        return disk(id, type, gib, true, Disk.State.FREE, Optional.empty());
    }

    static Disk disk(String id, Disk.State state, String reason) {
        return disk(id, "ssd", 100, true, state, Optional.of(Notice.warning(reason, 2)));
    }

    static Disk partitioned(String id, String reason) {
        return disk(
                id,
                "ssd",
                100,
                false,
                Disk.State.HOLDS_DATA,
                Optional.of(Notice.warning(reason, 2)));
    }

    private static Disk disk(
            String id,
            String type,
            long gib,
            boolean unpartitioned,
            Disk.State state,
            Optional<Notice> reason) {
        return new Disk(
                "/dev/" + id,
                List.of("/dev/disk/by-path/pci-" + id, "/dev/disk/by-id/wwn-" + id),
                "Acme Fast 900",
                type,
                gib * GIB,
                "identity-" + id,
                unpartitioned,
                state,
                reason);
    }

    /// Returns a server with the addresses 10.1.0.5 and 192.0.2.5.
    static HostReport host(String name, Disk... disks) {
        var nic =
                new HostReport.Nic(
                        "eth0", List.of("10.1.0.5/16", "192.0.2.5/24"), 1500, Optional.empty());
        return new HostReport(
                name,
                "1",
                4,
                8 * GIB,
                50 * GIB,
                Optional.empty(),
                List.of(disks),
                List.of(nic),
                List.of(),
                List.of(),
                Optional.empty());
    }
}
