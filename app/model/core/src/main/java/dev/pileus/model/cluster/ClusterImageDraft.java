package dev.pileus.model.cluster;

import dev.pileus.api.Certificate;
import dev.pileus.api.Cluster;
import dev.pileus.api.ClusterGroup;
import dev.pileus.api.Instance;
import dev.pileus.api.Operation;
import dev.pileus.api.Server;
import dev.pileus.api.Warning;
import dev.pileus.model.cluster.UnreadPart.Part;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A mutable builder for the next cluster image. A part that is set to an equal value keeps its old
/// object, which makes computing the delta cheap.
public final class ClusterImageDraft {
    private Instant takenAt;
    private Link link;
    private Server server;
    private Cluster cluster;
    private List<MemberImage> members;
    private List<ClusterGroup> groups;
    private List<Instance> instances;
    private List<Operation> operations;
    private List<Warning> warnings;
    private List<Certificate> certificates;
    private List<UnreadPart> unread;
    private ClusterDefinitions definitions;
    private Set<Part> pending;
    private Observations observations;

    public ClusterImageDraft(ClusterImage image) {
        takenAt = image.takenAt();
        link = image.link();
        server = image.server();
        cluster = image.cluster();
        members = image.members();
        groups = image.groups();
        instances = image.instances();
        operations = image.operations();
        warnings = image.warnings();
        certificates = image.certificates();
        unread = image.unread();
        definitions = image.definitions();
        pending = image.pending();
        observations = image.observations();
    }

    public ClusterImage image() {
        return new ClusterImage(
                takenAt,
                link,
                server,
                cluster,
                members,
                groups,
                instances,
                operations,
                warnings,
                certificates,
                unread,
                definitions,
                pending,
                observations);
    }

    public void observe(Record value) {
        observations = observations.with(value);
    }

    public void takenAt(Instant time) {
        takenAt = time;
    }

    public Link link() {
        return link;
    }

    public void link(Link now) {
        link = now;
    }

    public void server(Server now) {
        server = now;
    }

    public void cluster(Cluster now) {
        cluster = now;
    }

    public void members(List<MemberImage> now) {
        members = sameIfEqual(members, now);
    }

    public void groups(List<ClusterGroup> now) {
        groups = sameIfEqual(groups, now);
    }

    public List<Instance> instances() {
        return instances;
    }

    public void instances(List<Instance> now) {
        instances = sameIfEqual(instances, now);
    }

    public void operations(List<Operation> now) {
        operations = sameIfEqual(operations, now);
    }

    public void warnings(List<Warning> now) {
        warnings = sameIfEqual(warnings, now);
    }

    public void certificates(List<Certificate> now) {
        certificates = sameIfEqual(certificates, now);
    }

    public void definitions(UnaryOperator<ClusterDefinitions> change) {
        var now = change.apply(definitions);
        definitions = definitions.equals(now) ? definitions : now;
    }

    private void attempted(Part part) {
        if (pending.contains(part)) {
            pending = pending.stream().filter(each -> each != part).collect(Collectors.toSet());
        }
    }

    public void read(Part part) {
        attempted(part);
        unread = unread.stream().filter(each -> each.part() != part).toList();
    }

    public void unread(Part part, Trouble trouble) {
        attempted(part);
        var others = unread.stream().filter(each -> each.part() != part);
        unread =
                Stream.concat(others, Stream.of(new UnreadPart(part, trouble)))
                        .sorted(Comparator.comparing(UnreadPart::part))
                        .toList();
    }

    private static <T> List<T> sameIfEqual(List<T> before, List<T> now) {
        return before.equals(now) ? before : now;
    }
}
