package dev.pileus.model.cluster;

import dev.pileus.api.Certificate;
import dev.pileus.api.Cluster;
import dev.pileus.api.ClusterGroup;
import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.Operation;
import dev.pileus.api.Server;
import dev.pileus.api.Warning;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.server.Capabilities;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// An immutable snapshot of everything that the console knows about one cluster.
///
/// @param takenAt when the newest part of it was read
/// @param link how the console is connected at that moment
/// @param members in the server's order (by internal id, which also decides ties in placement)
/// @param instances of all projects, those of offline members included
/// @param operations running and just finished ones, of all reachable members
/// @param unread parts that could not be read, each with the reason; their values are the last
///   known
/// @param definitions storage pools, networks, images, profiles and projects
/// @param pending parts whose first read has not ended; their values are empty
public record ClusterImage(
        Instant takenAt,
        Link link,
        Server server,
        Cluster cluster,
        List<MemberImage> members,
        List<ClusterGroup> groups,
        List<Instance> instances,
        List<Operation> operations,
        List<Warning> warnings,
        List<Certificate> certificates,
        List<UnreadPart> unread,
        ClusterDefinitions definitions,
        Set<Part> pending,
        Observations observations) {
    private static final Function<MemberImage, String> MEMBER_KEY = MemberImage::name;
    private static final Function<Instance, InstanceKey> INSTANCE_KEY = InstanceKey::of;

    public ClusterImage {
        members = IndexedList.of(members, MEMBER_KEY);
        groups = List.copyOf(groups);
        instances = IndexedList.of(instances, INSTANCE_KEY);
        operations = List.copyOf(operations);
        warnings = List.copyOf(warnings);
        certificates = List.copyOf(certificates);
        unread = List.copyOf(unread);
        pending = Set.copyOf(pending);
    }

    private static final ClusterImage NOTHING =
            new ClusterImage(
                    Instant.EPOCH,
                    new Link.Connecting(),
                    Json.mapper().convertValue(Map.of(), Server.class),
                    new Cluster("", false, List.of()),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    ClusterDefinitions.NONE,
                    EnumSet.allOf(Part.class),
                    Observations.NONE);

    /// Returns the empty image that is used before anything was read.
    public static ClusterImage nothing() {
        return NOTHING;
    }

    /// Returns whether the server information has been read.
    public boolean isRead() {
        return !server.equals(NOTHING.server);
    }

    /// Returns whether members report their load and storage pool usage (`cluster_member_state`),
    /// which LXD 5.0 does not. True while the API extensions are unknown.
    public boolean tellsLoad() {
        return capabilities().tellsLoad();
    }

    public Capabilities capabilities() {
        return Capabilities.of(server);
    }

    /// Returns whether the latest read of one part, such as the instance list, has succeeded.
    public boolean isCurrent(Part part) {
        return !pending.contains(part) && unread.stream().noneMatch(one -> one.part() == part);
    }

    /// Returns whether the console may see only some projects, and may not change members. Also
    /// inferred from missing address keys: servers show them only to administrators, and a
    /// clustered server always has one. An LXD identity must also be allowed to view everything.
    public boolean isRestricted() {
        return isRestricted(server, IdentityView.of(this), certificates);
    }

    /// Does the same without an image.
    public static boolean isRestricted(
            Server server, IdentityView.Extent view, List<Certificate> certificates) {
        boolean hidesSettings =
                server.environment().serverClustered()
                        && !server.config().containsKey("cluster.https_address")
                        && !server.config().containsKey("core.https_address");
        return hidesSettings
                || view == IdentityView.Extent.PARTIAL
                || certificates.stream()
                        .filter(Certificate::restricted)
                        .anyMatch(one -> one.fingerprint().equals(server.authUserName()));
    }

    public Optional<MemberImage> member(String name) {
        return IndexedList.of(members, MEMBER_KEY).find(name);
    }

    public List<String> memberNames() {
        return members.stream().map(MemberImage::name).toList();
    }

    /// Returns the members that vote in the database, whether they answer or not.
    public List<MemberImage> voters() {
        return members.stream().filter(one -> one.member().isVoter()).toList();
    }

    /// Returns the failure domains that have members, sorted by name.
    public List<String> failureDomains() {
        return members.stream()
                .map(one -> one.member().failureDomain())
                .distinct()
                .sorted()
                .toList();
    }

    /// Returns whether a member is in maintenance; false if there is no such member.
    public boolean isInMaintenance(String member) {
        return member(member).filter(one -> one.condition().inMaintenance()).isPresent();
    }

    /// Returns a member's number of processors; 0 if unknown.
    public int processorsOf(String member) {
        return member(member).flatMap(MemberImage::load).map(MemberLoad::processors).orElse(0);
    }

    public Optional<ClusterGroup> group(String name) {
        return groups.stream().filter(group -> group.name().equals(name)).findFirst();
    }

    /// Returns the instances of a subject. Omits those that no longer exist, and other entities.
    public List<Instance> instancesOf(Subject subject) {
        return subject.all().stream()
                .filter(Entity.Instance.class::isInstance)
                .flatMap(one -> instance(new InstanceKey(one.project(), one.name())).stream())
                .toList();
    }

    /// Returns the instances located on a member.
    public List<Instance> instancesOn(String member) {
        return instances.stream().filter(instance -> instance.location().equals(member)).toList();
    }

    /// Returns the instances grouped by member; members without any are omitted. Cheaper than
    /// calling [#instancesOn] for every member.
    public Map<String, List<Instance>> instancesByMember() {
        return instances.stream().collect(Collectors.groupingBy(Instance::location));
    }

    public Optional<Instance> instance(InstanceKey key) {
        return IndexedList.of(instances, INSTANCE_KEY).find(key);
    }

    public Optional<MemberImage> leader() {
        return members.stream().filter(member -> member.member().isLeader()).findFirst();
    }

    /// Returns a copy of this snapshot in which the value replaces the observation of its type.
    public ClusterImage withObservation(Record value) {
        var draft = new ClusterImageDraft(this);
        draft.observe(value);
        return draft.image();
    }

    /// Returns a copy of this snapshot with its instance list replaced.
    public ClusterImage withInstances(List<Instance> others) {
        var draft = new ClusterImageDraft(this);
        draft.instances(others);
        return draft.image();
    }
}
