package dev.pileus.model.history.timeline;

import dev.pileus.api.Cluster;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.Server;
import dev.pileus.api.StatusCode;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Observations;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.UnreadPart;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Small cluster images for the tests of the timeline.
public final class Maps {
    static final String SECRET = "hunter2-in-user-data";

    private static final Link CONNECTED = new Link.Connected("m1:8443", true);
    private static final Server SERVER = server(Map.of("cluster.https_address", "m1:8443"));

    private Maps() {}

    private static Server server(Map<String, String> config) {
        var environment = Map.of("server", "incus", "server_clustered", true);
        return Json.mapper()
                .convertValue(Map.of("config", config, "environment", environment), Server.class);
    }

    static ClusterImage image(List<MemberImage> members, List<Instance> instances) {
        return image(CONNECTED, SERVER, members, instances, List.of());
    }

    /// Returns an image of the members m1 and m2.
    static ClusterImage image(Instance... instances) {
        return image(List.of(leader("m1"), member("m2", "Online")), List.of(instances));
    }

    static ClusterImage unread(ClusterImage image, UnreadPart.Part part) {
        var unread = List.of(new UnreadPart(part, Trouble.refused(500, "timeout")));
        return image(CONNECTED, SERVER, image.members(), image.instances(), unread);
    }

    static ClusterImage linked(ClusterImage image, Link link) {
        return image(link, SERVER, image.members(), image.instances(), List.of());
    }

    static ClusterImage restricted(ClusterImage image) {
        return image(CONNECTED, server(Map.of()), image.members(), image.instances(), List.of());
    }

    private static ClusterImage image(
            Link link,
            Server server,
            List<MemberImage> members,
            List<Instance> instances,
            List<UnreadPart> unread) {
        return new ClusterImage(
                Instant.EPOCH,
                link,
                server,
                new Cluster("m1", true, List.of()),
                members,
                List.of(),
                instances,
                List.of(),
                List.of(),
                List.of(),
                unread,
                ClusterDefinitions.NONE,
                Set.of(),
                Observations.NONE);
    }

    static MemberImage leader(String name) {
        return member(name, "Online", List.of("database-leader", "database"), "a", List.of());
    }

    static MemberImage member(String name, String status) {
        return member(name, status, List.of("database"), "a", List.of());
    }

    static MemberImage member(
            String name, String status, List<String> roles, String domain, List<String> groups) {
        var url = "https://" + name + ":8443";
        var member =
                new ClusterMember(
                        name, url, true, status, "", "", roles, domain, "", Map.of(), groups);
        return new MemberImage(member, Optional.empty(), List.of(), Optional.empty());
    }

    static Instance running(String name, String location) {
        return instance("default", name, location, StatusCode.RUNNING);
    }

    static Instance instance(String project, String name, String location, int status) {
        var text =
                switch (status) {
                    case StatusCode.RUNNING -> "Running";
                    case StatusCode.STOPPED -> "Stopped";
                    default -> "Error";
                };
        return Json.mapper()
                .convertValue(
                        Map.of(
                                "name", name,
                                "project", project,
                                "type", "container",
                                "location", location,
                                "status", text,
                                "status_code", status,
                                "config", Map.of("cloud-init.user-data", SECRET)),
                        Instance.class);
    }
}
