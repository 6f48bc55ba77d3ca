package dev.pileus.runtime.storage.dir;

import dev.pileus.domain.storage.VolumeName;
import dev.pileus.runtime.LinuxOnly;
import java.io.InputStream;
import java.nio.file.Path;

/// Keeps a `dir` pool empty on Windows and macOS, which lack the tools that copy and delete
/// volumes.
final class NoVolumes extends DirVolumes {
    NoVolumes(Path pool) {
        super(pool);
    }

    @Override
    public Path path(VolumeName volume) {
        throw LinuxOnly.refusal("Storing a volume");
    }

    @Override
    public void receive(VolumeName volume, String snapshot, InputStream stream) {
        throw LinuxOnly.refusal("Storing a volume");
    }

    @Override
    public boolean exists(VolumeName volume) {
        return false;
    }

    @Override
    public void delete(VolumeName volume) {
        // Succeeds, so that a refused creation can remove its record.
    }
}
