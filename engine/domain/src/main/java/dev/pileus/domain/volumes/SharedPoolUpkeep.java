package dev.pileus.domain.volumes;

import dev.pileus.api.ApiException;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.members.Liveness;
import dev.pileus.domain.peers.Peers;
import dev.pileus.domain.storage.SharedOrphans;
import dev.pileus.domain.storage.SharedPools;
import dev.pileus.domain.storage.StaleMount;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Does the periodic work on shared pools that belongs to no particular member. Not thread-safe.
public final class SharedPoolUpkeep {
    private static final Logger LOG = LoggerFactory.getLogger(SharedPoolUpkeep.class);

    /// How long a member may be offline before another member takes over its volumes on shared
    /// pools, including their recovery and their scheduled and expiring snapshots.
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private final Database database;
    private final ThisMember here;
    private final Liveness liveness;
    private final Peers peers;
    private final VolumeCustody custody;
    private final SharedOrphans orphans;

    public SharedPoolUpkeep(
            Database database,
            ThisMember here,
            Liveness liveness,
            Peers peers,
            VolumeCustody custody,
            SharedOrphans orphans) {
        this.database = database;
        this.here = here;
        this.liveness = liveness;
        this.peers = peers;
        this.custody = custody;
        this.orphans = orphans;
    }

    /// Fences the former holders of this member's volumes. The first online member also adopts the
    /// volumes of members that stay offline, and deletes leftovers.
    public void run() {
        if (database.read(SharedPools::names).isEmpty()) {
            return;
        }
        var first = peers.online().stream().allMatch(other -> other.id() > here.id());
        for (var volume : database.readLatest(Volumes::all)) {
            try {
                if (volume.member() == here.id()
                        || (first && !liveness.isOnline(volume.member(), PATIENCE))) {
                    custody.reachable(volume);
                }
            } catch (ApiException e) {
                LOG.info("Takes over {} later: {}", volume.url(true), e.text());
            }
        }
        if (first) {
            orphans.delete(database.read(reader -> Instances.pools(reader, here.id())));
            database.change(reader ->
                    StaleMount.all(reader).isEmpty() ? Batch.empty() : StaleMount.deleteObsolete());
        }
    }
}
