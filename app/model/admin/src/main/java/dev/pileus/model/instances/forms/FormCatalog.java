package dev.pileus.model.instances.forms;

import dev.pileus.api.ConfigKeys;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.definitions.ConfigOptions;
import dev.pileus.model.settings.KeyTemplates;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The keys that a server accepts for one resource, common ones first, each in a section.
public final class FormCatalog {
    public static final String MEMBERS = "members";
    public static final String OTHER = "other";

    private final Map<String, FormKey> keys = new LinkedHashMap<>();
    private final Map<String, String> sections = new HashMap<>();
    private final List<FormKey> templates;
    private final boolean clustered;

    public FormCatalog(FormTarget<?, ?, ?> target, ConfigKeys metadata, ClusterImage image) {
        clustered = image.cluster().enabled();
        var type = target.type(image);
        var told = new TreeMap<String, FormKey>();
        described(target.scope(), type, metadata)
                .filter(key -> key.reach().includes(type) && !isInternal(key.name()))
                .forEach(key -> told.put(key.name(), key));
        templates =
                told.values().stream().filter(key -> KeyTemplates.isTemplate(key.name())).toList();
        told.keySet().removeIf(KeyTemplates::isTemplate);
        for (var common : CommonKey.of(target.scope())) {
            var key = told.remove(common.name());
            if (key != null) {
                keys.put(key.name(), common.refine(key));
                sections.put(key.name(), common.section());
            }
        }
        keys.putAll(told);
    }

    private static Stream<FormKey> described(
            FormTarget.Scope scope, String type, ConfigKeys metadata) {
        return switch (scope) {
            case NETWORK, STORAGE ->
                    ConfigOptions.of(metadata, scope.id(), type).stream().map(FormKey::of);
            case INSTANCE, PROJECT -> {
                var told = FormKey.described(metadata, scope.id());
                yield told.isEmpty()
                        ? CommonKey.of(scope).stream()
                                .filter(CommonKey::predatesMetadata)
                                .map(CommonKey::fallback)
                        : told.stream();
            }
        };
    }

    /// Returns whether the server maintains a key, so that only a search shows it.
    static boolean isInternal(String name) {
        return name.matches("(volatile|image)\\..*");
    }

    public List<FormKey> keys() {
        return List.copyOf(keys.values());
    }

    /// Returns the description of any key; that of an unknown one has only its name.
    public FormKey key(String name) {
        return Optional.ofNullable(keys.get(name))
                .or(() ->
                        templates.stream()
                                .filter(one -> KeyTemplates.fits(name, one.name()))
                                .findFirst()
                                .map(one -> one.named(name)))
                .orElseGet(() -> FormKey.plain(name));
    }

    public boolean isCommon(FormKey key) {
        return sections.containsKey(key.name());
    }

    public String section(FormKey key) {
        return clustered && key.reach().perMember()
                ? MEMBERS
                : sections.getOrDefault(key.name(), OTHER);
    }

    /// Returns the sections that have keys, except [#OTHER], which every form has.
    public List<String> sections() {
        return keys.values().stream()
                .map(this::section)
                .distinct()
                .filter(one -> !one.equals(OTHER))
                .sorted(Comparator.comparing(MEMBERS::equals))
                .toList();
    }
}
