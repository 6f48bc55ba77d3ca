package dev.pileus.model.join;

import dev.pileus.api.HostDevices;
import dev.pileus.api.Json;
import dev.pileus.api.MemberUpdate;
import dev.pileus.api.Server;
import dev.pileus.base.Subnet;
import dev.pileus.client.Endpoint;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Observations;
import dev.pileus.model.cluster.ties.RootDisks;
import dev.pileus.model.forecast.Guest;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.hosts.HostView;
import dev.pileus.model.join.check.JoinCheck;
import dev.pileus.model.join.check.KeyChoice;
import dev.pileus.model.join.data.DataItem;
import dev.pileus.model.join.data.DataOrigins;
import dev.pileus.model.join.data.MemberRecords;
import dev.pileus.model.join.run.JoinIntent;
import dev.pileus.model.join.run.JoinJournal;
import dev.pileus.model.join.run.JoinRun;
import dev.pileus.model.join.run.MembershipTasks;
import dev.pileus.model.join.server.JoinTarget;
import dev.pileus.model.join.server.JoiningServer;
import dev.pileus.model.join.server.OwnKeys;
import dev.pileus.model.join.server.ServerSurvey;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A cluster whose `m3` is dead, and a standalone server with the host that a test describes.
public final class JoinScene {
    public static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());
    public static final MemberUpdate PLACEMENT =
            new MemberUpdate(List.of(), "rack-c", "", Map.of(), List.of("default"));

    private JoinScene() {}

    public static ClusterImage cluster(String driver) {
        return Scene.of(Software.INCUS_NEWEST, "m1", "m2", "m3")
                .status("Offline", "m3")
                .project("default", Map.of())
                .pool("data", driver)
                .pool("remote", "ceph")
                .image();
    }

    /// Returns a server whose host has printed these lines; without any, it has no shell.
    public static ServerSurvey server(
            boolean recovers, Map<String, String> config, String... lines) {
        var drivers =
                Stream.of("dir", "btrfs", "zfs", "ceph").map(name -> Map.of("Name", name)).toList();
        var told =
                Json.mapper()
                        .convertValue(
                                Map.of(
                                        "config",
                                        config,
                                        "environment",
                                        Map.of(
                                                "server",
                                                "incus",
                                                "storage_supported_drivers",
                                                drivers)),
                                Server.class);
        var empty = ClusterImage.nothing();
        var image =
                new ClusterImage(
                        Instant.EPOCH,
                        empty.link(),
                        told,
                        empty.cluster(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        ClusterDefinitions.NONE,
                        Set.of(),
                        Observations.NONE);
        var output =
                Stream.concat(
                                Stream.of(lines),
                                Stream.of(
                                        "directory /var/lib/incus",
                                        "path ABSENT - storage-pools/data",
                                        "path ABSENT - storage-pools/remote"))
                        .map(line -> "pileus:" + line)
                        .collect(Collectors.joining("\n"));
        var disks =
                List.of(
                        new HostDevices.Disk(
                                "sda",
                                1,
                                false,
                                false,
                                false,
                                List.of(new HostDevices.Partition("sda1", false))),
                        new HostDevices.Disk("sdb", 1, false, false, false, List.of()),
                        new HostDevices.Disk(
                                "sdd",
                                1,
                                false,
                                false,
                                false,
                                List.of(new HostDevices.Partition("sdd1", true))));
        return new ServerSurvey(
                image,
                Endpoint.parse("unix:/socket"),
                Optional.of(
                        new HostDevices(
                                new HostDevices.Storage(disks), HostDevices.NONE.network())),
                Map.of(
                        "eno1",
                        List.of(Subnet.of("10.0.0.4/24")),
                        "eno2",
                        List.of(Subnet.of("192.0.2.4/24"))),
                lines.length == 0 ? HostView.NONE : new HostView(output),
                recovers);
    }

    public static Guest guest(String name, String pool) {
        return Guest.running(name)
                .on("m3")
                .with("volatile.uuid", "uuid-" + name)
                .device("root", "type=disk", "path=/", "pool=" + pool);
    }

    public static DataItem item(Guest guest) {
        return new DataItem(
                DataItem.Type.INSTANCE,
                "default",
                RootDisks.pool(guest.instance()),
                guest.name(),
                guest.config().entrySet().stream()
                        .filter(entry -> entry.getKey().matches("volatile.(uuid|idmap.*)"))
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)),
                DataItem.Power.RUNNING,
                List.of(),
                guest.instance(),
                null);
    }

    public static MemberRecords records(String source, DataItem... items) {
        return new MemberRecords(
                "",
                PLACEMENT,
                new OwnKeys(Map.of("pool:data:source", source)),
                true,
                List.of(items),
                true,
                List.of());
    }

    public static JoinTarget target() {
        return new JoinTarget(
                "m3",
                new JoiningServer("unix:/socket", "c".repeat(64)),
                "",
                Map.of("pool:data:source", "/srv/data"));
    }

    /// Returns the plan for one running instance, which a join keeps and a replacement loses.
    public static MembershipPlan plan(
            MembershipRequest request, Sources sources, ClusterImage cluster) {
        boolean replaces = request instanceof MembershipRequest.Replace;
        var web = item(guest("web", "data"));
        var data =
                new DataOrigins(cluster, replaces ? List.of() : List.of(web), _ -> Optional.empty())
                        .of(List.of(web));
        var intent =
                new JoinIntent(
                        request.target(),
                        replaces,
                        null,
                        "10.0.0.4:8443",
                        OwnKeys.NONE,
                        records("", web),
                        List.of(),
                        data);
        var run =
                new JoinRun(
                        sources,
                        cluster,
                        JoinJournal.of(sources.book().directory(), cluster, "m3"),
                        intent);
        var review =
                new ServerReview(
                        server(true, Map.of()),
                        new KeyChoice(OwnKeys.NONE, OwnKeys.NONE),
                        intent.address(),
                        List.of(),
                        List.of());
        var steps =
                new MembershipSteps(run)
                        .all(
                                request,
                                review,
                                new MembershipTasks.AddDefinitions(List.of(), List.of()));
        return new MembershipPlan(
                request, List.of(), Optional.of(review), Optional.of(run), steps, false);
    }

    public static String text(JoinCheck check) {
        return check.level() + " " + ENGLISH.text(check.remark().sentences());
    }
}
