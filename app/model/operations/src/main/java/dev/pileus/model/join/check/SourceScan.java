package dev.pileus.model.join.check;

import dev.pileus.api.StoragePool;
import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.client.ClientException;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.definitions.PoolSources;
import dev.pileus.model.hosts.HostView;
import dev.pileus.model.hosts.HostView.Content;
import dev.pileus.model.hosts.HostView.Signature;
import dev.pileus.model.join.server.OwnKeys;
import dev.pileus.model.join.server.RecoveryScan;
import dev.pileus.model.join.server.ServerSurvey;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/// Prepares the scan of a source for a pool that the server lacks. Incus and LXD make a pool of
/// whatever they scan: they add their folders or datasets, and set a dataset's mount point. So they
/// scan only what the host shows to be a pool already, or what the user has allowed.
///
/// @param keys the member's own settings of the pool
record SourceScan(
        ServerSurvey server,
        StoragePool pool,
        Map<String, String> keys,
        Function<NewStoragePool, RecoveryScan> scanner) {

    /// The name under which a source is mounted on trial.
    static final String PROBE = "pileus-probe";

    /// Returns whether the source is a dataset that holds nothing to scan.
    boolean meetsEmptyDataset() {
        return PoolSources.place(pool, source()).isEmpty() && dataset() == Content.EMPTY;
    }

    /// Returns why the source must not be scanned.
    ///
    /// @param allowed whether the user accepts the changes to a source that cannot be recognised
    Optional<JoinCheck> obstacle(boolean allowed) {
        if (!capabilities().storage().scanChangesSource()) {
            return Optional.empty();
        }
        var topic = PoolSetup.topic(pool, keys);
        var name = PoolSetup.storageName(pool, keys);
        if (dataset() == Content.FILES || dataset() == Content.EMPTY) {
            return Optional.of(topic.obstacle("foreignDataset", pool.name(), name));
        }
        if (allowed || (!server.scansOnlyWithConsent() && isHarmless())) {
            return Optional.empty();
        }
        boolean onZfs = pool.driver().equals("zfs");
        var place = onZfs ? name : PoolSources.place(pool, source());
        if (server.scansOnlyWithConsent()) {
            return Optional.of(topic.obstacle("scanUnseen", pool.name(), place, onZfs ? 1 : 0));
        }
        return Optional.of(
                onZfs
                        ? topic.obstacle("zpoolUnseen", pool.name(), name, name.split("/", 2)[0])
                        : topic.obstacle("scanForeign", pool.name(), place));
    }

    /// Returns whether the host shows a pool, or something that the server fails to mount.
    private boolean isHarmless() {
        var place = PoolSources.place(pool, source());
        var host = server.host();
        boolean isOwnFile = source().isEmpty() && !pool.driver().equals("dir");
        if (isOwnFile || pool.driver().equals("lvm")) {
            return true;
        }
        if (pool.driver().equals("zfs")) {
            return dataset() != Content.UNKNOWN;
        }
        return switch (host.at(place).content()) {
            case POOL -> true;
            case FORMATTED, BUSY -> host.signatures(place).stream().noneMatch(this::isOtherBtrfs);
            case UNKNOWN, ABSENT, EMPTY, FILES, BLANK -> false;
        };
    }

    /// A server labels the file system with the pool's name, and records it by its UUID.
    private boolean isOtherBtrfs(Signature signature) {
        return signature.type().equals("btrfs")
                && !signature.label().equals(pool.name())
                && !signature.uuid().equals(source());
    }

    /// Tries to mount the source under another name, since a failed scan leaves a folder that keeps
    /// the pool from being created until it is removed.
    Optional<String> mountFailure() {
        boolean leavesFolder = capabilities().storage().refusesLeftoverPoolFolders();
        if (source().isEmpty() && leavesFolder) {
            return Optional.empty();
        }
        try {
            var _ =
                    scanner.apply(
                            new NewStoragePool(
                                    leavesFolder ? PROBE : pool.name(),
                                    pool.driver(),
                                    "",
                                    PoolSetup.definition(pool, recoveryKeys()).config()));
            return Optional.empty();
        } catch (ClientException failure) {
            return Optional.of(failure.reason())
                    .filter(reason -> !leavesFolder || reason.contains("Failed mounting pool"))
                    .map(reason -> reason.replace(PROBE, pool.name()));
        }
    }

    /// Adds the keys that a server derives only when it creates a pool.
    Map<String, String> recoveryKeys() {
        var own = new TreeMap<>(keys);
        if (source().isEmpty()) {
            server.host()
                    .directory()
                    .ifPresent(state ->
                            own.put(OwnKeys.SOURCE, state + "/" + PoolSources.place(pool, "")));
        }
        if (pool.driver().matches("zfs|lvm")) {
            own.put(PoolSetup.storageNameKey(pool), PoolSetup.storageName(pool, keys));
        }
        return own;
    }

    private Content dataset() {
        return pool.driver().equals("zfs")
                ? server.host().at(HostView.dataset(PoolSetup.storageName(pool, keys))).content()
                : Content.UNKNOWN;
    }

    private String source() {
        return PoolSources.source(keys);
    }

    private Capabilities capabilities() {
        return server.image().capabilities();
    }
}
