package dev.pileus.model.backup.restore;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Network;
import dev.pileus.api.StoragePool;
import dev.pileus.model.backup.restore.RestoreDraft.Phase;
import dev.pileus.model.backup.store.BackupItem;
import dev.pileus.model.change.Footprint;
import dev.pileus.model.change.Right;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.definitions.DefinitionPlan;
import dev.pileus.model.definitions.DefinitionRequest;
import dev.pileus.model.definitions.DiskReview;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.BridgeSubnets;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Plans the pools and networks of a restore. A new one never takes over a disk, folder or
/// interface that the old cluster has named: on these hosts it may be another one, or hold the only
/// other copy of the data.
///
/// @param members the target's members by the old ones
record InfrastructureSteps(
        TargetSurvey target,
        ConfigRewrite rewrite,
        Map<String, String> members,
        StockCommands commands,
        RestoreDraft draft) {
    private static final Pattern OF_OLD_HOST =
            Pattern.compile(
                    "source(\\..*)?|volatile\\..*|zfs\\.pool_name|lvm\\.vg_name|.*force_reuse|bridge\\.external_interfaces");
    private static final Pattern PER_MEMBER =
            Pattern.compile("size|lvm\\.thinpool_name|parent|bgp\\.ipv[46]\\.nexthop");

    /// Returns the pools that the target will have.
    List<StoragePool> pools(RestoreScope scope) {
        var image = target.image();
        var all = new ArrayList<>(image.definitions().pools());
        for (var saved : scope.pools()) {
            var pool = saved.definition();
            var name = pool.name();
            var present =
                    image.definitions()
                            .pool(name)
                            .filter(one -> one.status().equals(StoragePool.CREATED));
            if (!rewrite.pool(name).equals(name)) {
                continue;
            }
            if (present.isPresent()) {
                draft.keep(
                        "restore.kept.pool",
                        name,
                        pool.driver().equals(present.get().driver())
                                ? differences(pool.config(), present.get().config())
                                : List.of("driver"));
            } else if (MappingDefaults.isCreatable(pool, image)) {
                create(
                        request(
                                DefinitionRequest.Kind.POOL,
                                "",
                                name,
                                pool.driver(),
                                pool.writable(),
                                saved.memberConfig(),
                                Map.of()),
                        Phase.POOLS,
                        ApiObject.of("storage-pools", "", name));
                long bytes =
                        scope.items()
                                .filter(one -> one.pool().equals(name))
                                .mapToLong(BackupItem::bytes)
                                .sum();
                draft.add(
                        new Remark(
                                Tone.CAUTION,
                                Phrase.of("restore.pool.new", name),
                                Phrase.of("restore.pool.new.detail", new Phrase.Bytes(bytes))));
                all.addFirst(
                        new StoragePool(
                                Map.of(),
                                "",
                                name,
                                pool.driver(),
                                List.of(),
                                StoragePool.CREATED,
                                List.of()));
            } else if (scope.usesPool(name)) {
                draft.add(Remark.danger("restore.pool.manual", name, pool.driver()));
            } else {
                draft.omit(name, Phrase.of("restore.pool.manual", name, pool.driver()));
            }
        }
        return all;
    }

    /// Returns the networks that the target will have.
    ///
    /// @param planned has the projects that it will have
    List<Network> networks(RestoreScope scope, ClusterDefinitions planned) {
        var all = new ArrayList<>(planned.networks());
        // Creates those last for which the server picks an address, lest it pick one that is kept.
        var creations = new TreeMap<Integer, List<Runnable>>();
        for (var saved : scope.networks()) {
            var network =
                    saved.definition()
                            .in(
                                    planned.home(
                                            saved.definition().project(),
                                            ProjectFeatures.NETWORKS));
            var name = network.name();
            var present =
                    planned.network(network.project(), name)
                            .filter(one ->
                                    one.managed() && one.status().equals(StoragePool.CREATED));
            if (!rewrite.network(name).equals(name)) {
                continue;
            }
            var object = ApiObject.of("networks", network.project(), name);
            if (present.isPresent()) {
                draft.keep(
                        "restore.kept.network",
                        object.title(),
                        network.type().equals(present.get().type())
                                ? differences(network.config(), present.get().config())
                                : List.of("type"));
                continue;
            }
            var uplink = rewrite.network(network.config().getOrDefault("network", ""));
            var addresses = UplinkAddresses.of(network, uplink, all);
            addresses
                    .lost()
                    .forEach(old ->
                            draft.add(
                                    Remark.caution("backupsettings.uplink", object.title(), old)));
            var wanted =
                    request(
                            DefinitionRequest.Kind.NETWORK,
                            network.project(),
                            name,
                            network.type(),
                            network.writable(),
                            saved.memberConfig(),
                            addresses.kept());
            creations
                    .computeIfAbsent(addresses.lost().size(), _ -> new ArrayList<>())
                    .add(() -> create(wanted, Phase.NETWORKS, object));
            if (Stream.concat(Stream.of(network.config()), saved.memberConfig().values().stream())
                    .anyMatch(keys -> keys.containsKey("bridge.external_interfaces"))) {
                draft.add(Remark.caution("restore.network.interfaces", name));
            }
            BridgeSubnets.clashOfNew(network.type(), wanted.config(), target.image())
                    .map(clash -> Remark.caution("restore.network.members", name, clash.headline()))
                    .ifPresent(draft::add);
            for (var other : planned.networks()) {
                var taken = BridgeSubnets.subnets(other.config());
                BridgeSubnets.subnets(network.config()).stream()
                        .filter(own ->
                                !other.name().equals(name)
                                        && taken.stream().anyMatch(own::overlaps))
                        .forEach(own ->
                                draft.add(
                                        Remark.caution(
                                                "restore.network.subnet",
                                                name,
                                                own.toString(),
                                                other.name())));
            }
            all.add(
                    new Network(
                            wanted.config(),
                            network.description(),
                            name,
                            network.type(),
                            network.usedBy(),
                            network.managed(),
                            network.status(),
                            network.locations(),
                            network.project()));
        }
        creations.values().forEach(some -> some.forEach(Runnable::run));
        return all;
    }

    private void create(DefinitionRequest wanted, Phase phase, ApiObject object) {
        var plan = DefinitionPlan.of(wanted, target.image(), commands, DiskReview.NONE);
        draft.touch(Footprint.of(Right.CREATE, wanted.entity()));
        if (!plan.silent().isEmpty()) {
            draft.add(
                    Remark.danger(
                            "restore.definition.offline",
                            wanted.name(),
                            RestoreDraft.some(plan.silent())));
        }
        if (plan.presence().isUnfinished() && !target.earlier().containsKey(object)) {
            draft.add(Remark.danger("restore.definition.unfinished", wanted.name()));
        }
        var details =
                Stream.concat(
                        Stream.of(wanted.type()),
                        wanted.members().values().stream()
                                .flatMap(keys -> keys.entrySet().stream())
                                .map(Object::toString)
                                .distinct()
                                .sorted());
        draft.add(
                phase,
                new Step(
                        object.title(),
                        Phrase.of("restore.step." + wanted.kind().word),
                        RestoreDraft.some(details.toList()),
                        "",
                        new DefinitionTask.CreateOnMembers(object, plan, target.journal())));
    }

    /// Gives each member the keys of an old one that is mapped to it, or else of the first.
    private DefinitionRequest request(
            DefinitionRequest.Kind kind,
            String project,
            String name,
            String type,
            ConfigUpdate saved,
            Map<String, Map<String, String>> memberConfig,
            Map<String, String> added) {
        var entity = kind.command + "_" + type;
        rewrite.keys().losses(name, entity, common(saved.config())).ifPresent(draft::add);
        var predecessors = new HashMap<>(memberConfig);
        memberConfig.forEach(
                (old, keys) -> predecessors.putIfAbsent(members.getOrDefault(old, old), keys));
        var first = memberConfig.values().stream().findFirst().orElse(saved.config());
        var perMember = new TreeMap<String, Map<String, String>>();
        for (var member :
                target.image().members().isEmpty() ? List.of("") : target.image().memberNames()) {
            var own = portable(predecessors.getOrDefault(member, first));
            if (memberConfig.isEmpty()) {
                own.keySet().removeIf(PER_MEMBER.asMatchPredicate().negate());
            }
            perMember.put(member, own);
        }
        var config = rewrite.keys().apply(entity, common(saved.config()));
        config.putAll(added);
        return new DefinitionRequest(
                kind,
                project,
                name,
                type,
                saved.description(),
                config,
                perMember,
                false,
                List.of());
    }

    private Map<String, String> portable(Map<String, String> config) {
        var result = new TreeMap<>(config);
        result.keySet().removeIf(OF_OLD_HOST.asMatchPredicate());
        Stream.of("parent", "network")
                .forEach(key -> result.computeIfPresent(key, (_, name) -> rewrite.network(name)));
        return result;
    }

    private Map<String, String> common(Map<String, String> config) {
        var result = portable(config);
        result.keySet().removeIf(PER_MEMBER.asMatchPredicate());
        return result;
    }

    private List<String> differences(Map<String, String> saved, Map<String, String> present) {
        return ConfigDifference.of(common(saved), common(present));
    }
}
