package dev.pileus.base;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/// Turns a name from a server into the name of a local file. A result is always one path element,
/// and never `.`, `..`, a drive, a device or an NTFS stream. [LocalFolder] also resolves
/// collisions.
public final class FileNames {
    /// The longest name in bytes of UTF-8. NTFS and APFS count characters, and so allow more.
    private static final int LONGEST = 255;

    private static final Pattern REFUSED_BY_POSIX = Pattern.compile("[/\\x00\\p{Cs}]");

    /// Includes a final dot or space, which Windows drops silently.
    private static final Pattern REFUSED_BY_WINDOWS =
            Pattern.compile("[/\\\\:*?\"<>|\\x00-\\x1f\\p{Cs}]|[. ]\\z");

    private static final Pattern DEVICE =
            Pattern.compile(
                    "(?is)(con|prn|aux|nul|conin\\$|conout\\$|(com|lpt)[0-9¹²³]) *(\\..*)?");

    private static final Pattern EXTENSION = Pattern.compile("(?<=.)(\\.tar)?\\.\\w{1,10}\\z");

    private FileNames() {}

    /// Returns whether a text can name an entry of a directory on a server.
    public static boolean isEntry(String name) {
        return !name.matches("\\.{0,2}") && !REFUSED_BY_POSIX.matcher(name).find();
    }

    /// Returns a name that Linux, macOS and Windows all accept.
    public static String portable(String name) {
        var plain = REFUSED_BY_WINDOWS.matcher(posix(name)).replaceAll("_");
        return DEVICE.matcher(plain).matches() ? fit("_" + plain, "") : plain;
    }

    /// Returns the name itself if the folder's platform accepts it, or else a similar one.
    public static String legal(Path folder, String name) {
        var system = folder.getFileSystem();
        var legal = system.getSeparator().equals("/") ? posix(name) : portable(name);
        try {
            var _ = system.getPath(legal);
            return legal;
        } catch (InvalidPathException unmappable) {
            // The JVM encodes names by the locale, which under cron is ASCII.
            return legal.replaceAll("\\P{ASCII}", "_");
        }
    }

    /// Returns the folder's entry of exactly this name; empty if there cannot be one.
    public static Optional<Path> child(Path folder, String name) {
        return Optional.of(legal(folder, name)).filter(name::equals).map(folder::resolve);
    }

    /// Inserts a mark before the extension, and shortens the rest if the name gets too long.
    static String fit(String name, String mark) {
        var extension = EXTENSION.matcher(name);
        int end = extension.find() ? extension.start() : name.length();
        var tail = mark + name.substring(end);
        var stem = CharBuffer.wrap(name, 0, end);
        if ((name + mark).getBytes(StandardCharsets.UTF_8).length <= LONGEST) {
            return stem + tail;
        }
        var room = ByteBuffer.allocate(LONGEST - tail.length() - 1);
        StandardCharsets.UTF_8.newEncoder().encode(stem, room, true);
        return name.substring(0, stem.position()) + "~" + tail;
    }

    private static String posix(String name) {
        var plain = REFUSED_BY_POSIX.matcher(name).replaceAll("_");
        return isEntry(plain) ? fit(plain, "") : "_";
    }
}
