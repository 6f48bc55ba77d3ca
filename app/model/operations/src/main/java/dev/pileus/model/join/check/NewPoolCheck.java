package dev.pileus.model.join.check;

import dev.pileus.api.StoragePool;
import dev.pileus.model.definitions.DiskCheck;
import dev.pileus.model.definitions.MemberValue;
import dev.pileus.model.definitions.PoolSources;
import dev.pileus.model.hosts.HostView;
import dev.pileus.model.hosts.HostView.Content;
import dev.pileus.model.join.check.JoinCheck.Topic;
import dev.pileus.model.join.server.ServerSurvey;
import java.util.Map;
import java.util.Optional;

/// Checks that a server can create a local pool on its source, and that the source holds no data
/// that the user has not given up.
record NewPoolCheck(ServerSurvey server, StoragePool pool, Map<String, String> keys) {
    JoinCheck result() {
        var source = PoolSources.source(keys);
        if (MemberValue.check(
                        pool.driver(),
                        "size",
                        keys.getOrDefault("size", ""),
                        Optional.empty(),
                        false)
                .isPresent()) {
            return topic().obstacle("badSize", pool.name());
        }
        if (source.isEmpty()
                && !pool.driver().equals("dir")
                && server.image().capabilities().runsOnIncusOs()) {
            return topic().obstacle("noLoopFiles", pool.name());
        }
        if (takesNameOfZpool(source)) {
            return topic().obstacle("zpoolExists", pool.name(), PoolSetup.storageName(pool, keys));
        }
        var disks =
                new DiskCheck(
                                server.image().server(),
                                server.devices(),
                                server.host(),
                                "",
                                pool,
                                keys)
                        .all();
        if (!disks.isEmpty()) {
            return JoinCheck.worst(disks.stream().map(topic()::ofDisk).toList());
        }
        if (source.isEmpty()) {
            return inStateDirectory();
        }
        if (source.startsWith("/")) {
            return folder(source);
        }
        if (pool.driver().matches("dir|btrfs")) {
            return topic().obstacle("relativeSource", pool.name(), source);
        }
        var dataset = server.host().at(HostView.dataset(source)).content();
        if (dataset == Content.UNKNOWN) {
            return pool.driver().equals("zfs") && server.host().directory().isPresent()
                    ? topic().obstacle("zpoolMissing", pool.name(), source.split("/", 2)[0])
                    : topic().unchecked("namedSource", pool.name(), source);
        }
        return dataset.holdsNothing()
                ? topic().fine()
                : topic().obstacle("sourceFull", pool.name(), source);
    }

    /// Returns whether a new zpool on disks or in a file would get the name of an imported one.
    private boolean takesNameOfZpool(String source) {
        var content =
                server.host().at(HostView.dataset(PoolSetup.storageName(pool, keys))).content();
        return pool.driver().equals("zfs")
                && !PoolSources.place(pool, source).isEmpty()
                && content != Content.UNKNOWN;
    }

    private JoinCheck inStateDirectory() {
        var place = PoolSources.place(pool, "");
        var content = server.host().at(place).content();
        return content == Content.UNKNOWN || content.holdsNothing()
                ? topic().fine()
                : topic().obstacle(
                                "sourceFull",
                                pool.name(),
                                server.host().directory().orElse("") + "/" + place);
    }

    private JoinCheck folder(String path) {
        var state = server.host().at(path);
        if (state.content() == Content.UNKNOWN) {
            return topic().unchecked("folderUnknown", pool.name(), path);
        }
        if (state.content() != Content.ABSENT && state.content() != Content.EMPTY) {
            return topic().obstacle("sourceFull", pool.name(), path);
        }
        if (server.host().isUnwritable(path)) {
            return topic().obstacle("folderUnwritable", pool.name(), path);
        }
        // A server creates a missing subvolume, but no missing folder.
        boolean onBtrfs = pool.driver().equals("btrfs") && state.fileSystem().equals("btrfs");
        if (state.content() == Content.ABSENT && !onBtrfs) {
            return topic().obstacle("folderMissing", pool.name(), path);
        }
        return onBtrfs || pool.driver().equals("dir")
                ? topic().fine()
                : topic().obstacle("folderUnsuitable", pool.name(), path, pool.driver());
    }

    private Topic topic() {
        return PoolSetup.topic(pool, keys);
    }
}
