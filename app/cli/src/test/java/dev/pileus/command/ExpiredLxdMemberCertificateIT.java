package dev.pileus.command;

import dev.pileus.testkit.BareDaemon;
import dev.pileus.testkit.InIsolatedNetwork;
import dev.pileus.testkit.RealHosts;
import dev.pileus.testkit.RealLxd;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The case of [ExpiredMemberCertificateIT] on LXD. It takes the longest, since each request for
/// the refused member waits for its timeout.
@RealHosts
class ExpiredLxdMemberCertificateIT {
    @TempDir private Path home;

    @Test
    @InIsolatedNetwork
    @RealLxd
    void aRestartedMember() throws Exception {
        ExpiredMemberCertificateIT.bringsBackARestartedMember(BareDaemon.LXD, home);
    }
}
