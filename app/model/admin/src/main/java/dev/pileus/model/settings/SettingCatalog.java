package dev.pileus.model.settings;

import dev.pileus.api.ConfigKeys;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.cluster.server.LocalKeys;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The keys that a server accepts.
///
/// @param keys by name; a name may be a template, such as `logging.NAME.types`
/// @param described whether the server has described them; otherwise they are those of LXD 5.0
public record SettingCatalog(Map<String, SettingKey> keys, boolean described) {

    private static final String USER = "user.";

    private static final List<String> OF_LXD_5_0 =
            List.of(
                    """
                    backups.compression_algorithm candid.api.key candid.api.url candid.domains
                    candid.expiry cluster.https_address cluster.images_minimal_replica
                    cluster.join_token_expiry cluster.max_standby cluster.max_voters
                    cluster.offline_threshold core.bgp_address core.bgp_asn core.bgp_routerid
                    core.debug_address core.dns_address core.https_address
                    core.https_allowed_credentials core.https_allowed_headers
                    core.https_allowed_methods core.https_allowed_origin core.https_trusted_proxy
                    core.metrics_address core.metrics_authentication core.proxy_http core.proxy_https
                    core.proxy_ignore_hosts core.remote_token_expiry core.shutdown_timeout
                    core.trust_ca_certificates core.trust_password images.auto_update_cached
                    images.auto_update_interval images.compression_algorithm
                    images.default_architecture images.remote_cache_expiry maas.api.key maas.api.url
                    maas.machine network.ovn.integration_bridge network.ovn.northbound_connection
                    rbac.agent.private_key rbac.agent.public_key rbac.agent.url rbac.agent.username
                    rbac.api.expiry rbac.api.key rbac.api.url storage.backups_volume
                    storage.images_volume
                    """
                            .split("\\s+"));

    public SettingCatalog {
        keys = Map.copyOf(keys);
    }

    /// Returns the keys in a server's metadata or, if it has none, those of LXD 5.0 that its API
    /// extensions allow.
    public static SettingCatalog of(ConfigKeys metadata, Capabilities server) {
        var keys = new TreeMap<String, SettingKey>();
        metadata.configs().getOrDefault("server", Map.of()).values().stream()
                .flatMap(group -> group.keys().stream())
                .forEach(entry -> entry.forEach((name, told) -> keys.put(name, key(name, told))));
        boolean described = !keys.isEmpty();
        if (!described) {
            OF_LXD_5_0.stream()
                    .filter(server::hasSetting)
                    .forEach(name -> keys.put(name, SettingKey.builtIn(name)));
        }
        return new SettingCatalog(keys, described);
    }

    /// Builds a key's description from the server's metadata. Prefers the scope that the console
    /// knows, since the metadata has some scopes wrong.
    private static SettingKey key(String name, ConfigKeys.Key told) {
        var usual = told.defaultValue().isEmpty() ? told.defaultText() : told.defaultValue();
        return new SettingKey(
                name,
                told.type(),
                usual.equals("-") ? "" : usual.replace("`", ""),
                LocalKeys.contains(name)
                        || (told.scope().equals("local") && !ServerKeys.isGlobal(name)),
                Phrase.verbatim(told.summary().replace("`", "")));
    }

    /// Returns the catalog's keys, including name patterns such as `logging.NAME.types`, plus the
    /// given keys, sorted by name.
    ///
    /// @param others additional key names, typically those set on the server; the catalog need not
    ///   know them
    public List<SettingKey> with(Collection<String> others) {
        var all = new TreeMap<>(keys);
        others.forEach(
                name -> all.computeIfAbsent(name, _ -> find(name).orElseGet(() -> unknown(name))));
        return List.copyOf(all.values());
    }

    /// Looks up a key that the server accepts: a listed key, a `user.*` key, or one that fits a
    /// template.
    public Optional<SettingKey> find(String name) {
        if (!SettingValues.isKey(name)) {
            return Optional.empty();
        }
        if (name.startsWith(USER) && !name.contains("*")) {
            return Optional.of(
                    keys.getOrDefault(
                            name,
                            new SettingKey(
                                    name, "string", "", false, Phrase.of("settings.keys.user"))));
        }
        return KeyTemplates.isTemplate(name)
                ? Optional.empty()
                : Optional.ofNullable(keys.get(name))
                        .or(() ->
                                keys.values().stream()
                                        .filter(key ->
                                                KeyTemplates.isTemplate(key.name())
                                                        && KeyTemplates.fits(name, key.name()))
                                        .findFirst()
                                        .map(key ->
                                                new SettingKey(
                                                        name,
                                                        key.type(),
                                                        key.defaultText(),
                                                        key.local(),
                                                        key.summary())));
    }

    /// Returns whether a catalog key's name has a placeholder that the user must fill in, as in
    /// `logging.NAME.types`.
    public boolean isTemplate(SettingKey key) {
        return keys.containsKey(key.name()) && KeyTemplates.isTemplate(key.name());
    }

    private static SettingKey unknown(String name) {
        return new SettingKey(
                name, "", "", LocalKeys.contains(name), Phrase.of("settings.keys.unknown"));
    }

    /// Returns whether every word of a search is in the name or the description of a key.
    public static boolean matches(SettingKey key, String search, Messages messages) {
        var text = (key.name() + " " + messages.text(key.summary())).toLowerCase(Locale.ROOT);
        return Arrays.stream(search.toLowerCase(Locale.ROOT).split("[\\s\u3000]+"))
                .allMatch(text::contains);
    }
}
