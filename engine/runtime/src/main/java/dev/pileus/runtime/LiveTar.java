package dev.pileus.runtime;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Runs GNU tar on a tree that may change meanwhile. An entry that vanishes or changes its type is
/// left out. A file that shrinks fails the run, since tar fills it up with zeros.
public final class LiveTar {

    /// The highest exit code of tar, which it also gives to an entry that has changed its type.
    private static final int FAILED = 2;

    private static final List<String> TAR =
            List.of(
                    "tar",
                    "--create",
                    "--warning=none",
                    "--warning=file-changed",
                    "--warning=file-removed",
                    "--warning=file-shrank");

    private static final Pattern CHANGE =
            Pattern.compile(
                    "tar: (.*: (file changed as we read it|File removed before we read it)"
                            + "|\\./.*: Cannot (open|readlink|savedir|stat): (No such file or directory|Not a directory|Too many levels of symbolic links|No such device or address)"
                            + "|\\./.*: Cannot readlink: Invalid argument"
                            + "|.*: Warning: Cannot \\w+: [\\w ]+"
                            + "|Exiting with failure status due to previous errors)",
                    Pattern.DOTALL);

    private LiveTar() {}

    /// Starts creating an archive.
    ///
    /// @param arguments must name the entries as `.` or `./PATH`
    public static HostPipe start(List<String> arguments) {
        return HostPipe.from(
                Stream.concat(TAR.stream(), arguments.stream()).toList(), LiveTar::isHarmless);
    }

    /// Waits for tar, and throws 500 with its message unless the archive is usable.
    public static void requireSuccess(HostPipe tar) {
        tar.requireSuccess(500, FAILED);
    }

    static boolean isHarmless(String message) {
        return CHANGE.matcher(message).matches();
    }
}
