package dev.pileus.model.internal.backup.putback;

import dev.pileus.base.internal.Sha256;
import dev.pileus.client.ServerApi;
import dev.pileus.client.internal.sftp.FileAttributes;
import dev.pileus.client.internal.sftp.SftpClient;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.internal.backup.files.ArchivedFile;
import dev.pileus.model.internal.backup.files.FileIndex;
import dev.pileus.model.internal.backup.files.ItemArchive;
import dev.pileus.model.internal.backup.putback.FileComparison.Change;
import dev.pileus.model.internal.readback.Expecting;
import dev.pileus.model.internal.readback.Postcondition;
import dev.pileus.model.internal.readback.Reading;
import dev.pileus.model.internal.readback.ResultFinding;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.text.Phrase;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.DigestOutputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.DoubleConsumer;

/// Writes entries of an archive into an instance, once the archive's checksum has matched, and
/// reads them back. Uses SFTP, since `POST …/files` truncates a file first, follows links, and
/// ignores the owner and mode for a file that exists.
public final class PutBackTask implements StepPlan.Task, Expecting, Postcondition {
    private static final int NAMED = 5;

    private final InstanceKey instance;
    private final FileIndex index;
    private final FileComparison comparison;
    private final List<Change> changes;
    private final List<ArchivedFile> written;
    private final Map<String, Spool.Content> contents = new ConcurrentHashMap<>();
    private volatile boolean begun;

    PutBackTask(
            InstanceKey instance,
            FileIndex index,
            FileComparison comparison,
            List<Change> changes) {
        this.instance = instance;
        this.index = index;
        this.comparison = comparison;
        this.changes = List.copyOf(changes);
        written = changes.stream().filter(one -> one.action().writes()).map(Change::file).toList();
    }

    ItemArchive archive() {
        return index.source();
    }

    List<Change> changes() {
        return changes;
    }

    /// Returns whether a run has got as far as writing.
    boolean hasBegun() {
        return begun;
    }

    @Override
    public void run(ServerApi server) {
        run(server, _ -> {});
    }

    @Override
    public void run(ServerApi server, DoubleConsumer share) {
        try (var spool = new Spool()) {
            double stored = Math.max(1, archive().item().bytes());
            index.read(
                    written,
                    (names, stream) -> {
                        var content = spool.add(stream);
                        names.forEach(file -> contents.put(file.path(), content));
                    },
                    read -> share.accept(read / stored / 2));
            overSftp(
                    server,
                    instance,
                    sftp -> {
                        requireAsPlanned(comparison.compare(sftp::lstat));
                        begun = true;
                        for (int at = 0; at < written.size(); at++) {
                            int done = written.size() + at;
                            DoubleConsumer part =
                                    it -> share.accept((done + it) / written.size() / 2);
                            part.accept(0);
                            write(sftp, written.get(at), spool, part);
                        }
                        return written;
                    });
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /// Fails if more would be overwritten than the plan has shown, or if a folder is none any more.
    /// An entry that an earlier attempt has created fails too, so a retry needs a new plan.
    private void requireAsPlanned(List<Change> now) {
        for (int at = 0; at < changes.size(); at++) {
            if (now.get(at).action() != changes.get(at).action()) {
                throw changed(changes.get(at).file());
            }
        }
    }

    private static FailedException changed(ArchivedFile file) {
        return new FailedException(Phrase.of("putback.changed", file.path()));
    }

    private void write(SftpClient sftp, ArchivedFile file, Spool spool, DoubleConsumer part)
            throws IOException {
        var wanted = FileComparison.attributes(file);
        var now = sftp.lstat(file.path());
        if (now.filter(it -> it.type() != wanted.type()).isPresent()) {
            throw changed(file);
        }
        try {
            if (now.isPresent() && hasContent(sftp, file, now.get())) {
                if (!hasAccess(file, now.get())) {
                    sftp.change(file.path(), wanted);
                }
            } else if (file.type() == ArchivedFile.Type.FOLDER) {
                sftp.makeFolder(file.path());
                sftp.change(file.path(), wanted);
            } else {
                replace(sftp, file, now.map(FileAttributes::mode).orElse(0), spool, part);
            }
        } catch (SftpClient.RefusedException refusal) {
            throw new FailedException(Phrase.verbatim(file.path() + ": " + refusal.getMessage()));
        }
    }

    /// Writes a file or link under a temporary name, and renames it. Keeps a setuid or setgid
    /// program if the server cannot set these bits, which the read-back then reports.
    private void replace(
            SftpClient sftp, ArchivedFile file, int oldMode, Spool spool, DoubleConsumer part)
            throws IOException {
        var path = file.path();
        var temporary =
                path.substring(0, path.lastIndexOf('/') + 1) + ".pileus-" + UUID.randomUUID();
        var unfinished = new AtomicBoolean(true);
        try (Closeable _ =
                () -> {
                    if (unfinished.get()) {
                        sftp.remove(temporary);
                    }
                }) {
            if (file.type() == ArchivedFile.Type.LINK) {
                sftp.makeLink(temporary, file.target());
            } else {
                var content = spool.open(content(file), n -> part.accept((double) n / file.size()));
                sftp.create(temporary, content, FileComparison.attributes(file));
            }
            if ((oldMode & FileAttributes.SETUID_SETGID) != 0
                    && sftp.lstat(temporary).filter(it -> hasAccess(file, it)).isEmpty()) {
                return;
            }
            if (!sftp.rename(temporary, path)) {
                throw new FailedException(Phrase.of("putback.mounted", path));
            }
            unfinished.set(false);
        }
    }

    private Spool.Content content(ArchivedFile file) {
        return Objects.requireNonNull(contents.get(file.path()));
    }

    /// Compares the content of a file, or the target of a link, with the archive's.
    private boolean hasContent(SftpClient sftp, ArchivedFile file, FileAttributes now)
            throws IOException {
        if (file.type() != ArchivedFile.Type.FILE) {
            return file.type() == ArchivedFile.Type.FOLDER
                    || sftp.readLink(file.path()).equals(file.target());
        }
        if (now.size() != file.size()) {
            return false;
        }
        var digest = Sha256.newDigest();
        sftp.read(
                file.path(),
                file.size(),
                new DigestOutputStream(OutputStream.nullOutputStream(), digest));
        return HexFormat.of().formatHex(digest.digest()).equals(content(file).sha256());
    }

    /// Compares owner and mode, except for a link, whose owner SFTP cannot set.
    private static boolean hasAccess(ArchivedFile file, FileAttributes now) {
        return file.type() == ArchivedFile.Type.LINK || FileComparison.hasOwnerAndMode(file, now);
    }

    @Override
    public List<Postcondition> postconditions() {
        return List.of(this);
    }

    @Override
    public Phrase expected() {
        return Phrase.of("putback.expected", instance.title());
    }

    @Override
    public ResultFinding check(Reading reading) {
        var different = overSftp(reading.server(), instance, this::differences);
        return different.isEmpty()
                ? ResultFinding.holds()
                : ResultFinding.differs(
                        Phrase.of("putback.differs", Phrase.firstOf(different, NAMED, ", ")),
                        Phrase.of("putback.differs.remedy"));
    }

    private List<String> differences(SftpClient sftp) throws IOException {
        var different = new ArrayList<String>();
        for (var file : written) {
            var now =
                    sftp.lstat(file.path())
                            .filter(it -> it.type() == FileComparison.attributes(file).type())
                            .filter(it -> hasAccess(file, it));
            if (now.isEmpty() || !hasContent(sftp, file, now.get())) {
                different.add(file.path());
            }
        }
        return different;
    }

    interface Session<T> {
        List<T> run(SftpClient sftp) throws IOException;
    }

    /// Runs a session with the files of an instance, and returns its result.
    static <T> List<T> overSftp(ServerApi server, InstanceKey instance, Session<T> session) {
        var result = new ArrayList<T>();
        server.instances()
                .files(instance.project(), instance.name())
                .overSftp(socket -> {
                    try {
                        result.addAll(session.run(new SftpClient(socket)));
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
        return result;
    }
}
