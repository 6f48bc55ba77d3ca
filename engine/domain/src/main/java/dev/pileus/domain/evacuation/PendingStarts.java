package dev.pileus.domain.evacuation;

import dev.pileus.api.ApiException;
import dev.pileus.api.Instance;
import dev.pileus.database.Database;
import dev.pileus.domain.ThisMember;
import dev.pileus.domain.instances.Instances;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.members.MemberPhase;
import dev.pileus.domain.members.MembersReader;
import dev.pileus.domain.moves.MoveService.InstanceStart;
import dev.pileus.domain.peers.Peers;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The instances that an evacuation has stopped, and that should run again here or on their
/// targets. Thread-safe.
final class PendingStarts {
    private static final Logger LOG = LoggerFactory.getLogger(PendingStarts.class);

    private final Set<Long> asleep = ConcurrentHashMap.newKeySet();
    private final Database database;
    private final ThisMember here;
    private final ReceivingMember receiver;
    private final Peers peers;

    PendingStarts(Database database, ThisMember here, ReceivingMember receiver, Peers peers) {
        this.database = database;
        this.here = here;
        this.receiver = receiver;
        this.peers = peers;
    }

    void add(long instance) {
        asleep.add(instance);
    }

    void remove(long instance) {
        asleep.remove(instance);
    }

    /// Adds the running instances that left this member before its daemon restarted.
    void addMigrated() {
        database.readLatest(Instances::all).stream()
                .filter(instance -> instance.member() != here.id())
                .filter(this::isAsleep)
                .map(StoredInstance::id)
                .forEach(asleep::add);
    }

    /// Starts the instances that an evacuation stopped and that should be running. Called
    /// periodically, to retry once unreachable members or the quorum are back.
    void start() throws InterruptedException {
        var silent = new HashSet<Long>();
        for (var id : List.copyOf(asleep)) {
            var found =
                    database.readLatest(reader -> Instances.find(reader, id))
                            .filter(this::isAsleep);
            if (found.isEmpty()) {
                asleep.remove(id);
                continue;
            }
            var instance = found.get();
            if (silent.contains(instance.member())) {
                continue;
            }
            if (instance.member() == here.id() ? startLocally(instance) : startRemotely(instance)) {
                asleep.remove(id);
            } else {
                silent.add(instance.member());
            }
        }
    }

    private boolean isAsleep(StoredInstance instance) {
        return instance.wasUp()
                && (instance.member() == here.id()
                        || instance.ownSetting(Instance.EVACUATE_ORIGIN).equals(here.name()));
    }

    /// Restarts a local instance if the evacuation was aborted; on an evacuated member it stays
    /// stopped until the restore. Returns false while an evacuation or restore is in progress.
    private boolean startLocally(StoredInstance instance) throws InterruptedException {
        var phase = database.readLatest(reader -> MembersReader.known(reader, here.id()).phase());
        if (phase == MemberPhase.CREATED) {
            try {
                receiver.start(instance.id());
            } catch (ApiException e) {
                LOG.warn(
                        "{} was stopped in vain, and does not start: {}", instance.url(), e.text());
            }
        }
        return phase == MemberPhase.CREATED || phase == MemberPhase.EVACUATED;
    }

    private boolean startRemotely(StoredInstance instance) {
        try {
            var member = database.read(reader -> MembersReader.known(reader, instance.member()));
            peers.ask(member, new InstanceStart(instance.id()));
            return true;
        } catch (ApiException e) {
            // Logs the failed remote start at debug level only, since it is retried every few
            // seconds while the instance's member is down.
            LOG.debug("Has {} started later: {}", instance.url(), e.text());
            return false;
        }
    }
}
