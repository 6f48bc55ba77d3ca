package dev.pileus.model.backup.run;

import dev.pileus.base.FileNames;
import dev.pileus.base.Sha256;
import dev.pileus.model.backup.store.ArchiveFormat;
import dev.pileus.model.backup.store.BackupAttachment;
import dev.pileus.model.backup.store.BackupDraft;
import dev.pileus.model.backup.store.BackupItem;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/// Names and writes the files of a run's draft. Thread-safe.
final class DraftFiles {
    private static final int LONGEST_NAME = 80;

    private final BackupDraft draft;

    /// The name on the server that has claimed each path, by that path in lower case.
    private final Map<String, String> claims = new HashMap<>();

    private final List<BackupAttachment> attachments = new CopyOnWriteArrayList<>();

    /// Writes the content of a file.
    interface Content {
        void writeTo(OutputStream file) throws IOException;
    }

    DraftFiles(BackupDraft draft) {
        this.draft = draft;
    }

    /// Returns the relative path for an archive. It is ASCII, and is legal and unique on Linux,
    /// macOS and Windows, so that the folder can be copied among them.
    synchronized String fileFor(BackupCandidate one, ArchiveFormat format) {
        var top =
                switch (one.kind()) {
                    case INSTANCE -> "instances";
                    case VOLUME -> "volumes";
                    case BUCKET -> "buckets";
                };
        var path = claim(top, one.project(), "");
        if (one.volume() != null) {
            path = claim(path, one.pool(), "");
            path = one.member().isEmpty() ? path : claim(path, one.member(), "");
        }
        return claim(path, one.name(), format.extension());
    }

    private String claim(String parent, String name, String extension) {
        var ascii = name.replaceAll("[^\\w.-]", "_");
        var stem = FileNames.portable(ascii.substring(0, Math.min(ascii.length(), LONGEST_NAME)));
        for (int number = 1; ; number++) {
            var path = parent + "/" + stem + (number == 1 ? "" : "+" + number) + extension;
            if (claims.computeIfAbsent(path.toLowerCase(Locale.ROOT), _ -> name).equals(name)) {
                return path;
            }
        }
    }

    /// Stores a file, or leaves none.
    ///
    /// @param content may close its argument
    BackupAttachment store(String name, Content content) throws IOException {
        var digest = Sha256.newDigest();
        try (var output = draft.create(name)) {
            content.writeTo(
                    new DigestOutputStream(output, digest) {
                        @Override
                        public void close() {
                            // Closing the output now would discard it.
                        }
                    });
            return new BackupAttachment(
                    name, output.commit(), HexFormat.of().formatHex(digest.digest()));
        }
    }

    /// Stores a further file for the manifest, or leaves none.
    ///
    /// @param name `settings.json`, or a portable path below `images/`
    BackupAttachment attach(String name, Content content) throws IOException {
        BackupItem.requireWithinBackup(name);
        var stored = store(name, content);
        attachments.add(stored);
        return stored;
    }

    void detach(BackupAttachment stored) throws IOException {
        attachments.remove(stored);
        draft.discard(stored.file());
    }

    List<BackupAttachment> attachments() {
        return List.copyOf(attachments);
    }
}
