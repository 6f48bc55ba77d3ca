package dev.pileus.model.transfer;

import dev.pileus.api.Instance;
import dev.pileus.api.Profile;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Names what an instance will lose or get differently from the target's profiles, networks, ACLs,
/// pools and project, whatever their names. Values are left out, since they may be secret.
final class Surroundings {
    /// Keys that have no effect on an instance, or hold on one host only.
    private static final Pattern NO_EFFECT =
            Pattern.compile("(volatile|user|features|images)\\..*");

    private static final Pattern ADDRESS_SET = Pattern.compile("\\$[\\w-]+");

    private final TransferSurvey survey;
    private final Instance instance;
    private final Side here;
    private final Side there;
    private final List<Remark> found = new ArrayList<>();

    /// One cluster, as seen from the instance's project in it.
    private record Side(ClusterDefinitions all, String project) {
        Optional<Profile> profile(String name) {
            return all.profile(all.home(project, "features.profiles"), name);
        }

        Optional<Map<String, String>> network(String name) {
            return all.network(all.home(project, "features.networks"), name)
                    .map(one -> effective(one.config(), Map.of("type", one.type())));
        }

        Optional<Map<String, String>> pool(String name) {
            return all.pool(name)
                    .map(one -> {
                        var keys = effective(one.config(), Map.of("driver", one.driver()));
                        keys.keySet()
                                .removeIf(
                                        key -> !key.matches("driver|volume\\..*|.*mount_options"));
                        return keys;
                    });
        }

        Optional<Map<String, String>> projectKeys() {
            return all.project(project).map(one -> effective(one.config(), Map.of()));
        }
    }

    private Surroundings(TransferSurvey survey, ClusterDefinitions source) {
        this.survey = survey;
        instance = survey.instance();
        here = new Side(source, instance.project());
        there = new Side(survey.target().image().definitions(), survey.place().project());
    }

    /// Returns the cautions of a transfer.
    static List<Remark> of(TransferSurvey survey, ClusterDefinitions source) {
        var comparison = new Surroundings(survey, source);
        comparison.compareDefinitions();
        comparison.compareNetworks();
        return comparison.found.stream().distinct().toList();
    }

    private void compareDefinitions() {
        for (var name : instance.profiles()) {
            compare(
                    "profile",
                    name,
                    here.profile(name).map(Surroundings::keys),
                    there.profile(name).map(Surroundings::keys));
        }
        compare("project", there.project(), here.projectKeys(), there.projectKeys());
        comparePools(survey.original().pool(), survey.place().pool());
        survey.volumes().forEach(one -> comparePools(one.original().pool(), one.place().pool()));
    }

    private void comparePools(String from, String to) {
        compare("pool", to, here.pool(from), there.pool(to));
    }

    private void compareNetworks() {
        var arriving = new HashMap<String, Map<String, String>>();
        instance.profiles()
                .forEach(name ->
                        there.profile(name).ifPresent(one -> arriving.putAll(one.devices())));
        arriving.putAll(instance.devices());
        var acls = new TreeSet<String>();
        new TreeMap<>(instance.expandedDevices())
                .forEach((name, device) -> {
                    var from = here.network(NetworkRules.network(device));
                    var network = NetworkRules.network(arriving.getOrDefault(name, Map.of()));
                    var to = there.network(network);
                    // A parent may be a managed network on one side only.
                    if (!network.isEmpty()) {
                        compare("network", network, orNone(from), orNone(to));
                    }
                    Stream.concat(Stream.of(device), from.stream())
                            .flatMap(keys ->
                                    Stream.of(keys.getOrDefault("security.acls", "").split(",")))
                            .map(String::strip)
                            .forEach(acls::add);
                });
        acls.forEach(this::compareRules);
        var rules = survey.networkRules();
        if (survey.moves() && !rules.forwards().isEmpty()) {
            found.add(Remark.caution("transfer.forwards", String.join(", ", rules.forwards())));
        }
        if (!rules.unread().isEmpty()) {
            found.add(Remark.caution("transfer.rules.unread", String.join(", ", rules.unread())));
        }
    }

    /// Compares an ACL, and the address sets that it names.
    private void compareRules(String name) {
        var rules = survey.networkRules();
        var own = Optional.ofNullable(rules.here().get(name));
        compare("acl", name, own, orNone(Optional.ofNullable(rules.there().get(name))));
        ADDRESS_SET
                .matcher(own.map(Object::toString).orElse(""))
                .results()
                .forEach(set -> compareRules(set.group()));
    }

    /// Reports nothing if one is missing, which is an obstacle of its own.
    private void compare(
            String kind,
            String name,
            Optional<Map<String, String>> from,
            Optional<Map<String, String>> to) {
        if (from.isEmpty() || to.isEmpty() || from.equals(to)) {
            return;
        }
        var byChange = new TreeMap<String, List<String>>();
        var all = new TreeSet<>(from.get().keySet());
        all.addAll(to.get().keySet());
        for (var key : all) {
            var before = from.get().get(key);
            var after = to.get().get(key);
            if (before == null || !before.equals(after)) {
                var change = before == null ? "added" : after == null ? "lost" : "changed";
                byChange.computeIfAbsent(change, _ -> new ArrayList<>()).add(key);
            }
        }
        var parts =
                byChange.reversed().entrySet().stream()
                        .map(one ->
                                Phrase.of(
                                        "transfer.keys." + one.getKey(),
                                        String.join(", ", one.getValue())))
                        .toList();
        found.add(
                Remark.caution(
                        "transfer." + kind + ".differs",
                        name,
                        survey.target().name(),
                        new Phrase.Joined("; ", parts)));
    }

    private static Optional<Map<String, String>> orNone(Optional<Map<String, String>> keys) {
        return Optional.of(keys.orElse(Map.of()));
    }

    private static Map<String, String> keys(Profile profile) {
        var keys = new TreeMap<>(profile.config());
        profile.devices()
                .forEach((name, device) ->
                        device.forEach((key, value) -> keys.put(name + "." + key, value)));
        return keys;
    }

    private static Map<String, String> effective(
            Map<String, String> config, Map<String, String> fields) {
        var keys = new TreeMap<>(config);
        keys.keySet().removeIf(NO_EFFECT.asMatchPredicate());
        keys.putAll(fields);
        return keys;
    }
}
