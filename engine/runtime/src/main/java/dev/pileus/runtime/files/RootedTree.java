package dev.pileus.runtime.files;

import dev.pileus.domain.instances.files.FileChange;
import dev.pileus.domain.instances.files.FileEntry;
import dev.pileus.domain.instances.files.FileProblem;
import dev.pileus.domain.instances.files.FileProblem.Kind;
import dev.pileus.domain.instances.files.FileTree;
import dev.pileus.domain.instances.files.FileTree.FileOpenMode;
import dev.pileus.domain.instances.files.FileTree.OpenFile;
import dev.pileus.runtime.posix.ErrnoException;
import dev.pileus.runtime.posix.RootDirectory;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/// A file tree confined to a host directory or to the root directory of a process.
final class RootedTree implements FileTree {
    /// Initial mode of new files and directories, until the requested mode is set.
    private static final int PRIVATE = 0700;

    private final RootDirectory root;
    private final FileOwners owners;
    private final GuestCalls calls;
    private final GuestCalls.Handle handle;

    RootedTree(RootDirectory root, FileOwners owners, GuestCalls calls) {
        this.root = root;
        this.owners = owners;
        this.calls = calls;
        this.handle = calls.handle(root);
    }

    private <T> T translatingErrors(FileErrors.Work<T> work) {
        return handle.run(work);
    }

    private Inode find(String path, boolean follow) throws IOException {
        return new Inode(root.find(path, follow), owners);
    }

    @Override
    public FileEntry entry(String path, boolean follow) {
        return translatingErrors(() -> {
            try (var inode = find(path, follow)) {
                return inode.entry();
            }
        });
    }

    @Override
    public List<String> names(String path) {
        return translatingErrors(() -> {
            try (var inode = find(path, true)) {
                owners.require(inode.found(), Inode.READ);
                return RootDirectory.names(inode.found()).stream().sorted().toList();
            }
        });
    }

    @Override
    public String target(String path) {
        return translatingErrors(() -> {
            try (var inode = find(path, false)) {
                return RootDirectory.target(inode.found());
            }
        });
    }

    @Override
    public OpenFile open(String path, FileOpenMode opening) {
        return translatingErrors(() -> {
            var made = opening.make() && (opening.makeOnly() || isAbsent(path));
            if (made) {
                make(path, opening.mode());
            }
            var inode = find(path, true);
            try {
                var content = new GuestChannel(inode.open(options(opening)), calls);
                return new Opened(inode, content);
            } catch (IOException | RuntimeException e) {
                inode.close();
                throw e;
            }
        });
    }

    private boolean isAbsent(String path) throws IOException {
        try {
            find(path, true).close();
            return false;
        } catch (ErrnoException e) {
            if (e.errno() == ErrnoException.ENOENT) {
                return true;
            }
            throw e;
        }
    }

    private void make(String path, int mode) throws IOException {
        try (var inode =
                new Inode(owners.root().make(() -> root.makeFile(path, PRIVATE)), owners)) {
            inode.change(permissions(mode));
        }
    }

    private static StandardOpenOption[] options(FileOpenMode opening) {
        var options = new ArrayList<StandardOpenOption>();
        if (opening.read() && !opening.append()) {
            options.add(StandardOpenOption.READ);
        }
        if (opening.append()) {
            options.add(StandardOpenOption.APPEND);
        } else if (opening.write()) {
            options.add(StandardOpenOption.WRITE);
        }
        if (opening.empty() && opening.write() && !opening.append()) {
            options.add(StandardOpenOption.TRUNCATE_EXISTING);
        }
        return options.toArray(StandardOpenOption[]::new);
    }

    @Override
    public void makeDirectory(String path, int mode) {
        translatingErrors(() ->
                owners.root()
                        .make(() -> {
                            root.makeDirectory(path, PRIVATE);
                            return path;
                        }));
        change(path, false, permissions(mode));
    }

    @Override
    public void makeLink(String path, String target) {
        translatingErrors(() ->
                owners.root()
                        .make(() -> {
                            root.makeLink(path, target);
                            return path;
                        }));
    }

    @Override
    public void makeName(String path, String existing) {
        translatingErrors(() -> {
            root.makeName(path, existing);
            return path;
        });
    }

    @Override
    public void removeFile(String path) {
        translatingErrors(() -> {
            root.removeFile(path);
            return path;
        });
    }

    @Override
    public void removeDirectory(String path) {
        translatingErrors(() -> {
            root.removeDirectory(path);
            return path;
        });
    }

    @Override
    public void rename(String from, String to, boolean replace) {
        translatingErrors(() -> {
            root.rename(from, to, replace);
            return to;
        });
    }

    @Override
    public void change(String path, boolean follow, FileChange change) {
        translatingErrors(() -> {
            try (var inode = find(path, follow)) {
                inode.change(change);
                return path;
            }
        });
    }

    private static FileChange permissions(int mode) {
        return new FileChange(
                OptionalLong.empty(),
                OptionalLong.empty(),
                OptionalLong.empty(),
                OptionalInt.of(mode),
                Optional.empty());
    }

    @Override
    public void close() {
        handle.close();
    }

    private final class Opened implements OpenFile {
        private final Inode inode;
        private final GuestCalls.Handle handle;
        private final FileChannel content;
        private boolean released;

        Opened(Inode inode, FileChannel content) {
            this.inode = inode;
            this.handle = calls.handle(inode);
            this.content = content;
        }

        @Override
        public FileChannel content() {
            return content;
        }

        @Override
        public FileChannel release() {
            released = true;
            return content;
        }

        @Override
        public FileEntry entry() {
            return handle.run(inode::entry);
        }

        @Override
        public void change(FileChange change) {
            handle.run(() -> {
                inode.change(change);
                return change;
            });
        }

        @Override
        public void close() {
            handle.close();
            if (!released) {
                calls.release(content);
            }
        }
    }

    /// Translates I/O errors into the file problems that are reported to clients.
    static final class FileErrors {
        private FileErrors() {}

        /// A file operation.
        @FunctionalInterface
        interface Work<T> {
            T run() throws IOException;
        }

        static <T> T translatingErrors(Work<T> work) {
            try {
                return work.run();
            } catch (ErrnoException e) {
                throw new FileProblem(kind(e.errno()), e.words());
            } catch (IOException e) {
                throw new FileProblem(Kind.IMPOSSIBLE, String.valueOf(e.getMessage()));
            }
        }

        private static Kind kind(int errno) {
            return switch (errno) {
                case ErrnoException.ENOENT, ErrnoException.ENOTDIR -> Kind.ABSENT;
                case ErrnoException.EEXIST, ErrnoException.ENOTEMPTY -> Kind.PRESENT;
                case ErrnoException.EACCES, ErrnoException.EPERM, ErrnoException.EROFS ->
                        Kind.DENIED;
                default -> Kind.IMPOSSIBLE;
            };
        }
    }
}
