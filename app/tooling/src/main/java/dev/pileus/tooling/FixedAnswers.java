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
import java.util.Collections;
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

    /// The state directory of an installed engine, which is shown in place of the sandbox's.
    static final String STATE = "/var/lib/pileus/engine";

    private static final long GIB = 1L << 30;
    private static final Map<String, Long> DISK = Map.of("used", 62 * GIB, "total", 400 * GIB);
    private static final Map<String, Object> POOL = Map.of("space", DISK, "inodes", Map.of());

    /// The kinds of the sandbox's instances, and the GiB of memory that each is shown to use.
    private static final List<String> KINDS = List.of("web", "db", "cache", "queue", "build");

    private static final List<Integer> KIND_GIB = List.of(2, 8, 3, 1, 6);

    private static final Pattern MEMORY_GAUGE =
            Pattern.compile("(?m)^(\\w+_memory_(\\w+)_bytes\\{.*name=\"([^\"]*)\".*}) .*");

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
        text = text.replaceAll("/tmp/pileus-tour/m\\d", STATE);
        for (var image : fingerprints.entrySet()) {
            text = text.replace(image.getKey(), image.getValue());
        }
        var answer = Json.mapper().readTree(text);
        if (answer instanceof ObjectNode envelope
                && answer.path("type").asString().equals("sync")) {
            envelope.set("metadata", fixed(target, answer.path("metadata")));
        }
        return answer.toString();
    }

    /// Returns the metrics with the same memory for each instance as its fixed state has.
    static String metrics(String text) {
        return MEMORY_GAUGE
                .matcher(text)
                .replaceAll(line ->
                        line.group(2).equals("MemTotal")
                                ? "$1 " + KIND_GIB.get(kind(line.group(3))) * GIB
                                : "$1 0");
    }

    private static int kind(String instance) {
        return Math.max(0, KINDS.indexOf(instance.split("-", 2)[0]));
    }

    private static JsonNode fixed(String target, JsonNode metadata) {
        var path = target.split("\\?", 2)[0];
        if (path.matches("/1.0/storage-pools/[^/]+/resources")) {
            return tree(POOL);
        } else if (path.matches("/1.0/cluster/members/[^/]+/state")) {
            var loads = Collections.nCopies(3, usedGib(target) / 5.0);
            metadata.asObject()
                    .set("sysinfo", tree(Map.of("uptime", 1_100_000, "load_averages", loads)));
            metadata.path("storage_pools")
                    .forEach(pool -> pool.asObject().setAll(tree(POOL).asObject()));
        } else if (path.startsWith("/1.0/images")) {
            metadata.findParents("size").forEach(image -> image.asObject().put("size", 2_000_000));
        } else if (path.matches("/1.0/instances/[^/]+/state")) {
            fixState(metadata, path.split("/", -1)[3]);
        } else if (path.startsWith("/1.0/instances")) {
            metadata.findParents("expanded_config")
                    .forEach(one -> fixState(one.path("state"), one.path("name").asString()));
        }
        return switch (path) {
            case "/1.0/resources" -> hardware(usedGib(target));
            case "/1.0/operations" -> tree(Map.of());
            case "/1.0/warnings" -> tree(List.of());
            case "/1.0/certificates" -> fixedCertificates(metadata);
            default -> metadata;
        };
    }

    /// Returns the memory in use on the member that a request names: its instances' and 1 GiB.
    private static int usedGib(String target) {
        return target.contains("m3") ? 7 : 18;
    }

    private static JsonNode hardware(int usedGib) {
        return tree(
                Map.of(
                        "cpu",
                        Map.of("architecture", "x86_64", "total", 8),
                        "memory",
                        Map.of("used", usedGib * GIB, "total", 32 * GIB),
                        "network",
                        Map.of("cards", List.of(Map.of("ports", List.of(Map.of("id", "eth1")))))));
    }

    /// Fixes an instance's usage, and adds an address where it has none: members that share a
    /// computer cannot each have the bridge.
    private static void fixState(JsonNode node, String name) {
        if (!(node instanceof ObjectNode state)) {
            return;
        }
        int kind = kind(name);
        state.set("memory", tree(Map.of("usage", KIND_GIB.get(kind) * GIB)));
        state.set("cpu", tree(Map.of("usage", 3_000_000_000L)));
        state.set("disk", tree(Map.of()));
        if (!state.path("network").has("eth0")) {
            var text = "10.211.77." + (kind + 1) + name.substring(name.length() - 1);
            var address = Map.of("family", "inet", "scope", "global", "address", text);
            state.set("network", tree(Map.of("eth0", Map.of("addresses", List.of(address)))));
        }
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
