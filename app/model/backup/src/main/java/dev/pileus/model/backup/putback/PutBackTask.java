package dev.pileus.model.backup.putback;

import dev.pileus.base.Sha256;
import dev.pileus.client.ServerApi;
import dev.pileus.client.sftp.FileAttributes;
import dev.pileus.client.sftp.FileOverwrite;
import dev.pileus.client.sftp.SftpClient;
import dev.pileus.model.backup.files.ArchivedFile;
import dev.pileus.model.backup.files.FileIndex;
import dev.pileus.model.backup.files.ItemArchive;
import dev.pileus.model.backup.putback.FileComparison.Change;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.change.readback.Reading;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.DigestOutputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.DoubleConsumer;

/// Writes entries of an archive into an instance, once the archive's checksum has matched, and
/// reads them back. Uses SFTP, since `POST …/files` truncates a file first, follows links, and
/// ignores the owner and mode for a file that exists.
public final class PutBackTask implements Task, Expecting, Postcondition {
    private static final int NAMED = 5;

    private final InstanceKey instance;
    private final FileIndex index;
    private final FileComparison comparison;
    private final List<Change> changes;
    private final List<Remark> failedTests;
    private final List<ArchivedFile> written;
    private final Map<String, Spool.Content> contents = new ConcurrentHashMap<>();

    /// For each file, all chosen names that are hard links of it in the archive.
    private final Map<String, List<ArchivedFile>> hardLinks = new ConcurrentHashMap<>();

    private volatile boolean begun;

    PutBackTask(
            InstanceKey instance,
            FileIndex index,
            FileComparison comparison,
            List<Change> changes,
            List<Remark> failedTests) {
        this.failedTests = List.copyOf(failedTests);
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

    /// Returns a caution if the archive has failed its test.
    List<Remark> failedTests() {
        return failedTests;
    }

    /// Returns whether a run has got as far as writing.
    boolean hasBegun() {
        return begun;
    }

    @Override
    public void run(StepContext context) {
        var share = context.share();
        try (var spool = new Spool()) {
            double stored = Math.max(1, archive().item().bytes());
            index.read(
                    written,
                    (names, stream) -> {
                        var content = spool.add(stream);
                        for (var file : names) {
                            contents.put(file.path(), content);
                            hardLinks.put(file.path(), names);
                        }
                    },
                    read -> share.accept(read / stored / 2));
            overSftp(
                    context.server(),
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
        var now = sftp.lstat(file.path());
        var wanted = FileComparison.wanted(file, now);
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
            } else if (now.isPresent() && file.type() == ArchivedFile.Type.FILE) {
                overwrite(sftp, file, now.get(), spool, part);
            } else if (!linkToOtherName(sftp, file)) {
                create(sftp, file, spool, part);
            }
        } catch (SftpClient.RefusedException refusal) {
            var reason = String.valueOf(refusal.getMessage());
            throw new FailedException(
                    reason.toLowerCase(Locale.ROOT).contains("text file busy")
                            ? Phrase.of("putback.busy", file.path())
                            : Phrase.verbatim(file.path() + ": " + reason));
        }
    }

    /// Overwrites a file in place. Keeps a setuid or setgid program if the server cannot set these
    /// bits again, which the read-back then reports.
    private void overwrite(
            SftpClient sftp,
            ArchivedFile file,
            FileAttributes old,
            Spool spool,
            DoubleConsumer part)
            throws IOException {
        var overwrite =
                new FileOverwrite(
                        file.path(), file.size(), () -> spool.open(content(file), _ -> {}));
        var copy = overwrite.safetyCopy();
        var wanted = FileComparison.wanted(file, Optional.of(old));
        var secret = wanted.withPermissions(wanted.permissions() & 07600);
        try (Closeable _ =
                () -> {
                    if (!overwrite.isIncomplete()) {
                        sftp.remove(copy);
                    }
                }) {
            sftp.create(copy, open(file, spool, part), secret);
            boolean setsBits =
                    sftp.lstat(copy).filter(made -> made.mode() == secret.mode()).isPresent();
            if (setsBits || (old.mode() & FileAttributes.SETUID_SETGID) == 0) {
                overwrite.run(sftp);
                sftp.change(file.path(), wanted);
            }
        }
    }

    /// Makes a missing file a hard link to another of its names that the instance has, whose
    /// content is put back too. Returns false if there is none.
    private boolean linkToOtherName(SftpClient sftp, ArchivedFile file) throws IOException {
        for (var other : hardLinks.getOrDefault(file.path(), List.of())) {
            if (sftp.lstat(other.path())
                    .filter(now -> now.type() == FileAttributes.FILE)
                    .isPresent()) {
                sftp.makeHardLink(file.path(), other.path());
                return true;
            }
        }
        return false;
    }

    /// Writes a new file or a link under a temporary name, and renames it.
    private void create(SftpClient sftp, ArchivedFile file, Spool spool, DoubleConsumer part)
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
                sftp.create(
                        temporary,
                        open(file, spool, part),
                        FileComparison.wanted(file, Optional.empty()));
            }
            sftp.rename(temporary, path);
            unfinished.set(false);
        }
    }

    private InputStream open(ArchivedFile file, Spool spool, DoubleConsumer part) {
        return spool.open(content(file), sent -> part.accept((double) sent / file.size()));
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
