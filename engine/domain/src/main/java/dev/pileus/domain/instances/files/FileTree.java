package dev.pileus.domain.instances.files;

import java.nio.channels.FileChannel;
import java.util.List;

/// Accesses the files of one instance. Absolute and relative paths both start at the instance's `/`
/// and never leave the instance, even through symbolic links. UIDs and GIDs are those seen inside
/// the instance. Failures are thrown as [FileProblem]. Not thread-safe.
public interface FileTree extends AutoCloseable {
    /// Returns a file's attributes.
    ///
    /// @param follow whether to follow a final symbolic link
    FileEntry entry(String path, boolean follow);

    /// Returns the sorted names in a directory.
    List<String> names(String path);

    /// Returns the target of a symbolic link.
    String target(String path);

    /// Opens a regular file, following a final symbolic link. Rejects other file types.
    OpenFile open(String path, FileOpenMode opening);

    /// Makes a directory, owned by root.
    void makeDirectory(String path, int mode);

    /// Makes a symbolic link, owned by root.
    void makeLink(String path, String target);

    /// Creates a hard link to an existing file.
    void makeName(String path, String existing);

    /// Removes a file of any type except a directory.
    void removeFile(String path);

    /// Removes an empty directory.
    void removeDirectory(String path);

    /// Renames a file or directory.
    ///
    /// @param replace whether an existing target may be overwritten
    void rename(String from, String to, boolean replace);

    /// Changes a file's attributes.
    ///
    /// @param follow whether to follow a final symbolic link
    void change(String path, boolean follow, FileChange change);

    @Override
    void close();

    /// An open regular file. Its methods keep referring to this file even if it is renamed or
    /// replaced.
    interface OpenFile extends AutoCloseable {
        FileChannel content();

        FileEntry entry();

        void change(FileChange change);

        /// Transfers ownership of the channel to the caller, which must close it.
        FileChannel release();

        @Override
        void close();
    }

    /// How a file is opened.
    ///
    /// @param make whether to create a missing file
    /// @param makeOnly whether to fail if the file exists
    /// @param empty whether to truncate the file
    /// @param append whether all writes go to the end
    /// @param mode the permissions of a newly created file
    record FileOpenMode(
            boolean read,
            boolean write,
            boolean make,
            boolean makeOnly,
            boolean empty,
            boolean append,
            int mode) {
        /// The default permissions of a new file.
        public static final int USUAL = 0644;

        public static final FileOpenMode READ =
                new FileOpenMode(true, false, false, false, false, false, USUAL);

        /// Opens a file for writing, truncating it or creating it if it is missing.
        public static final FileOpenMode OVERWRITE =
                new FileOpenMode(false, true, true, false, true, false, USUAL);

        /// Appends to an existing file.
        public static final FileOpenMode APPEND =
                new FileOpenMode(false, true, false, false, false, true, USUAL);
    }
}
