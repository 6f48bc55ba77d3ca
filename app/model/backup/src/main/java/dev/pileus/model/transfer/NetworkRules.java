package dev.pileus.model.transfer;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// The network objects around an instance that no cluster state holds.
///
/// @param here the rules of the source's ACLs by `NAME`, and of its address sets by `$NAME`
/// @param there those of the target
/// @param forwards the listen addresses of the forwards and load balancers that point to it
/// @param unread the collections that a server refused to list
record NetworkRules(
        Map<String, Map<String, String>> here,
        Map<String, Map<String, String>> there,
        List<String> forwards,
        List<String> unread) {
    static final NetworkRules NONE = new NetworkRules(Map.of(), Map.of(), List.of(), List.of());

    /// Reads both clusters; blocks.
    ///
    /// @param project of the copy
    static NetworkRules read(
            ServerApi source,
            Instance instance,
            InstanceState state,
            ServerApi target,
            String project) {
        var nics =
                instance.expandedDevices().values().stream()
                        .filter(device -> !network(device).isEmpty())
                        .toList();
        if (nics.isEmpty()) {
            return NONE;
        }
        var addresses = new TreeSet<String>();
        state.network()
                .values()
                .forEach(one -> one.addresses().forEach(its -> addresses.add(its.address())));
        nics.forEach(nic ->
                Stream.of("ipv4.address", "ipv6.address")
                        .filter(nic::containsKey)
                        .forEach(key -> addresses.add(nic.get(key))));
        var unread = new ArrayList<String>();
        var forwards = new TreeSet<String>();
        for (var nic : nics) {
            for (var kind : List.of("forwards", "load-balancers")) {
                list(source, instance.project(), unread, "networks", network(nic), kind).stream()
                        .filter(one ->
                                one.findValuesAsString("target_address").stream()
                                        .anyMatch(addresses::contains))
                        .forEach(one -> forwards.add(one.path("listen_address").asString("")));
            }
        }
        return new NetworkRules(
                rules(source, instance.project(), unread),
                rules(target, project, unread),
                List.copyOf(forwards),
                unread.stream().distinct().toList());
    }

    /// Returns the managed network or the host interface of a NIC; empty for other devices.
    static String network(Map<String, String> device) {
        return "nic".equals(device.get("type"))
                ? device.getOrDefault("network", device.getOrDefault("parent", ""))
                : "";
    }

    private static Map<String, Map<String, String>> rules(
            ServerApi server, String project, List<String> unread) {
        var all = new HashMap<String, Map<String, String>>();
        list(server, project, unread, "network-acls")
                .forEach(acl ->
                        all.put(acl.path("name").asString(""), fields(acl, "ingress", "egress")));
        list(server, project, unread, "network-address-sets")
                .forEach(set ->
                        all.put("$" + set.path("name").asString(""), fields(set, "addresses")));
        return all;
    }

    /// Returns the lists that are not empty, each as a text that does not depend on any order.
    private static Map<String, String> fields(JsonNode object, String... names) {
        var fields = new TreeMap<String, String>();
        for (var name : names) {
            var items = object.path(name).valueStream().map(NetworkRules::text).sorted().toList();
            if (!items.isEmpty()) {
                fields.put(name, items.toString());
            }
        }
        return fields;
    }

    private static String text(JsonNode item) {
        var values = new TreeMap<String, String>();
        item.properties().forEach(one -> values.put(one.getKey(), one.getValue().asString("")));
        values.remove("description");
        values.values().removeIf(String::isEmpty);
        return item.isObject() ? values.toString() : item.toString();
    }

    /// Lists a collection; empty if the server or the network has none of that kind.
    private static List<JsonNode> list(
            ServerApi server, String project, List<String> unread, String... path) {
        try {
            return server.collections().list(List.of(path), project, JsonNode.class);
        } catch (ClientException refused) {
            if (!refused.isNotFound() && !refused.isBadRequest()) {
                unread.add(String.join("/", path));
            }
            return List.of();
        }
    }
}
