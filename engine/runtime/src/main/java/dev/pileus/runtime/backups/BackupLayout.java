package dev.pileus.runtime.backups;

import dev.pileus.base.tar.ZeroRuns;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// What [BackupCheck] has found in a backup. Positions are those of the uncompressed tarball.
///
/// @param holes the runs of zeros to unpack as holes, by the position of their file's entry
/// @param subvolumes by volume or snapshot directory
record BackupLayout(
        List<Span> spans,
        SortedMap<Long, List<ZeroRuns.Run>> holes,
        Map<String, List<NestedSubvolume>> subvolumes) {
    /// Consecutive entries of one volume or snapshot directory.
    record Span(String directory, long start, long end) {}

    /// Creates an empty layout to be filled.
    BackupLayout() {
        this(new ArrayList<>(), new TreeMap<>(), new TreeMap<>());
    }

    void add(String directory, NestedSubvolume subvolume) {
        subvolumes.computeIfAbsent(directory, _ -> new ArrayList<>()).add(subvolume);
    }

    /// Returns the subvolumes in a volume or snapshot directory, parents first.
    List<NestedSubvolume> subvolumesIn(String directory) {
        return subvolumes.getOrDefault(directory, List.of()).stream()
                .sorted(Comparator.comparing(NestedSubvolume::path))
                .toList();
    }

    void write(DataOutputStream output) throws IOException {
        output.writeInt(spans.size());
        for (var span : spans) {
            output.writeUTF(span.directory());
            output.writeLong(span.start());
            output.writeLong(span.end());
        }
        output.writeInt(holes.values().stream().mapToInt(List::size).sum());
        for (var file : holes.entrySet()) {
            for (var hole : file.getValue()) {
                output.writeLong(file.getKey());
                output.writeLong(hole.start());
                output.writeLong(hole.end());
            }
        }
        output.writeInt(subvolumes.values().stream().mapToInt(List::size).sum());
        for (var directory : subvolumes.entrySet()) {
            for (var subvolume : directory.getValue()) {
                output.writeUTF(directory.getKey());
                output.writeUTF(subvolume.path());
                output.writeBoolean(subvolume.readOnly());
            }
        }
        output.flush();
    }

    static BackupLayout read(DataInputStream input) throws IOException {
        var layout = new BackupLayout();
        for (var left = input.readInt(); left > 0; left--) {
            layout.spans.add(new Span(input.readUTF(), input.readLong(), input.readLong()));
        }
        for (var left = input.readInt(); left > 0; left--) {
            layout.holes
                    .computeIfAbsent(input.readLong(), _ -> new ArrayList<>())
                    .add(new ZeroRuns.Run(input.readLong(), input.readLong()));
        }
        for (var left = input.readInt(); left > 0; left--) {
            layout.add(input.readUTF(), new NestedSubvolume(input.readUTF(), input.readBoolean()));
        }
        return layout;
    }
}
