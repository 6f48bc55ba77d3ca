package dev.pileus.model.archives;

import com.github.luben.zstd.util.Native;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.text.Phrase;

/// The native code of zstd, which is unpacked into the temporary folder at its first use.
public final class ZstdLibrary {
    private ZstdLibrary() {}

    /// Loads the library once.
    ///
    /// @throws FailedException if the folder is full, or mounted with `noexec`
    public static void load() {
        try {
            Native.load();
        } catch (LinkageError unloadable) {
            var folder = System.getProperty("ZstdTempFolder", System.getProperty("java.io.tmpdir"));
            throw new FailedException(Phrase.of("exports.zstd.library", folder));
        }
    }
}
