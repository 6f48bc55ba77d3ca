package dev.pileus.runtime.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/// Changes and describes trees with the host's own tools, which share no code with the transfer.
final class Trees {
    private Trees() {}

    /// Runs a script in a directory and returns its output.
    static String sh(Path folder, String script) throws IOException, InterruptedException {
        var process =
                new ProcessBuilder("sh", "-ec", script)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .start();
        var output =
                new String(process.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    /// Lists every entry with its metadata and content, and the names that share a file.
    static String census(Path folder) throws IOException, InterruptedException {
        return sh(
                folder,
                """
                export LC_ALL=C
                find . -printf '%P %y %m %U:%G %l %T@\\n' | sort
                find . -type f -exec cksum {} + | sort
                find . ! -type d -links +1 -printf '%i %P\\n' | sort -k2 |
                    awk '{ if (!($1 in first)) first[$1] = $2; else print $2 " = " first[$1] }'
                find . -print0 | sort -z | xargs -0 getfattr --no-dereference --dump --match=-\
                """);
    }
}
