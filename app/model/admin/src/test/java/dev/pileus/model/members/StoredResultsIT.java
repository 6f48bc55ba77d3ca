package dev.pileus.model.members;

import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.cluster.Peers;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs plans with values that servers respell, fill in or hide, and expects no difference.
@RealContainers
@Timeout(900)
class StoredResultsIT {
    private static final ClusterOptions ONE = ClusterOptions.size(1).inNamespaces();

    @TempDir Path folder;
    private final SoftAssertions softly = new SoftAssertions();

    @Test
    @RealIncus
    void findsNoDifferenceOnIncus() throws Exception {
        try (var cluster = IncusCluster.start(ONE)) {
            check(cluster);
        }
    }

    @Test
    @RealLxd
    void findsNoDifferenceOnLxd() throws Exception {
        try (var cluster = LxdCluster.start(ONE)) {
            check(cluster);
        }
    }

    @Test
    @RealPileus
    void findsNoDifferenceOnPileus() throws Exception {
        try (var cluster = PileusCluster.start(ONE)) {
            check(cluster);
        }
    }

    private void check(RealCluster cluster) throws Exception {
        try (var console = new LiveRequests(Peers.overSocket(cluster, "m1"))) {
            var session = new StoredSession(console, softly);
            var settings = new StoredSettingsCases(session);
            var definitions = new StoredDefinitionCases(session);
            var instances = new StoredInstanceCases(session);
            var access = new StoredAccessCases(session);
            settings.settings();
            settings.members();
            definitions.definitions();
            definitions.networkItems();
            instances.instances();
            instances.images(folder);
            definitions.deletions();
            access.tokens();
            access.ownAccess(cluster);
        }
        softly.assertAll();
    }
}
