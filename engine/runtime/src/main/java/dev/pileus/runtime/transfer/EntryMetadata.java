package dev.pileus.runtime.transfer;

import dev.pileus.runtime.posix.EntryStatus;
import dev.pileus.runtime.posix.EntryStatus.Timestamp;
import dev.pileus.runtime.posix.ErrnoException;
import dev.pileus.runtime.posix.PathHandle;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.SortedMap;
import java.util.TreeMap;

/// The metadata that is transferred for a file: everything but its names and content.
///
/// @param size 0 for anything but a regular file
/// @param device the device number of a device node; for a directory, 1 if it is a nested read-only
///   subvolume
/// @param target where a symbolic link points; empty for other types
record EntryMetadata(
        int mode,
        int uid,
        int gid,
        long size,
        long device,
        Timestamp accessed,
        Timestamp modified,
        String target,
        SortedMap<String, String> attributes) {
    /// Limit on the names and values of one file's attributes together, in bytes.
    private static final int MOST_ATTRIBUTE_BYTES = 1 << 22;

    /// The extended attribute with the SELinux label. It is never removed: the host's policy labels
    /// every file and forbids that.
    private static final String LABEL = "security.selinux";

    static EntryMetadata of(PathHandle file, EntryStatus status) throws IOException {
        var attributes = new TreeMap<String, String>();
        var bytes = 0;
        for (var name : file.attributes().names()) {
            if (isPortable(name)) {
                var value = file.attributes().get(name);
                if (value.isPresent()) {
                    bytes = count(bytes, name, value.get());
                    attributes.put(name, value.get());
                }
            }
        }
        return new EntryMetadata(
                status.mode(),
                status.uid(),
                status.gid(),
                status.type() == EntryStatus.REGULAR ? status.size() : 0,
                status.represented(),
                status.accessed(),
                status.modified(),
                status.type() == EntryStatus.SYMLINK ? file.target() : "",
                attributes);
    }

    /// Returns whether an extended attribute is transferred. Attributes specific to one type of
    /// file system are not, since other types refuse them.
    private static boolean isPortable(String attribute) {
        return attribute.startsWith("user.")
                || attribute.startsWith("security.")
                || attribute.startsWith("system.posix_acl_")
                || (attribute.startsWith("trusted.") && !attribute.startsWith("trusted.SGI_"));
    }

    private static int count(int bytes, String name, String value) throws IOException {
        var sum = bytes + name.length() + value.length();
        if (sum > MOST_ATTRIBUTE_BYTES) {
            throw new IOException("the extended attributes are too large");
        }
        return sum;
    }

    EntryMetadata asReadOnlySubvolume() {
        return new EntryMetadata(mode, uid, gid, size, 1, accessed, modified, target, attributes);
    }

    EntryMetadata withSize(long bytes) {
        return new EntryMetadata(
                mode, uid, gid, bytes, device, accessed, modified, target, attributes);
    }

    boolean isReadOnlySubvolume() {
        return type() == EntryStatus.DIRECTORY && device == 1;
    }

    int type() {
        return mode & EntryStatus.TYPE;
    }

    /// Returns a digest of the metadata without the access time, whose change is no reason to send
    /// a file.
    Digest128 digest() throws IOException {
        var bytes = new ByteArrayOutputStream();
        writeCompared(new DataOutputStream(bytes));
        return Digest128.of(bytes.toByteArray(), bytes.size());
    }

    void write(DataOutputStream output) throws IOException {
        Wire.writeTime(output, accessed);
        writeCompared(output);
    }

    private void writeCompared(DataOutputStream output) throws IOException {
        output.writeInt(mode);
        output.writeInt(uid);
        output.writeInt(gid);
        output.writeLong(size);
        output.writeLong(device);
        Wire.writeTime(output, modified);
        Wire.writeText(output, target);
        output.writeInt(attributes.size());
        for (var attribute : attributes.entrySet()) {
            Wire.writeText(output, attribute.getKey());
            Wire.writeText(output, attribute.getValue());
        }
    }

    static EntryMetadata read(DataInputStream input) throws IOException {
        var accessed = Wire.readTime(input);
        return new EntryMetadata(
                input.readInt(),
                input.readInt(),
                input.readInt(),
                input.readLong(),
                input.readLong(),
                accessed,
                Wire.readTime(input),
                Wire.readText(input),
                readAttributes(input));
    }

    private static SortedMap<String, String> readAttributes(DataInputStream input)
            throws IOException {
        var attributes = new TreeMap<String, String>();
        var bytes = 0;
        for (var left = Wire.readCount(input, Short.MAX_VALUE); left > 0; left--) {
            var name = Wire.readText(input);
            var value = Wire.readText(input);
            if (!isPortable(name)) {
                throw Wire.damaged();
            }
            bytes = count(bytes, name, value);
            attributes.put(name, value);
        }
        return attributes;
    }

    /// Gives a file this metadata. The owner comes first, since setting it clears set-ID bits and
    /// capabilities. Attributes that the file has inherited or had before are removed.
    void applyTo(PathHandle file) throws IOException {
        file.setOwner(uid, gid);
        for (var name : file.attributes().names()) {
            if (isPortable(name) && !name.equals(LABEL) && !attributes.containsKey(name)) {
                file.attributes().remove(name);
            }
        }
        for (var attribute : attributes.entrySet()) {
            try {
                file.attributes().set(attribute.getKey(), attribute.getValue());
            } catch (ErrnoException e) {
                throw new IOException(
                        "attribute %s: %s".formatted(attribute.getKey(), e.words()), e);
            }
        }
        if (type() != EntryStatus.SYMLINK) {
            file.setMode(mode);
        }
        file.setTimes(accessed, modified);
    }
}
