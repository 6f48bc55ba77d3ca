package dev.pileus.model.backup.restore;

import dev.pileus.api.Json;
import dev.pileus.model.backup.restore.RestoreDraft.Phase;
import dev.pileus.model.backup.store.BackupDefinitions.Resource;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/// Plans the ACLs, zones, forwards and other entries of collections in a restore.
record ResourceSteps(TargetSurvey target, RestoreMapping mapping, RestoreDraft draft) {
    private static final List<String> READ_ONLY =
            List.of("used_by", "project", "location", "status");
    private static final String POOLS = "load-balancer-pools";
    private static final List<String> RULES = List.of("ingress", "egress");

    void add(List<Resource> saved) {
        var present = new HashMap<ApiObject, ObjectNode>();
        target.resources().forEach(one -> present.put(address(one, Map.of()), writable(one)));
        var planned = new HashSet<ApiObject>();
        for (var resource : saved) {
            var path = resource.collection();
            var object = address(resource, mapping.members());
            var body = writable(resource);
            var existing = present.get(object);
            var unsupported = unsupported(resource);
            if (unsupported.isPresent()) {
                draft.omit(
                        object.title(),
                        Phrase.of("restore.resource.unsupported", unsupported.get()));
            } else if (path.size() > 1
                    && path.getFirst().equals("networks")
                    && !mapping.networks()
                            .getOrDefault(path.get(1), path.get(1))
                            .equals(path.get(1))) {
                draft.omit(object.title(), Phrase.of("restore.resource.mapped", path.get(1)));
            } else if (!planned.add(object)) {
                draft.omit(object.title(), Phrase.of("restore.item.collides"));
            } else if (existing != null && !target.earlier().containsKey(object)) {
                draft.keep(
                        "restore.kept.resource",
                        object.title(),
                        body.propertyNames().stream()
                                .filter(key -> !body.path(key).equals(existing.path(key)))
                                .toList());
            } else {
                create(object, body, existing != null, phase(resource));
                warnOfListenAddress(resource);
            }
        }
    }

    /// Returns the collection that an entry is in or refers to, if the target lacks it.
    private Optional<String> unsupported(Resource resource) {
        if (needsPools(resource)
                && !target.image().capabilities().hasCollection("network_load_balancer_pool")) {
            return Optional.of(POOLS);
        }
        return Optional.of(
                        resource.entry().path("target_integration").asString("").isEmpty()
                                ? resource.collection().getFirst()
                                : "network-integrations")
                .filter(target.unsupported()::contains);
    }

    /// A pool names instances, and a backup lists it before the load balancers that name it.
    private static Phase phase(Resource resource) {
        if (needsPools(resource)) {
            return Phase.BALANCERS;
        }
        return resource.collection().size() == 1 ? Phase.RESOURCES : Phase.NETWORK_ITEMS;
    }

    private static boolean needsPools(Resource resource) {
        return resource.collection().getLast().equals(POOLS)
                || resource.entry().findValuesAsString("target_pool").stream()
                        .anyMatch(name -> !name.isEmpty());
    }

    /// Adds the rules of an ACL in a later step, since they may name other ACLs and peers.
    private void create(ApiObject object, ObjectNode body, boolean begun, Phase phase) {
        var collection = object.path().subList(0, object.path().size() - 1);
        var rules = body.deepCopy().retain(RULES);
        if (!begun) {
            draft.add(
                    phase,
                    new Step(
                            object.title(),
                            Phrase.of("restore.step.resource"),
                            Phrase.verbatim(String.join("/", collection)),
                            "",
                            rules.isEmpty()
                                    ? new DefinitionTask.Create(object, body)
                                    : new DefinitionTask.Begin(
                                            object,
                                            body.deepCopy().remove(RULES),
                                            target.journal())));
        }
        if (!rules.isEmpty()) {
            draft.add(
                    Phase.RULES,
                    object.title(),
                    "restore.step.rules",
                    new DefinitionTask.Fill(object, rules, target.journal()));
        }
    }

    private void warnOfListenAddress(Resource resource) {
        if (resource.entry().has("listen_address")) {
            draft.add(Remark.caution("restore.resource.listens"));
        }
    }

    private ApiObject address(Resource resource, Map<String, String> members) {
        var entry = resource.entry();
        var name = entry.path(entry.has("name") ? "name" : "listen_address").asString("");
        var location = entry.path("location").asString("");
        var member =
                target.image()
                        .member(members.getOrDefault(location, location))
                        .map(MemberImage::name)
                        .orElse("");
        return new ApiObject(
                Stream.concat(resource.collection().stream(), Stream.of(name)).toList(),
                resource.project(),
                member);
    }

    private static ObjectNode writable(Resource resource) {
        var body = Json.mapper().createObjectNode();
        resource.entry().forEachEntry(body::set);
        return body.remove(READ_ONLY);
    }
}
