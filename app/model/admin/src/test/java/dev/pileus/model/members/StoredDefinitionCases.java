package dev.pileus.model.members;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.LiveRequests;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.definitions.DefinitionChange;
import dev.pileus.model.definitions.DefinitionRequest;
import dev.pileus.model.networks.ForwardKind;
import dev.pileus.model.networks.JsonFields;
import dev.pileus.model.networks.acl.AclRule;
import dev.pileus.model.networks.acl.NetworkAcl;
import dev.pileus.model.networks.acl.NetworkAclKind;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.edits.ConfigChange;
import java.util.List;
import java.util.Map;

/// Pools, networks, projects, profiles, forwards and ACLs, for [StoredResultsIT].
record StoredDefinitionCases(StoredSession session, LiveRequests console, ServerApi server) {
    private static final Entity.Network BRIDGE = new Entity.Network("default", "br0");
    private static final Entity.StoragePool POOL = new Entity.StoragePool("fast");

    StoredDefinitionCases(StoredSession session) {
        this(session, session.console(), session.console().client);
    }

    void definitions() {
        define(
                DefinitionRequest.Kind.POOL,
                "",
                "fast",
                "dir",
                Map.of("user.tier", "10MiB"),
                Map.of("source", ""));
        define(
                DefinitionRequest.Kind.NETWORK,
                "default",
                "br0",
                "bridge",
                Map.of("ipv4.address", "auto", "ipv6.address", "none"),
                Map.of());
        session.save(
                new ConfigChange.OfNetwork(
                        BRIDGE,
                        new ConfigUpdate(
                                "lan ",
                                Map.of(
                                        "ipv4.address",
                                        "10.99.0.1/24",
                                        "ipv6.address",
                                        "FD42:0:0:1::1/64",
                                        "dns.domain",
                                        "")),
                        ""));
        session.save(
                new ConfigChange.OfPool(
                        POOL, new ConfigUpdate("ssd", Map.of("user.a", " 1 ")), ""));
        session.run(
                console.plan(
                        new DefinitionChange.CreateProject(
                                "shop", "", Map.of("features.images", "no", "user.b", ""))));
        session.save(
                new ConfigChange.OfProject(
                        new Entity.Project("shop"),
                        new ConfigUpdate(
                                "x",
                                Map.of(
                                        "features.images",
                                        "no",
                                        "features.profiles",
                                        "true",
                                        "limits.memory",
                                        "1GB")),
                        ""));
        session.run(
                console.plan(new DefinitionChange.CreateProfile("default", "front", "two\nlines")));
        var nic = Map.of("type", "nic", "network", "br0", "hwaddr", "10:66:6A:AA:BB:CC", "mtu", "");
        session.edit(
                ResourceKinds.PROFILE,
                new Entity.Profile("default", "front"),
                new ProfileUpdate(
                        "",
                        Map.of("boot.autostart", "YES", "user.data", "a\nb\n"),
                        Map.of("eth0", nic)));
    }

    private void define(
            DefinitionRequest.Kind kind,
            String project,
            String name,
            String type,
            Map<String, String> config,
            Map<String, String> own) {
        session.run(
                console.plan(
                        new DefinitionChange.Define(
                                new DefinitionRequest(
                                        kind,
                                        project,
                                        name,
                                        type,
                                        "",
                                        config,
                                        Map.of("m1", own),
                                        false,
                                        List.of()))));
    }

    void networkItems() {
        var forward = new ForwardKind.Id("default", "br0", "2001:db8::7", "m1");
        var port =
                new JsonFields(
                        Map.of(
                                "protocol",
                                "tcp",
                                "listen_port",
                                "80, 443",
                                "target_address",
                                "FD42:0:0:1:0::2",
                                "description",
                                " "),
                        Map.of());
        session.create(
                forward,
                new ForwardKind.Update(
                        " web ", Map.of("target_address", "FD42:0:0:1::0003"), List.of(port)));
        session.edit(
                ForwardKind.INSTANCE,
                forward,
                new ForwardKind.Update(
                        "", Map.of(), List.of(port.with("listen_port", "81 ,82"), port)));
        session.delete(forward);
        if (NetworkAclKind.INSTANCE.isSupported(console.image())) {
            var acl = new NetworkAcl.Id("default", "guard");
            var values =
                    Map.of(
                            "action",
                            "allow",
                            "state",
                            "enabled",
                            "protocol",
                            "tcp",
                            "source",
                            "10.0.0.2/32, 10.0.0.1/32",
                            "destination_port",
                            "443 , 80",
                            "description",
                            " a, b ");
            var rule = AclRule.of(key -> values.getOrDefault(key, ""));
            session.create(acl, new NetworkAcl.Update("", List.of(rule), List.of(), Map.of()));
            session.edit(
                    NetworkAclKind.INSTANCE,
                    acl,
                    new NetworkAcl.Update("x", List.of(), List.of(rule), Map.of()));
            session.delete(acl);
        }
    }

    void deletions() {
        List.of(new Entity.Profile("default", "front"), new Entity.Project("shop"), BRIDGE, POOL)
                .forEach(session::delete);
    }
}
