package dev.pileus.client.sftp;

import java.time.Instant;

/// The attributes of a file as SFTP reports them; 0 for those that the server leaves out.
///
/// @param mode with the type bits
public record FileAttributes(long size, long uid, long gid, int mode, Instant modified) {
    public static final int FILE = 0100000;
    public static final int FOLDER = 0040000;
    public static final int LINK = 0120000;
    public static final int SETUID_SETGID = 06000;

    /// Returns the type bits, such as [#FILE].
    public int type() {
        return mode & 0170000;
    }

    public int permissions() {
        return mode & 07777;
    }

    public FileAttributes withPermissions(int permissions) {
        return new FileAttributes(size, uid, gid, type() | permissions, modified);
    }
}
