package dev.pileus.tooling;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pileus.api.Json;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.PemCertificates;
import dev.pileus.trust.ServerCertificates;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// Replaces the values in a sandbox's answers that differ between runs or computers: times,
/// fingerprints, hardware, load and disk usage.
final class FixedAnswers {
    /// The timestamp that replaces those in the server's answers. The console's clock during the
    /// screenshot tour is two weeks later.
    static final Instant TIME = Instant.parse("2026-11-02T09:30:00Z");

    /// Matches JSON timestamps, except those in the years 1 and 1970, which mean "never".
    private static final Pattern TIMESTAMP = Pattern.compile("\"2\\d{3}-\\d\\d-\\d\\dT[^\"]+\"");

    private static final long GIB = 1L << 30;
    private static final Map<String, Long> DISK = Map.of("used", 62 * GIB, "total", 400 * GIB);
    private static final Map<String, Object> POOL = Map.of("space", DISK, "inodes", Map.of());
    private static final Map<String, Object> HARDWARE =
            Map.of(
                    "cpu",
                    Map.of("architecture", "x86_64", "total", 8),
                    "memory",
                    Map.of("used", 12 * GIB, "total", 32 * GIB),
                    "network",
                    Map.of("cards", List.of(Map.of("ports", List.of(Map.of("id", "eth1"))))));
    private static final Map<String, Object> SYSTEM =
            Map.of("uptime", 1_100_000, "load_averages", List.of(2.0, 1.8, 1.7));

    /// Maps real image fingerprints, which depend on the host's busybox, to fixed ones.
    private final Map<String, String> fingerprints = new LinkedHashMap<>();

    FixedAnswers(List<String> imageFingerprints) {
        for (var real : imageFingerprints) {
            fingerprints.put(real, identity("image-" + fingerprints.size()).fingerprint().hex());
        }
    }

    /// Returns the same key and certificate for the same name. The key is no secret.
    static ClientIdentity identity(String name) {
        try {
            var random = SecureRandom.getInstance("SHA1PRNG");
            random.setSeed(name.getBytes(UTF_8)); // before the first use, it is the only seed
            return new ServerCertificates(InstantSource.fixed(TIME), random)
                    .create(List.of(name), Set.of("127.0.0.1"));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("This Java runtime has no repeatable SecureRandom", e);
        }
    }

    /// Returns the path and query to send to the server, with the real image fingerprints restored.
    /// Event subscriptions are limited to an idle project, since the number and order of events
    /// depend on timing.
    String realTarget(String target) {
        var real =
                target.startsWith("/1.0/events")
                        ? "/1.0/events?type=lifecycle&project=shop"
                        : target;
        for (var image : fingerprints.entrySet()) {
            real = real.replace(image.getValue(), image.getKey());
        }
        return real;
    }

    /// Returns the server's JSON answer with the values that vary between runs replaced by fixed
    /// ones.
    String rewrite(String target, String json) {
        var text = TIMESTAMP.matcher(json).replaceAll("\"" + TIME + "\"");
        for (var image : fingerprints.entrySet()) {
            text = text.replace(image.getKey(), image.getValue());
        }
        var answer = Json.mapper().readTree(text);
        if (answer instanceof ObjectNode envelope
                && answer.path("type").asString().equals("sync")) {
            envelope.set("metadata", fixed(target.split("\\?", 2)[0], answer.path("metadata")));
        }
        return answer.toString();
    }

    private static JsonNode fixed(String path, JsonNode metadata) {
        if (path.matches("/1.0/storage-pools/[^/]+/resources")) {
            return tree(POOL);
        } else if (path.matches("/1.0/cluster/members/[^/]+/state")) {
            metadata.asObject().set("sysinfo", tree(SYSTEM));
            metadata.path("storage_pools")
                    .forEach(pool -> pool.asObject().setAll(tree(POOL).asObject()));
        } else if (path.startsWith("/1.0/images")) {
            metadata.findParents("size").forEach(image -> image.asObject().put("size", 2_000_000));
        } else if (path.startsWith("/1.0/instances")) {
            metadata.findParents("pid").forEach(state -> fixUsage(state.asObject()));
        }
        return switch (path) {
            case "/1.0/resources" -> tree(HARDWARE);
            case "/1.0/operations" -> tree(Map.of());
            case "/1.0/warnings" -> tree(List.of());
            case "/1.0/certificates" -> fixedCertificates(metadata);
            default -> metadata;
        };
    }

    private static void fixUsage(ObjectNode state) {
        state.set("memory", tree(Map.of("usage", 48L << 20)));
        state.set("cpu", tree(Map.of("usage", 3_000_000_000L)));
        state.set("disk", tree(Map.of()));
    }

    /// Replaces the trust store's certificates with fixed ones and sorts them by name, since
    /// servers order them by fingerprint, which varies between runs.
    private static JsonNode fixedCertificates(JsonNode certificates) {
        for (var certificate : certificates) {
            var identity = identity(certificate.path("name").asString());
            certificate
                    .asObject()
                    .put("certificate", PemCertificates.text(identity.chain()))
                    .put("fingerprint", identity.fingerprint().hex());
        }
        return tree(
                certificates
                        .valueStream()
                        .sorted(Comparator.comparing(one -> one.path("name").asString()))
                        .toList());
    }

    private static JsonNode tree(Object value) {
        return Json.mapper().valueToTree(value);
    }
}
