package dev.pileus.model.forecast;

import dev.pileus.api.Certificate;
import dev.pileus.api.Cluster;
import dev.pileus.api.ClusterMember;
import dev.pileus.api.Image;
import dev.pileus.api.Instance;
import dev.pileus.api.Json;
import dev.pileus.api.MemberState;
import dev.pileus.api.Network;
import dev.pileus.api.Operation;
import dev.pileus.api.Profile;
import dev.pileus.api.Project;
import dev.pileus.api.Server;
import dev.pileus.api.StatusCode;
import dev.pileus.api.StoragePool;
import dev.pileus.api.Warning;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Observations;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.UnreadPart;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/// A cluster as a test wants it, member by member and instance by instance.
public final class Scene {
    private final Software software;
    private final List<String> extensions = new ArrayList<>();
    private final Map<String, String> serverConfig = new HashMap<>();
    private final Map<String, Map<String, Object>> members = new LinkedHashMap<>();
    private final List<Instance> instances = new ArrayList<>();
    private final List<Image> images = new ArrayList<>();
    private final Map<String, MemberImage.MemberLoad> loads = new HashMap<>();
    private final List<StoragePool> pools = new ArrayList<>();
    private final Map<String, List<String>> holders = new HashMap<>();
    private final List<Operation> operations = new ArrayList<>();
    private final List<Certificate> certificates = new ArrayList<>();
    private final List<UnreadPart> unread = new ArrayList<>();
    private final List<Warning> warnings = new ArrayList<>();
    private Link link = new Link.Connected("https://m1:8443", true);
    private boolean clustered = true;
    private String contact = "";
    private boolean restricted;
    private boolean showsAddresses;
    private final Map<String, Reachability> reachability = new HashMap<>();
    private final Map<String, String> otherLeaders = new HashMap<>();
    private final Set<UnreadPart.Part> pending = new HashSet<>();
    private final List<Network> networks = new ArrayList<>();
    private final List<Profile> profiles = new ArrayList<>();
    private final List<Project> projects = new ArrayList<>();

    private Scene(Software software) {
        this.software = software;
        extensions.addAll(software.extensions());
    }

    /// The first member leads, up to three vote, two more are stand-bys.
    public static Scene of(Software software, String... names) {
        var scene = new Scene(software);
        for (int i = 0; i < names.length; i++) {
            scene.members.put(names[i], member(names[i], roles(i, names.length)));
        }
        return scene;
    }

    private static List<String> roles(int index, int size) {
        int voters = size < 3 ? 1 : 3;
        if (index == 0) {
            return List.of("database-leader", "database");
        }
        if (index < voters) {
            return List.of("database");
        }
        return index < voters + 2 ? List.of("database-standby") : List.of();
    }

    private static Map<String, Object> member(String name, List<String> roles) {
        var member = new HashMap<String, Object>();
        member.put("server_name", name);
        member.put("url", "https://" + name + ":8443");
        member.put("status", "Online");
        member.put("architecture", "x86_64");
        member.put("roles", roles);
        member.put("failure_domain", "default");
        member.put("groups", List.of("default"));
        return member;
    }

    /// Has the server say that it is clustered, and show its address as it does to administrators.
    public Scene administered() {
        showsAddresses = true;
        return config("cluster.https_address", "m1:8443");
    }

    public Scene extension(String... names) {
        extensions.addAll(List.of(names));
        return this;
    }

    public Scene standalone() {
        clustered = false;
        return this;
    }

    /// With another value in a member.
    ///
    /// @param key as in the JSON of a member
    public Scene member(String name, String key, Object value) {
        members.computeIfAbsent(name, missing -> member(missing, List.of())).put(key, value);
        return this;
    }

    public Scene status(String status, String... names) {
        List.of(names).forEach(name -> member(name, "status", status));
        return this;
    }

    public Scene groups(String name, String... groups) {
        return member(name, "groups", List.of(groups));
    }

    public Scene scheduler(String name, String value) {
        return member(name, "config", Map.of("scheduler.instance", value));
    }

    public Scene running(String location, String... names) {
        List.of(names).forEach(name -> add(Guest.running(name).on(location)));
        return this;
    }

    public Scene stopped(String location, String... names) {
        List.of(names).forEach(name -> add(Guest.stopped(name).on(location)));
        return this;
    }

    public Scene add(Guest guest) {
        instances.add(guest.instance());
        return this;
    }

    public Scene operation(String location, String description) {
        return operation(location, description, Map.of());
    }

    public Scene operation(Operation operation) {
        operations.add(operation);
        return this;
    }

    /// Somebody whom the cluster trusts.
    ///
    /// @param type `client` or `server`
    public Scene certificate(String type, String name) {
        certificates.add(new Certificate(name, type, false, List.of(), "", "", "of " + name));
        return this;
    }

    public Scene certificate(Certificate entry) {
        certificates.add(entry);
        return this;
    }

    public Scene evacuating(String location, String progress) {
        return operation(
                location, "Evacuating cluster member", Map.of("evacuation_progress", progress));
    }

    private Scene operation(String location, String description, Map<String, String> metadata) {
        operations.add(
                Json.mapper()
                        .convertValue(
                                Map.of(
                                        "id",
                                        "op" + operations.size(),
                                        "class",
                                        "task",
                                        "description",
                                        description,
                                        "status_code",
                                        StatusCode.RUNNING,
                                        "metadata",
                                        metadata,
                                        "location",
                                        location),
                                Operation.class));
        return this;
    }

    public Scene warning(String member, String type) {
        warnings.add(
                Json.mapper()
                        .convertValue(
                                Map.of("location", member, "type", type, "status", "new"),
                                Warning.class));
        return this;
    }

    public Scene config(String key, String value) {
        serverConfig.put(key, value);
        return this;
    }

    public Scene unread(UnreadPart.Part part, String reason) {
        unread.add(new UnreadPart(part, Trouble.refused(500, reason)));
        return this;
    }

    public Scene connectedAt(String member, String endpoint) {
        contact = member;
        link = new Link.Connected(endpoint, true);
        return this;
    }

    public Scene interrupted(Trouble trouble) {
        link = new Link.Interrupted(trouble, Instant.EPOCH);
        return this;
    }

    /// An image, and the members that have a copy of it.
    public Scene image(String fingerprint, String... members) {
        images.add(Json.mapper().convertValue(Map.of("fingerprint", fingerprint), Image.class));
        holders.put(fingerprint, List.of(members));
        return this;
    }

    /// Adds an image as Incus 6 and LXD list it over the network, without the members that store
    /// it.
    public Scene unlocatedImage(String fingerprint) {
        image(fingerprint).holders.clear();
        return this;
    }

    public Scene profile(String name) {
        profiles.add(
                Json.mapper()
                        .convertValue(Map.of("name", name, "project", "default"), Profile.class));
        return this;
    }

    public Scene profile(Profile profile) {
        profiles.add(profile);
        return this;
    }

    /// Adds a profile that attaches a volume, which therefore cannot move with its instances.
    public Scene volumeInProfile(String pool, String volume) {
        var disk = Map.of("type", "disk", "pool", pool, "source", volume, "path", "/shared");
        return profile(
                new Profile("shared", "", Map.of(), Map.of("shared", disk), List.of(), "default"));
    }

    public Scene pool(String name, String driver) {
        return pool(name, driver, Map.of());
    }

    public Scene pool(String name, String driver, Map<String, String> config) {
        pools.add(new StoragePool(config, "", name, driver, List.of(), "Created", List.of()));
        return this;
    }

    /// Adds a pool with the URLs of its volumes.
    public Scene poolWith(String name, String driver, String... usedBy) {
        pools.add(
                new StoragePool(Map.of(), "", name, driver, List.of(usedBy), "Created", List.of()));
        return this;
    }

    /// Gives a member four threads, 128 GiB of memory and a pool `local` of 1,000 GiB.
    public Scene uses(String member, long memoryGib, long poolGib) {
        loads.put(
                member,
                new MemberImage.MemberLoad(
                        OptionalDouble.of(1),
                        4,
                        memoryGib << 30,
                        128L << 30,
                        Optional.empty(),
                        Map.of("local", new MemberState.Usage(poolGib << 30, 1000L << 30))));
        return this;
    }

    public Scene reach(Reachability evidence, String... names) {
        List.of(names).forEach(name -> reachability.put(name, evidence));
        return this;
    }

    /// Switched off, whatever their status says.
    public Scene silent(String... names) {
        return reach(
                Reachability.silent(Reachability.Probe.REQUEST, Optional.of(Instant.EPOCH)), names);
    }

    public Scene justSilent(String... names) {
        return reach(Reachability.failing(Instant.EPOCH), names);
    }

    public Scene namesLeader(String member, String leader) {
        otherLeaders.put(member, leader);
        return this;
    }

    public Scene pending(UnreadPart.Part part) {
        pending.add(part);
        return this;
    }

    /// As seen with a certificate that is limited to projects.
    public Scene restricted() {
        restricted = true;
        return this;
    }

    public Scene network(String name, String type) {
        networks.add(
                Json.mapper()
                        .convertValue(
                                Map.of("name", name, "type", type, "project", "default"),
                                Network.class));
        return this;
    }

    public Scene bridge(String name, Map<String, String> config) {
        networks.add(
                Json.mapper()
                        .convertValue(
                                Map.of(
                                        "name", name, "type", "bridge", "project", "default",
                                        "config", config),
                                Network.class));
        return this;
    }

    /// A restricted project that may use these cluster groups only.
    public Scene projectOn(String name, String groups) {
        return project(name, Map.of("restricted", "true", "restricted.cluster.groups", groups));
    }

    public Scene project(String name, Map<String, String> config) {
        projects.add(
                Json.mapper().convertValue(Map.of("name", name, "config", config), Project.class));
        return this;
    }

    public ClusterImage imageWithCertificate(String certificate) {
        var image = image();
        ObjectNode server = Json.mapper().valueToTree(image.server());
        server.withObjectProperty("environment").put("certificate_fingerprint", certificate);
        return new ClusterImage(
                image.takenAt(),
                image.link(),
                Json.mapper().treeToValue(server, Server.class),
                image.cluster(),
                image.members(),
                image.groups(),
                image.instances(),
                image.operations(),
                image.warnings(),
                image.certificates(),
                image.unread(),
                image.definitions(),
                image.pending(),
                image.observations());
    }

    public ClusterImage image() {
        return new ClusterImage(
                Instant.EPOCH,
                link,
                server(),
                new Cluster(clustered ? "m1" : "", clustered, List.of()),
                members.values().stream().map(this::image).toList(),
                List.of(),
                instances,
                operations,
                warnings,
                certificates,
                unread,
                new ClusterDefinitions(pools, networks, images, holders, profiles, projects),
                pending,
                Observations.NONE);
    }

    private MemberImage image(Map<String, Object> json) {
        var member = Json.mapper().convertValue(json, ClusterMember.class);
        var listed = new MemberImage(member, Optional.empty(), List.of(), Optional.empty());
        return new MemberImage(
                member,
                Optional.ofNullable(loads.get(listed.name())),
                List.of(),
                Optional.empty(),
                reachability.getOrDefault(listed.name(), listed.reachability()),
                Optional.ofNullable(otherLeaders.get(listed.name())));
    }

    private Server server() {
        return Json.mapper()
                .convertValue(
                        Map.of(
                                "config", serverConfig,
                                "api_extensions", extensions,
                                "environment",
                                        Map.of(
                                                "server",
                                                software.server(),
                                                "server_name",
                                                contact,
                                                "server_clustered",
                                                restricted || showsAddresses)),
                        Server.class);
    }
}
