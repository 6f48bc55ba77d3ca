package dev.pileus.model.internal.join.check;

import dev.pileus.api.Flags;
import dev.pileus.api.HostDevices;
import dev.pileus.api.StoragePool;
import dev.pileus.model.definitions.MemberValue;
import dev.pileus.model.internal.join.check.JoinCheck.Topic;
import dev.pileus.model.internal.join.server.HostView.Content;
import dev.pileus.model.internal.join.server.OwnKeys;
import dev.pileus.model.internal.join.server.ServerSurvey;
import dev.pileus.model.text.Phrase;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Checks that a server can create a local pool on its source, and that the source holds no data
/// that the user has not given up.
record NewPoolCheck(ServerSurvey server, StoragePool pool, Map<String, String> keys) {
    /// Matches the block devices that no server lists among its disks.
    private static final Pattern UNLISTED =
            Pattern.compile("/dev/(.+/.+|(md|loop|zd|dm-|rbd|drbd|nbd|bcache)\\d.*)");

    JoinCheck result() {
        var source = PoolSetup.source(keys);
        if (MemberValue.check(
                        pool.driver(),
                        "size",
                        keys.getOrDefault("size", ""),
                        Optional.empty(),
                        false)
                .isPresent()) {
            return topic().obstacle("badSize", pool.name());
        }
        var disks = PoolSetup.disks(pool, source);
        if (!disks.isEmpty()) {
            return disks.stream()
                    .map(this::disk)
                    .min(Comparator.comparing(JoinCheck::level))
                    .orElseThrow();
        }
        if (source.isEmpty()) {
            return inStateDirectory();
        }
        if (source.startsWith("/")) {
            return folder(source);
        }
        return pool.driver().matches("dir|btrfs")
                ? topic().obstacle("relativeSource", pool.name(), source)
                : topic().unchecked("namedSource", pool.name(), source);
    }

    private JoinCheck inStateDirectory() {
        var place = PoolSetup.place(pool, "");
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
        // A server creates a missing subvolume, but no missing folder.
        boolean onBtrfs = pool.driver().equals("btrfs") && state.format().equals("btrfs");
        if (state.content() == Content.ABSENT && !onBtrfs) {
            return topic().obstacle("folderMissing", pool.name(), path);
        }
        return onBtrfs || pool.driver().equals("dir")
                ? topic().fine()
                : topic().obstacle("folderUnsuitable", pool.name(), path, pool.driver());
    }

    private JoinCheck disk(String path) {
        var state = server.host().at(path);
        return switch (state.content()) {
            case UNKNOWN -> listedDisk(path);
            case ABSENT, EMPTY, FILES, POOL -> missing(path);
            case BUSY -> topic().obstacle("diskBusy", pool.name(), path);
            case FORMATTED -> formatted(path, Phrase.verbatim(state.format()));
            case BLANK -> topic().warning("diskBlank", pool.name(), path);
        };
    }

    /// Judges a disk by the server's list, which does not show file systems.
    private JoinCheck listedDisk(String path) {
        var value = MemberValue.check(pool.driver(), OwnKeys.SOURCE, path, server.devices(), false);
        if (value.filter(MemberValue::isRefused).isPresent()) {
            return topic().obstacle("diskBusy", pool.name(), path);
        }
        var kind = value.map(MemberValue::kind).orElse("");
        if (kind.equals("partitions")) {
            return formatted(path, Phrase.of("joining.partitions"));
        }
        boolean isPartition =
                listed().flatMap(disk -> disk.partitions().stream())
                        .anyMatch(partition -> path.equals("/dev/" + partition.id()));
        return kind.equals("unseen") && !isPartition && !UNLISTED.matcher(path).matches()
                ? missing(path)
                : topic().unchecked("diskUnknown", pool.name(), path);
    }

    private JoinCheck formatted(String path, Phrase content) {
        return Flags.isOn(keys.getOrDefault("source.wipe", ""))
                ? topic().warning("diskWiped", pool.name(), path, content)
                : topic().obstacle("diskFormatted", pool.name(), path, content);
    }

    private JoinCheck missing(String path) {
        var disks = listed().map(HostDevices.Disk::path).toList();
        return topic().obstacle(
                        "diskMissing", pool.name(), path, JoinCheck.some(disks), disks.size());
    }

    private Stream<HostDevices.Disk> listed() {
        return server.devices().orElse(HostDevices.NONE).storage().disks().stream();
    }

    private Topic topic() {
        return PoolSetup.topic(pool, keys);
    }
}
