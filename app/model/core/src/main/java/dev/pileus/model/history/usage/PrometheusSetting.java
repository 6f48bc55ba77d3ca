package dev.pileus.model.history.usage;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.ClusterRegistry;
import dev.pileus.model.files.JsonFile;
import dev.pileus.model.files.JsonFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import okhttp3.HttpUrl;
import tools.jackson.databind.JsonNode;

/// The Prometheus that scrapes a cluster, and the name of its job.
public record PrometheusSetting(String address, String job) {
    private static final int VERSION = 1;
    private static final JsonFormat<PrometheusSetting> FORMAT =
            JsonFormat.versioned(VERSION, PrometheusSetting::of, PrometheusSetting::text);

    /// Returns whether a text is an HTTP or HTTPS address without a login or a query, either of
    /// which may hold a secret.
    public static boolean isAddress(String text) {
        var url = HttpUrl.parse(text);
        return url != null && text.chars().noneMatch(one -> "@?#".indexOf(one) >= 0);
    }

    /// Returns the file with a cluster's setting. It is named as the cluster's history is, and so
    /// outlasts a change of addresses or of the certificate. Blocks.
    public static Path file(Path configuration, ClusterImage image) {
        var cluster = new ClusterRegistry(configuration).read().of(image);
        return configuration.resolve("prometheus", cluster.history() + ".json");
    }

    /// Reads a setting; empty if there is none.
    ///
    /// @throws IOException if the file is damaged or of another version
    public static Optional<PrometheusSetting> read(Path file) throws IOException {
        return new JsonFile<>(file, FORMAT).read();
    }

    public void write(Path file) throws IOException {
        new JsonFile<>(file, FORMAT).write(this);
    }

    private static PrometheusSetting of(JsonNode saved) {
        var address = saved.path("address").asString("");
        var job = saved.path("job").asString("");
        JsonFormat.requireIntact(isAddress(address) && !job.isEmpty());
        return new PrometheusSetting(address, job);
    }

    private String text() {
        return JsonFormat.compact(Map.of("version", VERSION, "address", address, "job", job));
    }
}
