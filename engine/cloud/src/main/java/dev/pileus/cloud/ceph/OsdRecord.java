package dev.pileus.cloud.ceph;

import dev.pileus.api.Json;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.Notice;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import tools.jackson.core.JacksonException;

/// The local record of an OSD that Pileus creates on this computer. It is saved before the OSD is
/// registered with Ceph, so that a repeated call finds the same OSD ID through the UUID.
///
/// @param version of the file's format
/// @param source the disk's path when it was added, or the name of a loop file
/// @param formatted whether the OSD is complete; it is never formatted again
record OsdRecord(int version, String uuid, String source, boolean formatted) {
    private static final int VERSION = 1;
    private static final String SUFFIX = ".json";

    static OsdRecord begin(UUID uuid, String source) {
        return new OsdRecord(VERSION, uuid.toString(), source, false);
    }

    static List<OsdRecord> readAll(CephFiles files) {
        return CephFiles.list(directory(files)).stream()
                .filter(name -> name.endsWith(SUFFIX))
                .map(name -> read(directory(files).resolve(name)))
                .toList();
    }

    static void deleteAll(CephFiles files) {
        CephFiles.delete(directory(files));
    }

    OsdRecord asFormatted() {
        return new OsdRecord(version, uuid, source, true);
    }

    void save(CephFiles files) {
        CephFiles.write(
                directory(files).resolve(uuid + SUFFIX),
                Json.mapper().writeValueAsString(this),
                CephFiles.SECRET);
    }

    private static OsdRecord read(Path file) {
        var unreadable = Notice.error("ceph.record.unreadable", file.toString());
        try {
            var json = Json.mapper().readTree(CephFiles.read(file).orElse(""));
            if (json.required("version").asInt() != VERSION) {
                throw new CloudException(unreadable);
            }
            return new OsdRecord(
                    VERSION,
                    json.required("uuid").asString(),
                    json.required("source").asString(),
                    json.required("formatted").asBoolean());
        } catch (JacksonException | IllegalArgumentException e) {
            throw new CloudException(unreadable, e);
        }
    }

    private static Path directory(CephFiles files) {
        return files.state().resolve("osds");
    }
}
