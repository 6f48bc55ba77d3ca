package dev.pileus.testkit;

import java.nio.file.Path;
import java.util.Optional;

/// Locates `lxd` and `lxc`: in the folder that the environment variable `PILEUS_LXD` names, else
/// those of the distribution.
///
/// @param folder the value of the variable
record LxdPrograms(Optional<Path> folder) {
    static final String VARIABLE = "PILEUS_LXD";

    static final LxdPrograms CHOSEN =
            new LxdPrograms(
                    Optional.ofNullable(System.getenv(VARIABLE))
                            .filter(value -> !value.isBlank())
                            .map(Path::of));

    /// Returns the name or path by which a program is found. With a folder, the distribution's
    /// program is never used instead, since the run would then pass for another version.
    String program(String name) {
        return folder.map(chosen -> chosen.toAbsolutePath().resolve(name).toString()).orElse(name);
    }

    /// Says how to get the programs.
    String advice() {
        return folder.isPresent()
                ? "Set %s to the absolute path of a folder with lxd and lxc, or unset it"
                        .formatted(VARIABLE)
                : "Install as root: apt-get install lxd lxd-client";
    }

    /// Says which LXD the tests use.
    String describe() {
        return folder.map(chosen -> "LXD from %s=%s".formatted(VARIABLE, chosen))
                .orElse("%s is not set: the distribution's LXD, not 5.21 or 6".formatted(VARIABLE));
    }
}
