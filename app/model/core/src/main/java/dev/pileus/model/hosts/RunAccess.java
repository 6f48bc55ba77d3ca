package dev.pileus.model.hosts;

import dev.pileus.api.Json;
import dev.pileus.base.LimitedInput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;

/// The host access in the file of a cluster's last rolling maintenance. It stands in for
/// [HostSettings] until those are saved.
public record RunAccess(HostAccess access, String stateDirectory) {

    /// The folder of the runs, in the console's configuration directory.
    public static final String FOLDER = "rolling";

    private static final int MAX_VERSION = 2;

    /// Reads a run's file, and never changes it; empty if it is missing, damaged or newer.
    public static Optional<RunAccess> read(Path file) {
        try {
            var document = Json.mapper().readTree(LimitedInput.document(file));
            int version = document.path("version").asInt(0);
            var access = document.at("/run/request/access");
            var directory = document.at("/run/request/commands/stateDirectory");
            if (version < 1
                    || version > MAX_VERSION
                    || !access.isObject()
                    || !directory.isString()) {
                return Optional.empty();
            }
            var reader =
                    Json.mapper()
                            .readerFor(HostAccess.class)
                            .with(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
                            .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);
            return Optional.of(new RunAccess(reader.readValue(access), directory.asString()));
        } catch (IOException | JacksonException unusable) {
            return Optional.empty();
        }
    }
}
