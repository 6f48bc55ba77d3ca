package dev.pileus.model.resources.edits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.Peers;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class SharedEditIT {
    private static final Entity.Profile PROFILE = new Entity.Profile("default", "edited");

    @Nested
    @RealIncus
    class OnIncus {
        @Test
        void editsAndUndoes(IncusCluster cluster) throws Exception {
            check(cluster);
        }
    }

    @Nested
    @RealIncus6
    class OnIncus6 {
        @Test
        void editsAndUndoes(Incus6Cluster cluster) throws Exception {
            check(cluster);
        }
    }

    @Nested
    @RealLxd
    class OnLxd {
        @Test
        void editsAndUndoes(LxdCluster cluster) throws Exception {
            check(cluster);
        }
    }

    @Nested
    @RealPileus
    class OnPileus {
        @Test
        void editsAndUndoes(PileusCluster cluster) throws Exception {
            check(cluster);
        }
    }

    private static void check(RealCluster cluster) throws Exception {
        cluster.client("profile", "create", "edited");
        cluster.client("init", RealCluster.IMAGE, "user", "-p", "default", "-p", "edited");
        try (var console = new LiveRequests(Peers.overSocket(cluster, "m1"))) {
            console.awaitImage(image -> image.pending().isEmpty());
            profile(cluster, console);
            pool(console);
        } finally {
            cluster.client("delete", "user");
            cluster.client("profile", "delete", "edited");
        }
    }

    private static void profile(RealCluster cluster, LiveRequests console) {
        var outdated = limit(console);
        cluster.client("profile", "set", "edited", "user.first=1");
        console.awaitImage(image ->
                image.definitions()
                        .profile("default", "edited")
                        .orElseThrow()
                        .config()
                        .containsKey("user.first"));
        var refused = console.attempt(reviewed(console, outdated));
        assertThat(LiveRequests.said(refused.remarks())).contains("nothing was overwritten");
        assertThat(refused.followUp()).isEmpty();

        var undo =
                console.run(reviewed(console, limit(console)))
                        .followUp()
                        .orElseThrow()
                        .change()
                        .apply(console.image());
        cluster.client("profile", "set", "edited", "limits.cpu=2");
        assertThat(LiveRequests.said(console.attempt(undo).remarks()))
                .contains("limits.cpu has been changed again");

        cluster.client("profile", "set", "edited", "limits.cpu=1", "user.second=2");
        console.run(undo);
        assertThat(console.client.profiles().get("default", "edited").value().config())
                .isEqualTo(Map.of("user.first", "1", "user.second", "2"));
    }

    private static PlannedChange reviewed(LiveRequests console, ConfigChange change) {
        return Planner.plan(change, PlanFacts.of(console.image(), ""));
    }

    private static ConfigChange limit(LiveRequests console) {
        return new ConfigChange.OfProfile(
                PROFILE,
                new ProfileUpdate("", Map.of("limits.cpu", "1"), Map.of()),
                console.client.profiles().get("default", "edited").etag());
    }

    private static void pool(LiveRequests console) {
        var pools = console.client.storagePools();
        var name = pools.list().getFirst().name();
        var before = pools.get(name);

        var config = new HashMap<>(before.value().config());
        config.put("user.note", "x");

        var outcome =
                console.run(
                        reviewed(
                                console,
                                new ConfigChange.OfPool(
                                        new Entity.StoragePool(name),
                                        new ConfigUpdate("", config),
                                        before.etag())));
        assertThat(pools.get(name).value().config()).isEqualTo(config);

        console.undo(outcome);
        assertThat(pools.get(name).value().writable()).isEqualTo(before.value().writable());
    }
}
