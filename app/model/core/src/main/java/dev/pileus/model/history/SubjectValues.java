package dev.pileus.model.history;

import dev.pileus.api.Certificate;
import dev.pileus.api.ClusterGroup;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.api.Server;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.history.HistorySubject.Kind;
import dev.pileus.model.history.RecordedEntry.ValueChange;
import dev.pileus.model.resources.ResourceKind;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.SharedConfig;
import dev.pileus.model.text.SecretFilter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One kind of entity whose changes the history records, such as instances or profiles, with the
/// function that flattens an entity into keys and values.
///
/// @param names tells the names of this kind from others that are recorded as the same [Kind]
/// @param marker is stored with the first values of a kind that older files do not cover
/// @param values returns raw values, secrets included; none if the server does not know them
record SubjectValues<T>(
        Kind kind,
        Predicate<String> names,
        Optional<HistorySubject> marker,
        Predicate<ClusterImage> current,
        Function<ClusterImage, List<T>> objects,
        Function<T, HistorySubject> subject,
        Function<T, Map<String, String>> values) {
    static final String STATUS = "status";

    /// The pseudo key that records which member returned the server configuration.
    private static final String ANSWERED_BY = "@member";

    private static final List<String> NOISE = List.of("volatile.", "image.", "user.pileus.");
    private static final Pattern MEMBER_KEY =
            Pattern.compile(
                    ".*_address|storage\\..*_volume|storage\\.linstor\\.satellite.*"
                            + "|core\\.(bgp_routerid|syslog_socket)|maas\\.machine|network\\.ovs.*");

    static final List<SubjectValues<?>> ALL =
            Stream.<List<SubjectValues<?>>>of(
                            List.of(
                                    new SubjectValues<Server>(
                                            Kind.SERVER,
                                            Part.SERVER,
                                            image -> List.of(image.server()),
                                            _ -> HistorySubject.server(),
                                            SubjectValues::server),
                                    new SubjectValues<ClusterMember>(
                                            Kind.MEMBER,
                                            Part.MEMBERS,
                                            image ->
                                                    image.members().stream()
                                                            .map(MemberImage::member)
                                                            .toList(),
                                            one -> HistorySubject.member(one.serverName()),
                                            SubjectValues::member),
                                    new SubjectValues<ClusterGroup>(
                                            Kind.GROUP,
                                            Part.GROUPS,
                                            ClusterImage::groups,
                                            one -> HistorySubject.keyed(Kind.GROUP, "", one.name()),
                                            one ->
                                                    flat(
                                                            one.description(),
                                                            one.config(),
                                                            Map.of()))),
                            resources(),
                            List.of(
                                    new SubjectValues<Certificate>(
                                            Kind.CERTIFICATE,
                                            Part.CERTIFICATES,
                                            ClusterImage::certificates,
                                            one ->
                                                    HistorySubject.keyed(
                                                            Kind.CERTIFICATE,
                                                            "",
                                                            one.fingerprint()),
                                            SubjectValues::certificate),
                                    new SubjectValues<Instance>(
                                            Kind.INSTANCE,
                                            Part.INSTANCES,
                                            ClusterImage::instances,
                                            one ->
                                                    HistorySubject.keyed(
                                                            Kind.INSTANCE,
                                                            one.project(),
                                                            one.name()),
                                            SubjectValues::instance)))
                    .flatMap(List::stream)
                    .toList();

    private SubjectValues(
            Kind kind,
            Part part,
            Function<ClusterImage, List<T>> objects,
            Function<T, HistorySubject> subject,
            Function<T, Map<String, String>> values) {
        this(
                kind,
                _ -> true,
                Optional.empty(),
                image -> image.isCurrent(part),
                objects,
                subject,
                values);
    }

    private static List<SubjectValues<?>> resources() {
        return ResourceKinds.ALL.stream()
                .<SubjectValues<?>>flatMap(kind -> of(kind).stream())
                .toList();
    }

    private static <S extends Subject, T> Optional<SubjectValues<T>> of(
            ResourceKind<S, T, ?> resource) {
        var kind = HistorySubject.kindOf(resource.descriptor().collection());
        Function<S, HistorySubject> subject =
                one -> {
                    var name =
                            kind == Kind.OTHER ? String.join("/", resource.path(one)) : one.name();
                    return HistorySubject.keyed(kind, one.project(), name);
                };
        var marker = new HistorySubject(kind, "", "@" + resource.descriptor().id());
        return resource.history()
                .map(fields ->
                        new SubjectValues<T>(
                                kind,
                                name -> kind != Kind.OTHER || resource.hasPath(name),
                                Optional.of(marker).filter(_ -> kind == Kind.OTHER),
                                image -> resource.doubt(image).isEmpty(),
                                resource::in,
                                subject.compose(resource::subject),
                                fields.andThen(SubjectValues::flat)));
    }

    /// Returns the changed keys between two maps of values, both raw or both masked. An empty map
    /// means that the values are unknown, and yields no changes.
    static List<ValueChange> changes(Map<String, String> before, Map<String, String> after) {
        if (before.isEmpty() || after.isEmpty()) {
            return List.of();
        }
        boolean sameMember =
                before.getOrDefault(ANSWERED_BY, "").equals(after.getOrDefault(ANSWERED_BY, ""));
        // Reports no changes if another member answered without any cluster-wide key, as an LXD 5.0
        // member does just after joining.
        if (!sameMember && !(hasClusterKey(before) && hasClusterKey(after))) {
            return List.of();
        }
        var keys = new TreeSet<>(before.keySet());
        keys.addAll(after.keySet());
        keys.remove(ANSWERED_BY);
        var changes = new ArrayList<ValueChange>();
        for (var key : keys) {
            var old = before.getOrDefault(key, "");
            var now = after.getOrDefault(key, "");
            if (!old.equals(now) && (sameMember || !MEMBER_KEY.matcher(key).matches())) {
                changes.add(change(key, old, now));
            }
        }
        return changes;
    }

    private static boolean hasClusterKey(Map<String, String> values) {
        return values.entrySet().stream()
                .filter(one -> !one.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .anyMatch(key -> !key.equals(ANSWERED_BY) && !MEMBER_KEY.matcher(key).matches());
    }

    private static Map<String, String> server(Server server) {
        var values = flat("", server.config(), Map.of());
        values.put(ANSWERED_BY, server.environment().serverName());
        return values;
    }

    /// Flattens a member into keys and values. Its groups are recorded here, and not again for each
    /// group. Database roles are omitted, since the server assigns them.
    private static Map<String, String> member(ClusterMember member) {
        var values = flat(member.description(), member.config(), Map.of());
        values.put(STATUS, member.status());
        values.put("url", member.url());
        values.put("failure_domain", member.failureDomain());
        values.put("groups", sorted(member.groups()));
        var roles =
                member.roles().stream()
                        .filter(role -> !role.matches("database(-leader|-standby|-voter)?"));
        values.put("roles", sorted(roles.toList()));
        return values;
    }

    private static Map<String, String> certificate(Certificate certificate) {
        var values = flat(certificate.description(), Map.of(), Map.of());
        values.put("name", certificate.name());
        values.put("type", certificate.type());
        values.put("restricted", Boolean.toString(certificate.restricted()));
        values.put("projects", sorted(certificate.projects()));
        return values;
    }

    /// Flattens an instance's own settings, without those of its profiles. Returns no values for an
    /// instance on an unreachable member, which the server lists without its configuration.
    private static Map<String, String> instance(Instance instance) {
        if (instance.statusCode() == StatusCode.ERROR && instance.config().isEmpty()) {
            return Map.of();
        }
        var values = flat(instance.description(), instance.config(), instance.devices());
        values.put(STATUS, instance.status());
        values.put("location", instance.location());
        values.put("profiles", String.join(", ", instance.profiles()));
        values.put("ephemeral", instance.ephemeral() ? "true" : "");
        values.values().removeIf(String::isEmpty);
        return values;
    }

    private static Map<String, String> flat(SharedConfig fields) {
        var all = fields.asProfileUpdate();
        var values = flat(all.description(), all.config(), all.devices());
        fields.lists().forEach((name, items) -> values.put(name, String.join("; ", items)));
        return values;
    }

    private static Map<String, String> flat(
            String description,
            Map<String, String> config,
            Map<String, Map<String, String>> devices) {
        var values = new HashMap<>(config);
        values.keySet().removeIf(key -> NOISE.stream().anyMatch(key::startsWith));
        values.put("description", description);
        devices.forEach((name, device) ->
                device.forEach((key, value) -> values.put("devices." + name + "." + key, value)));
        return values;
    }

    private static String sorted(List<String> names) {
        return names.stream().sorted().collect(Collectors.joining(", "));
    }

    /// Describes the change of one key, without its values if they are secret. Accepts raw values
    /// as well as already masked ones.
    static ValueChange change(String key, String before, String after) {
        if (SecretFilter.hides(key, before)
                || SecretFilter.hides(key, after)
                || SecretFilter.value(before).equals(SecretFilter.value(after))) {
            return new ValueChange(key, "", "", true);
        }
        return new ValueChange(key, SecretFilter.value(before), SecretFilter.value(after), false);
    }
}
