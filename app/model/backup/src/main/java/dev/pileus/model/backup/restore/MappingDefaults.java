package dev.pileus.model.backup.restore;

import dev.pileus.api.Network;
import dev.pileus.api.Project;
import dev.pileus.api.StoragePool;
import dev.pileus.model.archives.ImportPlan;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.ProcessorArchitectures;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Chooses where the pools, networks and members of a backup go. A restore that is run again gets
/// the same choices, since they ignore what a restore creates.
record MappingDefaults(RestoreScope scope, ClusterImage image) {
    List<MappingChoice> choices() {
        return Stream.of(
                        scope.pools().stream().map(one -> pool(one.definition())),
                        scope.networks().stream()
                                .map(one -> one.definition().name())
                                .distinct()
                                .map(this::network),
                        members().stream())
                .flatMap(Function.identity())
                .toList();
    }

    /// Completes the user's mapping with the presets, and reports its faults.
    RestoreMapping complete(RestoreMapping given, RestoreDraft draft) {
        var choices = choices();
        Function<MappingChoice.Kind, Map<String, String>> complete =
                kind -> {
                    var own = choices.stream().filter(one -> one.kind() == kind).toList();
                    var all = new TreeMap<>(given.of(kind));
                    all.forEach((source, target) ->
                            fault(kind, own, source, target).ifPresent(draft::add));
                    own.forEach(one -> all.putIfAbsent(one.source(), one.preset()));
                    var changed =
                            all.entrySet().stream()
                                    .filter(one -> !one.getKey().equals(one.getValue()))
                                    .map(one -> one.getKey() + " → " + one.getValue())
                                    .toList();
                    if (!changed.isEmpty()) {
                        draft.add(
                                Remark.neutral(
                                        "restore.mapped." + kind.name().toLowerCase(Locale.ROOT),
                                        RestoreDraft.some(changed)));
                    }
                    return all;
                };
        return new RestoreMapping(
                complete.apply(MappingChoice.Kind.POOL),
                complete.apply(MappingChoice.Kind.NETWORK),
                complete.apply(MappingChoice.Kind.MEMBER));
    }

    private Optional<Remark> fault(
            MappingChoice.Kind kind, List<MappingChoice> choices, String source, String target) {
        var choice = choices.stream().filter(one -> one.source().equals(source)).findFirst();
        if (choice.filter(one -> !one.targets().isEmpty()).isEmpty()) {
            boolean isInterface =
                    kind == MappingChoice.Kind.NETWORK
                            && !target.isEmpty()
                            && scope.parents().contains(source);
            return Optional.of(Remark.danger("restore.mapping.source", source))
                    .filter(_ -> !isInterface);
        }
        return choice.filter(one -> !one.targets().contains(target))
                .map(one ->
                        Remark.danger(
                                "restore.mapping.target",
                                source,
                                target,
                                RestoreDraft.some(one.targets())));
    }

    /// Returns whether a pool can be created without naming any storage.
    static boolean isCreatable(StoragePool pool, ClusterImage image) {
        return image.capabilities().storage().localStorageDrivers().contains(pool.driver());
    }

    /// Prefers a pool that was set up with the target to a new one on the system disk.
    private MappingChoice pool(StoragePool pool) {
        var present = ImportPlan.pools(image, true);
        var old = scope.saved().pools().stream().map(one -> one.definition().name()).toList();
        var usual =
                image.definitions().profile(Project.DEFAULT, "default").stream()
                        .flatMap(one -> DeviceReferences.of(one.devices()))
                        .filter(DeviceReferences::isRoot)
                        .map(DeviceReferences::pool);
        boolean missing = !present.contains(pool.name());
        var preset =
                Stream.concat(usual, ImportPlan.pools(image, false).stream())
                        .filter(name -> missing && !old.contains(name))
                        .findFirst()
                        .orElse(pool.name());
        return choice(
                MappingChoice.Kind.POOL,
                pool.name(),
                present,
                preset,
                missing && isCreatable(pool, image));
    }

    private MappingChoice network(String name) {
        var present =
                image.definitions().networks().stream()
                        .filter(Network::managed)
                        .map(Network::name)
                        .distinct()
                        .toList();
        return choice(MappingChoice.Kind.NETWORK, name, present, name, !present.contains(name));
    }

    private static MappingChoice choice(
            MappingChoice.Kind kind,
            String source,
            List<String> present,
            String preset,
            boolean creatable) {
        return new MappingChoice(
                kind,
                source,
                Stream.concat(Stream.of(source).filter(_ -> creatable), present.stream()).toList(),
                preset,
                creatable);
    }

    /// Keeps a member that is online. Gives each other one the suitable member that has the fewest
    /// so far.
    private List<MappingChoice> members() {
        var online = List.copyOf(ImportPlan.members(image).stream().sorted().toList());
        if (online.isEmpty()) {
            return List.of();
        }
        var sources = new TreeSet<>(scope.manifest().cluster().members());
        var load = new HashMap<String, Integer>();
        sources.forEach(name -> load.put(name, 1));
        var architectures = new HashMap<String, String>();
        scope.instances()
                .forEach(one ->
                        architectures.putIfAbsent(
                                one.member(), RestoreScope.instance(one).architecture()));
        var used = scope.items().map(BackupItem::member).collect(Collectors.toSet());
        var choices = new ArrayList<MappingChoice>();
        for (var source : sources) {
            var preset = source;
            if (!online.contains(source)) {
                preset =
                        Collections.min(
                                online,
                                Comparator.comparing((String name) ->
                                                !runs(name, architectures.getOrDefault(source, "")))
                                        .thenComparing(name -> load.getOrDefault(name, 0)));
                load.merge(preset, 1, Integer::sum);
            }
            if (used.contains(source) || scope.isEverything()) {
                choices.add(
                        new MappingChoice(
                                MappingChoice.Kind.MEMBER, source, online, preset, false));
            }
        }
        return choices;
    }

    private boolean runs(String member, String architecture) {
        return image.member(member)
                .filter(one ->
                        ProcessorArchitectures.runs(one.member().architecture(), architecture))
                .isPresent();
    }
}
