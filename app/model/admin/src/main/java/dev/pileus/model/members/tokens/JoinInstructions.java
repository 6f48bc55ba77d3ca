package dev.pileus.model.members.tokens;

import dev.pileus.api.MemberConfigKey;
import dev.pileus.api.Product;
import dev.pileus.api.yaml.YamlWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The command and the input with which a server joins the cluster.
///
/// @param token the join token, encoded
/// @param config the server's values for the cluster's member-specific keys
public record JoinInstructions(Product product, String token, List<MemberConfigKey> config) {
    public JoinInstructions {
        config = List.copyOf(config);
    }

    public String command() {
        return command(product);
    }

    /// Returns the product's interactive initialisation command.
    public static String command(Product product) {
        return switch (product) {
            case INCUS, UNKNOWN -> "incus admin init";
            case LXD -> "lxd init";
            case PILEUS -> "pileus-engine init";
        };
    }

    /// Returns the member-specific answers to the questions of [#command()], each as `description:
    /// value`.
    public List<String> answers() {
        var answers = new ArrayList<String>();
        config.stream()
                .filter(key -> !key.value().isEmpty())
                .map(key -> "%s: %s".formatted(key.description(), key.value()))
                .forEach(answers::add);
        return answers;
    }

    /// Returns the join settings as YAML for `--preseed`.
    ///
    /// @param address `host:port` at which the other members will reach the server
    public String preseed(String address) {
        Map<String, Object> cluster = new LinkedHashMap<>();
        cluster.put("enabled", true);
        cluster.put("server_address", address);
        cluster.put("cluster_token", token);
        if (!config.isEmpty()) {
            cluster.put(
                    "member_config",
                    config.stream().map(JoinInstructions::entry).collect(Collectors.toList()));
        }
        return yaml(Map.of("cluster", cluster));
    }

    public static String yaml(Map<String, ?> document) {
        return YamlWriter.write(document);
    }

    private static Map<String, String> entry(MemberConfigKey key) {
        var entry = new LinkedHashMap<String, String>();
        entry.put("entity", key.entity());
        entry.put("name", key.name());
        entry.put("key", key.key());
        entry.put("value", key.value());
        return entry;
    }

    /// Returns a description without the join token, which is a secret.
    @Override
    public String toString() {
        return "JoinInstructions[" + product + "]";
    }
}
