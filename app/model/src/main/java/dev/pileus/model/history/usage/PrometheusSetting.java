package dev.pileus.model.history.usage;

import dev.pileus.api.Json;
import dev.pileus.base.DurableFiles;
import dev.pileus.base.LimitedInput;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.history.HistoryFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import okhttp3.HttpUrl;
import tools.jackson.core.JacksonException;

/// The Prometheus that scrapes a cluster, and the name of its job.
public record PrometheusSetting(String address, String job) {
    private static final int VERSION = 1;

    /// Returns whether a text is an HTTP or HTTPS address without a login or a query, either of
    /// which may hold a secret.
    public static boolean isAddress(String text) {
        var url = HttpUrl.parse(text);
        return url != null && text.chars().noneMatch(one -> "@?#".indexOf(one) >= 0);
    }

    /// Returns the file with a cluster's setting. It is named as the cluster's history is, and so
    /// outlasts a change of addresses or of the certificate. Blocks.
    public static Path file(Path configuration, ClusterImage image) {
        var history =
                String.valueOf(new HistoryFolder(configuration).of(image).path().getFileName());
        return configuration.resolve("prometheus").resolve(history.replace(".db", ".json"));
    }

    /// Reads a setting; empty if there is none.
    ///
    /// @throws IOException if the file is damaged or of another version
    public static Optional<PrometheusSetting> read(Path file) throws IOException {
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        try {
            var saved = Json.mapper().readTree(LimitedInput.smallText(file));
            var address = saved.path("address").asString("");
            var job = saved.path("job").asString("");
            if (saved.path("version").asInt(0) == VERSION && isAddress(address) && !job.isEmpty()) {
                return Optional.of(new PrometheusSetting(address, job));
            }
        } catch (JacksonException damaged) {
            throw new IOException(file.toString(), damaged);
        }
        throw new IOException(file.toString());
    }

    public void write(Path file) throws IOException {
        var saved = Map.of("version", VERSION, "address", address, "job", job);
        DurableFiles.writePrivate(file, Json.mapper().writeValueAsString(saved));
    }
}
