package dev.pileus.server.sftp;

import dev.pileus.api.ApiException;
import dev.pileus.domain.instances.files.FileChange;
import dev.pileus.domain.instances.files.FileEntry;
import dev.pileus.domain.instances.files.FileEntry.FileKind;
import dev.pileus.domain.instances.files.FileProblem;
import dev.pileus.domain.instances.files.FileTree;
import dev.pileus.domain.instances.files.FileTree.FileOpenMode;
import dev.pileus.domain.instances.files.FileTree.OpenFile;
import dev.pileus.server.sftp.SftpMessage.PacketType;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Serves one client's SFTP requests on the files of one instance. Not thread-safe.
public final class SftpSession {
    private static final Logger LOG = LoggerFactory.getLogger(SftpSession.class);

    private static final int VERSION = 3;
    private static final List<String> EXTENSIONS =
            List.of(Extensions.POSIX_RENAME, Extensions.HARDLINK, Extensions.FSYNC);

    /// The maximum number of bytes returned by one READ.
    private static final int LARGEST_READ = 1 << 18;

    /// The maximum number of entries returned by one READDIR.
    private static final int NAMES = 100;

    /// The packet types that never modify a file.
    private static final Set<Integer> READING =
            Set.of(
                    PacketType.CLOSE,
                    PacketType.READ,
                    PacketType.LSTAT,
                    PacketType.FSTAT,
                    PacketType.OPENDIR,
                    PacketType.READDIR,
                    PacketType.REALPATH,
                    PacketType.STAT,
                    PacketType.READLINK);

    private static final int USUAL_DIRECTORY = 0755;
    private static final int READ_ONLY = 0x01;

    private final DataInputStream in;
    private final OutputStream out;
    private final FileTree tree;
    private final Runnable changed;

    /// Creates a session that serves a file tree over a client's streams.
    ///
    /// @param changed called after each request that may modify a file; throws if the change may be
    ///   lost, which fails the request
    public SftpSession(InputStream in, OutputStream out, FileTree tree, Runnable changed) {
        this.in = new DataInputStream(new BufferedInputStream(in));
        this.out = out;
        this.tree = tree;
        this.changed = changed;
    }

    /// Serves requests until the client disconnects or sends a malformed packet.
    public void serve() {
        try (var handles = new Handles()) {
            for (var next = SftpMessage.read(in); next.isPresent(); next = SftpMessage.read(in)) {
                answer(next.get(), handles).send(out);
            }
        } catch (IOException e) {
            LOG.debug("A client that worked on files is gone: {}", e.getMessage());
        }
    }

    private Reply answer(SftpMessage message, Handles handles) throws IOException {
        if (message.type() == PacketType.INIT) {
            return version();
        }
        var id = message.number();
        try {
            var reply = answer(id, message, handles);
            if (!READING.contains(message.type())) {
                changed.run();
            }
            return reply;
        } catch (FileProblem problem) {
            return Reply.status(id, code(problem.kind()), problem.words());
        } catch (ApiException refused) {
            return Reply.status(id, PacketType.FAILURE, refused.text());
        }
    }

    private Reply answer(int id, SftpMessage message, Handles handles) throws IOException {
        return switch (message.type()) {
            case PacketType.OPEN,
                    PacketType.CLOSE,
                    PacketType.READ,
                    PacketType.WRITE,
                    PacketType.FSTAT,
                    PacketType.FSETSTAT ->
                    withFile(id, message, handles);
            case PacketType.OPENDIR, PacketType.READDIR -> withDirectory(id, message, handles);
            case PacketType.EXTENDED -> Extensions.answer(id, message, tree, handles);
            default -> withPath(id, message);
        };
    }

    private static int code(FileProblem.Kind kind) {
        return switch (kind) {
            case ABSENT -> PacketType.NO_SUCH_FILE;
            case DENIED -> PacketType.PERMISSION_DENIED;
            case PRESENT, IMPOSSIBLE -> PacketType.FAILURE;
        };
    }

    private static Reply version() throws IOException {
        var reply = new Reply(PacketType.VERSION).number(VERSION);
        for (var extension : EXTENSIONS) {
            reply.text(extension).text("1");
        }
        return reply;
    }

    private Reply withFile(int id, SftpMessage message, Handles handles) throws IOException {
        return switch (message.type()) {
            case PacketType.OPEN -> open(id, message, handles);
            case PacketType.CLOSE -> {
                handles.close(message.text());
                yield Reply.ok(id);
            }
            case PacketType.READ -> read(id, message, handles);
            case PacketType.WRITE -> write(id, message, handles);
            case PacketType.FSTAT -> attributes(id, handles.file(message.text()).entry());
            default -> {
                handles.file(message.text()).change(Attributes.read(message));
                yield Reply.ok(id);
            }
        };
    }

    private Reply open(int id, SftpMessage message, Handles handles) throws IOException {
        if (handles.isFull()) {
            return Reply.status(id, PacketType.FAILURE, "too many open files");
        }
        var path = message.text();
        var flags = message.number();
        var wanted = Attributes.read(message);
        var file = flags == READ_ONLY ? openToRead(path) : tree.open(path, opening(flags, wanted));
        return new Reply(PacketType.HANDLE).number(id).text(handles.add(file));
    }

    private OpenFile openToRead(String path) {
        return tree.entry(path, true).kind() == FileKind.DIRECTORY
                ? new OpenDirectory(tree, path)
                : tree.open(path, FileOpenMode.READ);
    }

    private static FileOpenMode opening(int flags, FileChange wanted) {
        return new FileOpenMode(
                (flags & READ_ONLY) != 0,
                (flags & 0x02) != 0,
                (flags & 0x08) != 0,
                (flags & 0x20) != 0,
                (flags & 0x10) != 0,
                (flags & 0x04) != 0,
                wanted.mode().orElse(FileOpenMode.USUAL));
    }

    private static Reply read(int id, SftpMessage message, Handles handles) throws IOException {
        var file = handles.file(message.text());
        var offset = message.longNumber();
        var length = Math.clamp(Integer.toUnsignedLong(message.number()), 0, LARGEST_READ);
        var buffer = ByteBuffer.allocate(length);
        try {
            if (file.content().read(buffer, offset) < 0) {
                return Reply.status(id, PacketType.EOF, "end of file");
            }
        } catch (IOException | RuntimeException e) {
            return failed(id, e);
        }
        return new Reply(PacketType.DATA).number(id).bytes(buffer.flip());
    }

    private static Reply write(int id, SftpMessage message, Handles handles) throws IOException {
        var content = handles.file(message.text()).content();
        var offset = message.longNumber();
        var bytes = message.bytes();
        try {
            while (bytes.hasRemaining()) {
                offset += content.write(bytes, offset);
            }
        } catch (IOException | RuntimeException e) {
            return failed(id, e);
        }
        return Reply.ok(id);
    }

    /// Returns the reply for an I/O error, such as a full disk or a file opened in another mode.
    private static Reply failed(int id, Exception problem) throws IOException {
        return Reply.status(id, PacketType.FAILURE, String.valueOf(problem.getMessage()));
    }

    private Reply withDirectory(int id, SftpMessage message, Handles handles) throws IOException {
        if (message.type() == PacketType.READDIR) {
            return names(id, handles.listing(message.text()));
        }
        if (handles.isFull()) {
            return Reply.status(id, PacketType.FAILURE, "too many open files");
        }
        var path = message.text();
        var listing = Handles.Listing.of(path, tree.names(path));
        if (!handles.hasRoomFor(listing)) {
            return Reply.status(id, PacketType.FAILURE, "too many names in open directories");
        }
        return new Reply(PacketType.HANDLE).number(id).text(handles.add(listing));
    }

    private Reply names(int id, Handles.Listing listing) throws IOException {
        if (!listing.names().hasNext()) {
            return Reply.status(id, PacketType.EOF, "end of directory");
        }
        var told = new ArrayDeque<Named>();
        while (listing.names().hasNext() && told.size() < NAMES) {
            var name = listing.names().next();
            try {
                told.add(new Named(name, tree.entry(listing.path() + "/" + name, false)));
            } catch (FileProblem gone) {
                // skip entries deleted since the directory was opened
            }
        }
        var reply = new Reply(PacketType.NAME).number(id).number(told.size());
        for (var named : told) {
            reply.text(named.name).text(Attributes.line(named.name, named.entry));
            Attributes.write(reply, named.entry);
        }
        return reply;
    }

    private record Named(String name, FileEntry entry) {}

    private Reply withPath(int id, SftpMessage message) throws IOException {
        var path = message.text();
        switch (message.type()) {
            case PacketType.STAT -> {
                return attributes(id, tree.entry(path, true));
            }
            case PacketType.LSTAT -> {
                return attributes(id, tree.entry(path, false));
            }
            case PacketType.READLINK -> {
                return name(id, tree.target(path));
            }
            case PacketType.REALPATH -> {
                return name(id, Paths.absolute(path));
            }
            case PacketType.SETSTAT -> tree.change(path, true, Attributes.read(message));
            case PacketType.REMOVE -> tree.removeFile(path);
            case PacketType.RMDIR -> tree.removeDirectory(path);
            case PacketType.MKDIR -> makeDirectory(path, Attributes.read(message).mode());
            case PacketType.RENAME -> tree.rename(path, message.text(), false);
            // Reads a SYMLINK request's target before its link path: SFTP implementations send them
            // in that order, contrary to the protocol draft.
            case PacketType.SYMLINK -> makeLink(path, message);
            default -> {
                return Reply.status(id, PacketType.UNSUPPORTED, "not supported");
            }
        }
        return Reply.ok(id);
    }

    private void makeDirectory(String path, OptionalInt mode) {
        tree.makeDirectory(path, mode.orElse(USUAL_DIRECTORY));
    }

    private void makeLink(String target, SftpMessage message) throws IOException {
        tree.makeLink(message.text(), target);
    }

    private static Reply attributes(int id, FileEntry entry) throws IOException {
        return Attributes.write(new Reply(PacketType.ATTRS).number(id), entry);
    }

    private static Reply name(int id, String name) throws IOException {
        return new Reply(PacketType.NAME).number(id).number(1).text(name).text(name).number(0);
    }

    /// Handles the OpenSSH protocol extensions.
    private static final class Extensions {
        static final String POSIX_RENAME = "posix-rename@openssh.com";
        static final String HARDLINK = "hardlink@openssh.com";
        static final String FSYNC = "fsync@openssh.com";

        private Extensions() {}

        static Reply answer(int id, SftpMessage message, FileTree tree, Handles handles)
                throws IOException {
            switch (message.text()) {
                case POSIX_RENAME -> tree.rename(message.text(), message.text(), true);
                case HARDLINK -> {
                    var existing = message.text();
                    tree.makeName(message.text(), existing);
                }
                case FSYNC -> handles.file(message.text()).content().force(true);
                default -> {
                    return Reply.status(id, PacketType.UNSUPPORTED, "not supported");
                }
            }
            return Reply.ok(id);
        }
    }

    /// Manipulates paths as strings, without accessing the file system.
    private static final class Paths {
        private Paths() {}

        /// Returns the normalized absolute path, without resolving symbolic links.
        static String absolute(String path) {
            var parts = new ArrayDeque<String>();
            for (var part : path.split("/", -1)) {
                switch (part) {
                    case "", "." -> {}
                    case ".." -> parts.pollLast();
                    default -> parts.add(part);
                }
            }
            return "/" + String.join("/", parts);
        }
    }
}
