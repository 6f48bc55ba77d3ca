package dev.pileus.model.backup.putback;

import dev.pileus.base.FileNames;
import dev.pileus.client.sftp.FileAttributes;
import dev.pileus.model.backup.files.ArchivedFile;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Compares entries of an archive with what an instance has at their paths now.
///
/// @param parents the folders above the chosen entries, which are only created if they are missing
/// @param chosen parents first
/// @param disks the paths, without links, at which the instance has other disks than its root
record FileComparison(List<ArchivedFile> parents, List<ArchivedFile> chosen, List<String> disks) {
    /// What happens to an entry, in the order in which a plan lists them.
    enum Action {
        /// The instance has another type of file there, such as a link.
        OTHER_TYPE,
        MOUNTED,
        SPECIAL,
        BAD_NAME,
        OVERWRITE,
        /// A folder gets its owner and mode back.
        ADJUST,
        CREATE,
        KEEP;

        boolean isLeftOut() {
            return compareTo(OVERWRITE) < 0;
        }

        boolean writes() {
            return !isLeftOut() && this != KEEP;
        }

        Phrase words() {
            return Phrase.of("putback.action." + name().toLowerCase(Locale.ROOT));
        }
    }

    /// An entry with what the instance has in its place.
    record Change(ArchivedFile file, Action action, Optional<FileAttributes> now) {
        /// Returns whether it gets fewer rights than it had, for lack of its ACL.
        boolean isNarrowed() {
            return action.writes() && wanted(file, now).permissions() != file.mode();
        }
    }

    /// Reads the attributes of a path without following a link at its end.
    interface Lookup {
        Optional<FileAttributes> lstat(String path) throws IOException;
    }

    /// Returns a change for each entry, parents first, but none below one that is left out. Looks
    /// only into real folders, so no change leads through a link.
    List<Change> compare(Lookup instance) throws IOException {
        var changes = new ArrayList<Change>();
        var folders = new HashMap<String, Action>();
        folders.put("", Action.KEEP);
        for (var file : Stream.concat(parents.stream(), chosen.stream()).toList()) {
            var above = folders.get(file.path().substring(0, file.path().lastIndexOf('/')));
            if (above == null || folders.containsKey(file.path())) {
                continue;
            }
            var refusal = refusal(file);
            var now =
                    above == Action.CREATE || refusal.isPresent()
                            ? Optional.<FileAttributes>empty()
                            : instance.lstat(file.path());
            var action =
                    refusal.orElseGet(() -> now.map(it -> action(file, it)).orElse(Action.CREATE));
            changes.add(new Change(file, action, now));
            if (file.type() == ArchivedFile.Type.FOLDER && !action.isLeftOut()) {
                folders.put(file.path(), action);
            }
        }
        return changes;
    }

    private Optional<Action> refusal(ArchivedFile file) {
        if (file.type() == ArchivedFile.Type.MOUNT || disks.contains(file.path())) {
            return Optional.of(Action.MOUNTED);
        }
        if (file.type() == ArchivedFile.Type.SPECIAL) {
            return Optional.of(Action.SPECIAL);
        }
        boolean encodable =
                StandardCharsets.UTF_8.newEncoder().canEncode(file.name() + file.target());
        return encodable && FileNames.isEntry(file.name())
                ? Optional.empty()
                : Optional.of(Action.BAD_NAME);
    }

    private Action action(ArchivedFile file, FileAttributes now) {
        if (now.type() != attributes(file).type()) {
            return Action.OTHER_TYPE;
        }
        if (file.type() != ArchivedFile.Type.FOLDER) {
            return Action.OVERWRITE;
        }
        return hasOwnerAndMode(file, now) || parents.contains(file) ? Action.KEEP : Action.ADJUST;
    }

    /// Returns the attributes that a file, folder or link has in the archive.
    static FileAttributes attributes(ArchivedFile file) {
        int type =
                switch (file.type()) {
                    case FOLDER -> FileAttributes.FOLDER;
                    case LINK -> FileAttributes.LINK;
                    case FILE -> FileAttributes.FILE;
                    case MOUNT, SPECIAL -> 0;
                };
        return new FileAttributes(
                file.size(), file.uid(), file.gid(), type | file.mode(), file.modified());
    }

    /// Returns the attributes that an entry is given, in place of those that the instance has.
    static FileAttributes wanted(ArchivedFile file, Optional<FileAttributes> now) {
        return attributes(file)
                .withPermissions(file.safeMode(now.map(FileAttributes::permissions).orElse(0)));
    }

    static boolean hasOwnerAndMode(ArchivedFile file, FileAttributes now) {
        return now.uid() == file.uid()
                && now.gid() == file.gid()
                && now.permissions() == file.safeMode(now.permissions());
    }
}
