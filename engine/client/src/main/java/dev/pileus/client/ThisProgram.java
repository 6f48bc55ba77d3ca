package dev.pileus.client;

import dev.pileus.base.PackagedText;

/// The version of this build and the command that users type, for all three programs.
public final class ThisProgram {
    /// The release and the build, such as `0.5.0+1a2b3c4d`. `./pileus` derives the build from the
    /// commit and the sources; Maven alone uses the time.
    public static final String VERSION = readVersion();

    /// The engine's command as it was started, for usage texts and hints: `pileus-engine` or
    /// `pileus engine`.
    public static final String ENGINE_COMMAND =
            System.getProperty("pileus.engine.command", "pileus engine");

    private ThisProgram() {}

    private static String readVersion() {
        var text = PackagedText.read(ThisProgram.class, "version.txt").strip();
        // Falls back to an unknown version, since an IDE may copy `version.txt` without
        // substituting its placeholder.
        return text.contains("${") ? "0.0.0+unknown" : text;
    }
}
