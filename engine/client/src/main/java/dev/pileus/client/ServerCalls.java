package dev.pileus.client;

import dev.pileus.api.AuthIdentity;
import dev.pileus.api.ConfigKeys;
import dev.pileus.api.HostDevices;
import dev.pileus.api.HostHardware;
import dev.pileus.api.Resources;
import dev.pileus.api.Server;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/// `/1.0`: server information and configuration.
public final class ServerCalls {
    private final Calls calls;

    ServerCalls(Calls calls) {
        this.calls = calls;
    }

    /// Returns the server information. Also works for untrusted clients, and reports that status.
    ///
    /// @throws ClientException with [Failure.NotAServer] if the response has neither an API version
    ///   nor an authentication status
    public Server get() {
        var answer = calls.send(ApiRequest.root("GET"));
        var server = answer.as(Server.class);
        if (server.auth().isEmpty() && server.apiVersion().isEmpty()) {
            throw answer.failed(new Failure.NotAServer("its /1.0 names no API"));
        }
        return server;
    }

    /// Returns the disks and network cards of a member.
    public HostDevices devices(String member) {
        return calls.send(ApiRequest.of("GET", "resources").query("target", member))
                .as(HostDevices.class);
    }

    /// Returns the hardware of a member.
    ///
    /// @param member empty for the one that handles the request
    public HostHardware hardware(String member) {
        return calls.send(ApiRequest.of("GET", "resources").query("target", member))
                .as(HostHardware.class);
    }

    /// Returns the metrics of a project's running instances on one member, as OpenMetrics text.
    /// Servers cache them for 8 seconds.
    ///
    /// @param member empty for the one that handles the request
    public String metrics(String member, String project) {
        var request =
                ApiRequest.of("GET", "metrics").query("target", member).query("project", project);
        return new Transfer(calls, request).text();
    }

    /// Returns the documentation of all configuration keys; empty if the server has none (LXD 5.0).
    public ConfigKeys configKeys(Server server) {
        return server.has("metadata_configuration")
                ? calls.send(ApiRequest.of("GET", "metadata", "configuration")).as(ConfigKeys.class)
                : ConfigKeys.NONE;
    }

    /// Lists the identities that have access. Needs LXD's `access_management`.
    public List<AuthIdentity> identities() {
        var request = ApiRequest.of("GET", "auth", "identities").query("recursion", "1");
        return calls.send(request).listOf(AuthIdentity.class);
    }

    /// An entitlement, such as `can_edit`, on the entity at a URL.
    public record Permission(String entityType, String url, String entitlement) {}

    /// Returns what this client's groups grant, without the entitlements that those imply; empty if
    /// its access does not come from groups. Needs LXD's `access_management`, and HTTPS.
    public Optional<Set<Permission>> permissions() {
        var identity =
                calls.send(ApiRequest.of("GET", "auth", "identities", "current"))
                        .as(JsonNode.class);
        var permissions = identity.path("effective_permissions");
        // Early releases of 5.21 do not send the flag.
        return identity.path("fine_grained").asBoolean(!permissions.isEmpty())
                ? Optional.of(
                        permissions
                                .valueStream()
                                .map(one ->
                                        new Permission(
                                                one.path("entity_type").asString(""),
                                                one.path("url").asString(""),
                                                one.path("entitlement").asString("")))
                                .collect(Collectors.toUnmodifiableSet()))
                : Optional.empty();
    }

    /// Returns the server information of one member, including its local configuration.
    ///
    /// @param member must be online; empty for the member that handles the request
    public Versioned<Server> get(String member) {
        return calls.send(ApiRequest.root("GET").query("target", member)).versioned(Server.class);
    }

    /// Server information with the time of the response.
    ///
    /// @param date the `Date` header, in whole seconds; empty if there is none
    public record Dated(Server server, Optional<Instant> date) {}

    /// Returns the server information of one member, and when it was sent.
    ///
    /// @param member must be online; empty for the member that handles the request
    public Dated getDated(String member) {
        return calls.transport()
                .send(
                        ApiRequest.root("GET").query("target", member),
                        calls.timeouts(),
                        (reader, response) ->
                                new Dated(
                                        reader.read(response).as(Server.class),
                                        Optional.ofNullable(
                                                response.headers().getInstant("Date"))));
    }

    /// Changes some settings, and leaves the others; an empty value unsets.
    ///
    /// @param before the state that the change is based on; a concurrent change fails with 412
    /// @param member the target for member-specific settings; empty for the one handling the
    ///   request
    /// @throws IllegalArgumentException if [SettingRules] rejects a change
    public void change(Versioned<Server> before, Map<String, String> changes, String member) {
        var faults = SettingRules.check(changes);
        if (!faults.isEmpty()) {
            throw new IllegalArgumentException("Settings that servers might refuse: " + faults);
        }
        if (!changes.isEmpty()) {
            calls.change(
                    ApiRequest.root("PATCH")
                            .query("target", member)
                            .ifMatch(before.etag())
                            .body(Map.of("config", changes)));
        }
    }

    /// Replaces the server's settings by `config`, unsetting those that it lacks. Sends only the
    /// difference, since a server would store a masked password as a new one.
    ///
    /// @throws IllegalArgumentException if [SettingRules] rejects a change
    public void replace(Versioned<Server> before, Map<String, String> config, String member) {
        var present = before.value().config();
        var changes = new LinkedHashMap<String, String>();
        present.keySet().stream()
                .filter(key -> !config.containsKey(key))
                .forEach(key -> changes.put(key, ""));
        config.forEach((key, value) -> {
            if (!value.equals(present.getOrDefault(key, ""))) {
                changes.put(key, value);
            }
        });
        change(before, changes, member);
    }

    /// Sends settings without client-side validation; an empty value unsets.
    ///
    /// @param member empty for the one handling the request
    /// @param config must repeat the present settings, since Incus 6.0 unsets the others when it
    ///   refuses the request
    /// @param etag of the present settings; a concurrent change fails with 412
    public void patch(String member, Map<String, String> config, String etag) {
        calls.change(
                ApiRequest.root("PATCH")
                        .query("target", member)
                        .ifMatch(etag)
                        .body(Map.of("config", config)));
    }

    /// Changes settings without client-side validation; an empty value unsets. Safe only on servers
    /// that validate everything before writing: our engine does, Incus 6.0 does not.
    public void set(Map<String, String> changes) {
        if (!changes.isEmpty()) {
            calls.change(ApiRequest.root("PATCH").body(Map.of("config", changes)));
        }
    }

    /// Returns the resources of a member with every field that the server sends.
    public JsonNode resourcesAsJson(String member) {
        return calls.send(ApiRequest.of("GET", "resources").query("target", member))
                .as(JsonNode.class);
    }

    /// Returns the CPU, memory and load of a member.
    ///
    /// @param member empty for the one that handles the request
    public Resources resources(String member) {
        return calls.send(ApiRequest.of("GET", "resources").query("target", member))
                .as(Resources.class);
    }
}
