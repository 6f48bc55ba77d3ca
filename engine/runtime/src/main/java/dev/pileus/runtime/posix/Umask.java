package dev.pileus.runtime.posix;

import dev.pileus.runtime.HostFiles;
import java.io.IOException;

/// Sets the umask of this process, which the programs that it starts inherit.
public final class Umask {
    private static final int USUAL = 022;

    private Umask() {}

    /// Sets the umask to `022`. With `077`, users of containers could not reach their files; with
    /// `000`, users of the host could change those of the daemon.
    public static void setUsual() throws IOException {
        // Calls `umask` only if the current umask is not already `022`, since the first call into
        // the C library takes some 200 ms.
        for (var line : HostFiles.ofThisHost().lines("proc/self/status")) {
            if (line.startsWith("Umask:")
                    && Integer.parseInt(line.substring(6).strip(), 8) != USUAL) {
                Libc.UMASK.call(USUAL);
            }
        }
    }
}
