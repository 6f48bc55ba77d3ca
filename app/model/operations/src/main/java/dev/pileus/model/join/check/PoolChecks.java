package dev.pileus.model.join.check;

import dev.pileus.api.StoragePool;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.client.ClientException;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.definitions.PoolSources;
import dev.pileus.model.hosts.HostView.Content;
import dev.pileus.model.join.check.JoinCheck.Topic;
import dev.pileus.model.join.check.PoolSetup.Way;
import dev.pileus.model.join.data.MemberRecords;
import dev.pileus.model.join.server.OwnKeys;
import dev.pileus.model.join.server.OwnKeys.Owner;
import dev.pileus.model.join.server.RecoveryScan;
import dev.pileus.model.join.server.ServerSurvey;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Decides how a server gets each pool of the cluster. A source that may hold a former member's
/// data is scanned and adopted, or refused, and never formatted.
///
/// @param former the records whose data is looked for on the sources; empty for a plain join
/// @param scanner runs a [RecoveryScan] on the server
public record PoolChecks(
        ClusterImage cluster,
        ServerSurvey server,
        KeyChoice keys,
        Optional<MemberRecords> former,
        Function<NewStoragePool, RecoveryScan> scanner) {

    /// Returns the set-up of each pool; blocks while it scans.
    public List<PoolSetup> all() {
        var setups = new ArrayList<PoolSetup>();
        var sources = new HashSet<String>();
        for (var pool : OwnKeys.pools(cluster)) {
            var setup = of(pool);
            var source = PoolSources.source(setup.keys());
            boolean repeated =
                    setup.way() != Way.SHARED && !source.isEmpty() && !sources.add(source);
            setups.add(repeated ? refused(pool, "sourceTwice", source) : setup);
        }
        return setups;
    }

    private PoolSetup of(StoragePool pool) {
        var drivers = server.image().capabilities().storage().storageDrivers();
        if (!drivers.contains(pool.driver())) {
            return refused(pool, "driverMissing", pool.driver());
        }
        boolean shared = cluster.capabilities().storage().isShared(pool);
        if (PoolSources.wipes(own(pool)) && (shared || former.isPresent())) {
            return refused(pool, "noWipe", "");
        }
        var place = PoolSources.place(pool, PoolSources.source(own(pool)));
        if (pool.driver().equals("dir") && server.host().isNoexec(place)) {
            return refused(
                    pool,
                    "noexec",
                    place.startsWith("/") ? place : server.host().directory().orElseThrow());
        }
        var present = server.image().definitions().pool(pool.name());
        if (present.isPresent()) {
            return present(pool, present.get());
        }
        if (shared) {
            return leftover(pool)
                    .orElse(
                            setup(
                                    pool,
                                    Way.SHARED,
                                    topic(pool)
                                            .unchecked("sharedPool", pool.name(), pool.driver())));
        }
        return former.isPresent() ? searched(pool, former.get()) : created(pool);
    }

    private PoolSetup present(StoragePool pool, StoragePool local) {
        if (!local.driver().equals(pool.driver())) {
            return refused(pool, "driverDiffers", local.driver());
        }
        var actual = PoolSources.source(local.config());
        var wanted = PoolSources.source(keys.chosen().of(Owner.POOL, pool.name()));
        if (!wanted.isEmpty()
                && !wanted.equals(actual)
                && !wanted.equals(local.config().get("volatile.initial_source"))) {
            return refused(pool, "sourceDiffers", actual);
        }
        var source = Map.of(OwnKeys.SOURCE, actual);
        var fine = PoolSetup.topic(pool, source).fine();
        if (cluster.capabilities().storage().isShared(pool)) {
            return setup(pool, Way.SHARED, fine);
        }
        if (!server.recovers()) {
            return expectsData(pool)
                    ? refused(pool, "noRecovery", "")
                    : setup(pool, Way.PRESENT, fine);
        }
        try {
            return new PoolSetup(
                    pool,
                    source,
                    Way.PRESENT,
                    scanner.apply(RecoveryScan.known(pool.name())),
                    fine);
        } catch (ClientException failure) {
            return unreadable(pool, failure);
        }
    }

    private PoolSetup unreadable(StoragePool pool, ClientException failure) {
        return RecoveryScan.staleInstance(failure)
                .map(key ->
                        topic(pool)
                                .obstacle(
                                        "staleFile",
                                        pool.name(),
                                        key.title(),
                                        failure.reason(),
                                        Phrase.of("joining.leaveOut", key.title())))
                .map(check -> setup(pool, Way.PRESENT, check))
                .orElseGet(() ->
                        refused(
                                pool,
                                RecoveryScan.concernsInstanceFile(failure)
                                        ? "damagedFile"
                                        : "scanFailed",
                                failure.reason()));
    }

    /// Looks for a former member's data. Where the console cannot see whether it is there, only a
    /// source that the user has named gives it up.
    private PoolSetup searched(StoragePool pool, MemberRecords records) {
        var source = PoolSources.source(own(pool));
        boolean guarded =
                expectsData(pool)
                        && !keys.chosen().of(Owner.POOL, pool.name()).containsKey(OwnKeys.SOURCE);
        if (guarded && !records.keysKnown()) {
            return refused(pool, "sourceUnknown", "");
        }
        var content = server.host().at(PoolSources.place(pool, source)).content();
        // A scan sets properties of a dataset, so it must not meet one that never was this pool.
        boolean isOtherName =
                PoolSources.place(pool, source).isEmpty()
                        && records.keysKnown()
                        && !source.equals(
                                PoolSources.source(records.keys().of(Owner.POOL, pool.name())));
        if (isOtherName
                || content.holdsNothing()
                || (content == Content.FILES && !source.isEmpty())) {
            return created(pool);
        }
        if (!server.recovers()) {
            return guarded || content != Content.UNKNOWN
                    ? refused(pool, "noRecovery", "")
                    : created(pool);
        }
        if (content == Content.UNKNOWN && source.isEmpty() && !pool.driver().equals("dir")) {
            return guarded ? refused(pool, "loopUnknown", "") : created(pool);
        }
        if (!capabilities().storage().scansUnknownPools()) {
            return expectsData(pool) || content != Content.UNKNOWN
                    ? refused(pool, "recoverByHand", source)
                    : created(pool);
        }
        var scan = new SourceScan(server, pool, own(pool), scanner);
        if (scan.meetsEmptyDataset()) {
            return created(pool);
        }
        var harm = scan.obstacle(keys.allowsScan(pool.name()));
        if (harm.isPresent()) {
            return setup(pool, Way.PRESENT, harm.get());
        }
        var unmountable = scan.mountFailure();
        if (unmountable.isPresent()) {
            // Creating a `dir` pool can erase nothing.
            boolean mayHoldData = pool.driver().equals("dir") ? guarded : expectsData(pool);
            return mayHoldData || content != Content.UNKNOWN
                    ? refused(pool, "scanFailed", unmountable.get())
                    : created(pool);
        }
        return adopted(pool, scan.recoveryKeys(), records);
    }

    private PoolSetup adopted(StoragePool pool, Map<String, String> own, MemberRecords records) {
        RecoveryScan scan;
        try {
            scan = scanner.apply(PoolSetup.definition(pool, own));
        } catch (ClientException failure) {
            return unreadable(pool, failure);
        }
        var source = PoolSources.source(own);
        var recorded = PoolSources.source(records.keys().of(Owner.POOL, pool.name()));
        var check =
                scan.volumes().isEmpty()
                                && !PoolSources.source(own(pool)).isEmpty()
                                && !source.equals(recorded)
                        ? topic(pool).warning("adoptedEmpty", pool.name(), source)
                        : topic(pool).fine();
        return new PoolSetup(pool, own, Way.ADOPTED, scan, check);
    }

    private PoolSetup created(StoragePool pool) {
        var setup = setup(pool, Way.CREATED, new NewPoolCheck(server, pool, own(pool)).result());
        return setup.check().isObstacle() ? setup : leftover(pool).orElse(setup);
    }

    private Optional<PoolSetup> leftover(StoragePool pool) {
        var content = server.host().at(PoolSources.folder(pool.name())).content();
        boolean lacksOldDisk =
                expectsData(pool)
                        && !cluster.capabilities().storage().isShared(pool)
                        && !PoolSources.source(own(pool)).isEmpty();
        var key = lacksOldDisk ? "leftoverWithoutData" : "leftoverFolder";
        return server.host()
                .directory()
                .filter(_ ->
                        capabilities().storage().refusesLeftoverPoolFolders()
                                && content != Content.ABSENT)
                .map(state -> refused(pool, key, state + "/" + PoolSources.folder(pool.name())));
    }

    private boolean expectsData(StoragePool pool) {
        return former.filter(records -> records.hasDataIn(pool.name())).isPresent();
    }

    /// Refuses a pool with a text whose arguments are the pool's name, a detail and the pool's
    /// driver.
    private PoolSetup refused(StoragePool pool, String key, String detail) {
        return setup(
                pool, Way.PRESENT, topic(pool).obstacle(key, pool.name(), detail, pool.driver()));
    }

    private PoolSetup setup(StoragePool pool, Way way, JoinCheck check) {
        return new PoolSetup(pool, own(pool), way, RecoveryScan.EMPTY, check);
    }

    private Map<String, String> own(StoragePool pool) {
        return keys.effective().of(Owner.POOL, pool.name());
    }

    private Topic topic(StoragePool pool) {
        return PoolSetup.topic(pool, own(pool));
    }

    private Capabilities capabilities() {
        return server.image().capabilities();
    }
}
