package dev.pileus.runtime.backups;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.pileus.domain.backups.DiskIdMap;
import dev.pileus.runtime.posix.EntryStatus;
import dev.pileus.runtime.posix.PathHandle;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/// Undoes the UID/GID shift of a container's files, so that they have the IDs that the container
/// sees: owners, ACL entries, and the root user of file capabilities. Follows no symbolic link.
final class OwnerShift {
    static final List<String> ACLS = List.of("system.posix_acl_access", "system.posix_acl_default");

    private static final String CAPABILITY = "security.capability";

    /// The size of a capability of revision 3, which ends with the ID of its root user.
    private static final int NAMESPACED = 24;

    private static final int ACL_HEADER = 4;
    private static final int ACL_ENTRY = 8;
    private static final short ACL_USER = 2;
    private static final short ACL_GROUP = 8;

    private final DiskIdMap ids;

    /// The inodes with several names, each of which must be shifted only once.
    private final Set<Long> linked = new HashSet<>();

    private OwnerShift(DiskIdMap ids) {
        this.ids = ids;
    }

    static void undo(Path tree, DiskIdMap ids) throws IOException {
        if (!ids.ranges().isEmpty()) {
            try (var root = PathHandle.at(tree)) {
                new OwnerShift(ids).walk(root);
            }
        }
    }

    private void walk(PathHandle file) throws IOException {
        var status = file.status();
        if (status.type() == EntryStatus.DIRECTORY
                || status.links() == 1
                || linked.add(status.version().inode())) {
            shift(file, status);
        }
        if (status.type() == EntryStatus.DIRECTORY) {
            var names = new ArrayList<String>();
            file.list(names::add);
            for (var name : names) {
                try (var child = file.child(name)) {
                    walk(child);
                }
            }
        }
    }

    private void shift(PathHandle file, EntryStatus status) throws IOException {
        if (status.type() == EntryStatus.SYMLINK) {
            file.setOwner(ids.user(status.uid()), ids.group(status.gid()));
            return;
        }
        // Reads the ACLs and the file capability first, since a change of owner clears the
        // capability.
        var attributes = new TreeMap<String, String>();
        for (var name : file.attributes().names()) {
            if (name.equals(CAPABILITY) || ACLS.contains(name)) {
                file.attributes()
                        .get(name)
                        .ifPresent(value -> attributes.put(name, shifted(name, value)));
            }
        }
        file.setOwner(ids.user(status.uid()), ids.group(status.gid()));
        for (var attribute : attributes.entrySet()) {
            file.attributes().set(attribute.getKey(), attribute.getValue());
        }
        file.setMode(status.mode());
    }

    private String shifted(String name, String value) {
        var bytes = value.getBytes(ISO_8859_1);
        var fields = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        if (!name.equals(CAPABILITY)) {
            shiftAcl(fields);
        } else if (bytes.length == NAMESPACED) {
            var root = NAMESPACED - Integer.BYTES;
            fields.putInt(root, ids.user(fields.getInt(root)));
        }
        return new String(bytes, ISO_8859_1);
    }

    private void shiftAcl(ByteBuffer acl) {
        for (var entry = ACL_HEADER; entry + ACL_ENTRY <= acl.limit(); entry += ACL_ENTRY) {
            var id = entry + Integer.BYTES;
            if (acl.getShort(entry) == ACL_USER) {
                acl.putInt(id, ids.user(acl.getInt(id)));
            } else if (acl.getShort(entry) == ACL_GROUP) {
                acl.putInt(id, ids.group(acl.getInt(id)));
            }
        }
    }
}
