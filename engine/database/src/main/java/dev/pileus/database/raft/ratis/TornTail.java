package dev.pileus.database.raft.ratis;

import dev.pileus.base.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Removes a half-written last entry, as a power loss leaves it, from the Raft log of a stopped
/// server. Ratis 3.3.1 tolerates one only at the very end of a file, but preallocates its files
/// with zeros.
///
/// A segment is a header and then entries: a varint length, that many bytes, and a CRC-32C of both.
public final class TornTail {
    private static final Logger LOG = LoggerFactory.getLogger(TornTail.class);
    private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);
    private static final Pattern OPEN_SEGMENT = Pattern.compile("log_inprogress_(\\d{1,18})");
    private static final int NONE = -1;

    /// The first byte of every entry after its length: the protobuf tag of the term, which is at
    /// least 1 and so never omitted.
    private static final byte TERM_TAG = 0x08;

    private TornTail() {}

    /// Cuts the open segment after its last valid entry, if anything but zeros follows that entry.
    ///
    /// @param group Ratis' folder of the group
    /// @param copies the folder that gets a copy of the segment before it is cut
    /// @param applied returns the last log index that the replica has applied
    /// @throws IOException if the damage is not that of an unfinished write, because a valid entry
    ///   follows it or the entry was applied; nothing is changed
    public static void cut(Path group, Path copies, LongSupplier applied) throws IOException {
        var current = group.resolve("current");
        if (!Files.isDirectory(current)) {
            return;
        }
        try (var files = Files.list(current)) {
            for (var file : files.toList()) {
                var open = OPEN_SEGMENT.matcher(file.getFileName().toString());
                if (open.matches()) {
                    cut(file, Long.parseLong(open.group(1)), copies, applied);
                }
            }
        }
    }

    private static void cut(Path segment, long first, Path copies, LongSupplier applied)
            throws IOException {
        var bytes = Files.readAllBytes(segment);
        if (!Arrays.equals(Arrays.copyOf(bytes, HEADER.length), HEADER)) {
            // Leaves a segment with an invalid header to Ratis, which can tell an unfinished header
            // from a damaged one.
            return;
        }
        var valid = HEADER.length;
        var index = first;
        for (var end = end(bytes, valid, false); end != NONE; end = end(bytes, valid, false)) {
            valid = end;
            index++;
        }
        var written = bytes.length;
        while (written > valid && bytes[written - 1] == 0) {
            written--;
        }
        if (written == valid) {
            return;
        }
        if (hasEntry(bytes, valid + 1, written)) {
            throw damaged(segment, index, "later entries follow it");
        }
        if (index <= applied.getAsLong()) {
            throw damaged(segment, index, "this member has applied it");
        }
        var copy = keep(segment, copies);
        try (var channel = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            channel.truncate(valid).force(true);
        }
        LOG.warn(
                "Removed the half-written last entry {} from the database's log; {} is a copy of the file as it was",
                index,
                copy);
    }

    private static boolean hasEntry(byte[] bytes, int from, int to) {
        for (var start = from; start < to; start++) {
            if (end(bytes, start, true) != NONE) {
                return true;
            }
        }
        return false;
    }

    /// Returns the end offset of the log entry that begins at `start`, or [#NONE] if no valid entry
    /// begins there.
    ///
    /// @param searching whether the caller is scanning damaged data byte by byte; offsets without
    ///   the entry's leading term tag are then rejected without computing a checksum
    private static int end(byte[] bytes, int start, boolean searching) {
        var length = 0L;
        var content = start;
        do {
            if (content == bytes.length || content - start == 5) {
                return NONE;
            }
            length |= (bytes[content] & 0x7fL) << (7 * (content - start));
        } while (bytes[content++] < 0);
        if (length == 0 || content + length + Integer.BYTES > bytes.length) {
            return NONE;
        }
        if (searching && bytes[content] != TERM_TAG) {
            return NONE;
        }
        var checked = content + (int) length;
        var checksum = new CRC32C();
        checksum.update(bytes, start, checked - start);
        return ByteBuffer.wrap(bytes).getInt(checked) == (int) checksum.getValue()
                ? checked + Integer.BYTES
                : NONE;
    }

    private static Path keep(Path segment, Path copies) throws IOException {
        for (var number = 1; ; number++) {
            var copy = copies.resolve("torn-%d-%s".formatted(number, segment.getFileName()));
            if (!Files.exists(copy)) {
                var fresh = copies.resolve("torn.new");
                Files.deleteIfExists(fresh);
                DurableFiles.replace(Files.copy(segment, fresh), copy);
                return copy;
            }
        }
    }

    private static IOException damaged(Path segment, long index, String proof) {
        return new IOException(
                "entry %d in %s is damaged, and %s; the file is left as it is"
                        .formatted(index, segment, proof));
    }
}
