package dev.pileus.server.http.routes;

import dev.pileus.domain.options.KeyCatalog;
import dev.pileus.domain.options.KeyDescription;
import dev.pileus.server.http.Access;
import dev.pileus.server.http.ApiResponse;
import dev.pileus.server.http.RouteTable;
import dev.pileus.server.http.Routes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// `/1.0/metadata/configuration`: the configuration keys with their documentation, in the shape of
/// Incus 7. It is public, as there. Unsupported keys are left out, since clients offer what is
/// listed.
public final class MetadataRoutes implements Routes {
    /// The entities that can have a value for each member.
    private static final Pattern SCOPED = Pattern.compile("server|network_[a-z]+|storage_[a-z]+");

    @Override
    public void addTo(RouteTable.Builder table) {
        table.get("/1.0/metadata/configuration", Access.PUBLIC, _ -> ApiResponse.of(document()));
    }

    static Document document() {
        var configs = new TreeMap<String, Map<String, Group>>();
        for (var key : KeyCatalog.all()) {
            if (key.isSupported()) {
                configs.computeIfAbsent(key.entity(), _ -> new TreeMap<>())
                        .computeIfAbsent(key.group(), _ -> new Group(new ArrayList<>()))
                        .keys()
                        .add(Map.of(key.name(), fields(key)));
            }
        }
        return new Document(configs);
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

    /// The groups of keys, by entity and name.
    record Document(Map<String, Map<String, Group>> configs) {}

    /// Each map has one entry: a key's name and its documentation.
    record Group(List<Map<String, Map<String, String>>> keys) {}
}
