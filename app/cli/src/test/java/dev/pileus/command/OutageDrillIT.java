package dev.pileus.command;

import dev.pileus.testkit.BareDaemon;
import dev.pileus.testkit.InIsolatedNetwork;
import dev.pileus.testkit.RealHosts;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import dev.pileus.testkit.RealPreviousRelease;
import dev.pileus.testkit.SeparateHosts;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/// Plants each cause of an outage on separate hosts, and follows what a new console says.
/// `PILEUS_DRILL` is a regular expression that selects the faults.
@RealHosts
@Timeout(value = 45, unit = TimeUnit.MINUTES)
class OutageDrillIT {
    @TempDir private Path home;

    @Test
    @InIsolatedNetwork
    void onIncus() throws Throwable {
        plantEach(BareDaemon.INCUS);
    }

    @Test
    @InIsolatedNetwork
    @RealPileus
    void onPileus() throws Throwable {
        plantEach(BareDaemon.ENGINE);
    }

    @Test
    @InIsolatedNetwork
    @RealLxd
    void onLxd() throws Throwable {
        plantEach(BareDaemon.LXD);
    }

    @Test
    @InIsolatedNetwork
    @RealIncus6
    void updateOfIncus() throws Exception {
        update(BareDaemon.INCUS);
    }

    @Test
    @InIsolatedNetwork
    @RealPreviousRelease
    @ExtendWith(BareDaemon.OlderEngine.class)
    void updateOfPileus() throws Exception {
        update(BareDaemon.ENGINE);
    }

    @Test
    @InIsolatedNetwork
    @RealLxd
    void updateOfLxd() throws Exception {
        try (var hosts = SeparateHosts.withSystemd(BareDaemon.LXD)) {
            new PlantedOutages(hosts, BareDaemon.LXD, home).feignedUpdateOfLxd();
        }
    }

    private void plantEach(BareDaemon chosen) throws Throwable {
        var faults = new LinkedHashMap<String, ThrowingConsumer<PlantedOutages>>();
        faults.put("damaged", PlantedOutages::damagedDatabase);
        faults.put("quorum", PlantedOutages::stoppedDaemonAndDeadHost);
        faults.put("cut", PlantedOutages::cutOff);
        faults.put("differs", PlantedOutages::otherCertificateAndTakenPort);
        faults.put("untrusted", PlantedOutages::untrusted);
        faults.put("expired", PlantedOutages::expiredCertificate);
        faults.put("gone", PlantedOutages::lostAddress);
        faults.put("suspended", PlantedOutages::suspendedDaemon);
        faults.put("readonly", PlantedOutages::readOnlyDisk);
        if (chosen != BareDaemon.ENGINE) {
            faults.put("key", PlantedOutages::foreignKey);
        }
        faults.put("empty", PlantedOutages::emptyStateDirectory);
        faults.put("full", PlantedOutages::fullDisk);
        try (var started = SeparateHosts.withSystemd(chosen)) {
            var outages = new PlantedOutages(started, chosen, home);
            for (var fault : faults.entrySet()) {
                if (fault.getKey().matches(System.getenv().getOrDefault("PILEUS_DRILL", ".*"))) {
                    fault.getValue().accept(outages);
                }
            }
        }
    }

    private void update(BareDaemon daemon) throws Exception {
        try (var hosts = SeparateHosts.beforeUpdate(daemon)) {
            new PlantedOutages(hosts, daemon, home).updateWithDeadMember();
        }
    }
}
