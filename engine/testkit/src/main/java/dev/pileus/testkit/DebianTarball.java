package dev.pileus.testkit;

import java.nio.file.Path;

/// Locates the image of Debian 12 for code that runs without JUnit, such as the benchmarks.
public final class DebianTarball {
    /// The unified tarball that `.ci/install-debian-image` builds.
    public static final Path PATH = Path.of("/opt/pileus-images/debian-12.tar");

    private DebianTarball() {}
}
