package dev.pileus.server.http.routes;

import dev.pileus.domain.options.KeyCatalog;
import dev.pileus.domain.options.KeyDescription;
import dev.pileus.domain.storage.PoolDefaults;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Serves `/1.0/metadata/configuration`: the configuration keys with their documentation, in the
/// format of Incus 7. As in Incus, untrusted clients may read it.
public final class MetadataRoutes implements Routes {
    /// Matches the entity types whose configuration keys can have a separate value on each member:
    /// server, networks and storage pools.
    private static final Pattern SCOPED =
            Pattern.compile("server|network_.+|storage_(?!volume_).+");

    /// The key catalog's entity type for keys common to all storage pools, which Incus lists under
    /// each storage driver.
    private static final String ALL_POOLS = "storage_all";

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get("/1.0/metadata/configuration", Access.PUBLIC, _ -> ApiResponse.of(document()));
    }

    static Document document() {
        var configs = new TreeMap<String, Map<String, Group>>();
        for (var key : KeyCatalog.all()) {
            for (var entity : entities(key)) {
                configs.computeIfAbsent(entity, _ -> new TreeMap<>())
                        .computeIfAbsent(key.group(), _ -> new Group(new ArrayList<>()))
                        .keys()
                        .add(Map.of(key.name(), fields(key)));
            }
        }
        return new Document(configs);
    }

    private static List<String> entities(KeyDescription key) {
        if (!key.entity().equals(ALL_POOLS)) {
            return List.of(key.entity());
        }
        return KeyCatalog.all().stream()
                .map(KeyDescription::entity)
                .distinct()
                .filter(entity -> entity.matches("storage_(?!volume_|all$).+"))
                .filter(entity ->
                        !key.name().equals("volume.size")
                                || PoolDefaults.of(
                                                "", entity.substring("storage_".length()), Map.of())
                                        .hasQuotas())
                .toList();
    }

    private static Map<String, String> fields(KeyDescription key) {
        var fields = new TreeMap<String, String>();
        fields.put("type", key.type());
        fields.put("shortdesc", key.summary().replaceFirst("\\.$", ""));
        fields.put("longdesc", "");
        if (!key.initial().isEmpty()) {
            fields.put("defaultdesc", key.initialText());
        }
        if (SCOPED.matcher(key.entity()).matches()) {
            fields.put("scope", key.memberSpecific() ? "local" : "global");
        }
        return fields;
    }

    /// The response body: the groups of configuration keys, by entity type and group name.
    record Document(Map<String, Map<String, Group>> configs) {}

    /// A group of configuration keys. Each map in the list has one entry: a key's name and its
    /// documentation.
    record Group(List<Map<String, Map<String, String>>> keys) {}
}
