package dev.pileus.model.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.ConfigUpdate;
import dev.pileus.api.Image.ImageUpdate;
import dev.pileus.api.InstanceSource;
import dev.pileus.api.MemberUpdate;
import dev.pileus.api.NewInstance;
import dev.pileus.api.Product;
import dev.pileus.api.Profile.ProfileUpdate;
import dev.pileus.client.ServerApi;
import dev.pileus.model.access.ClientRestriction;
import dev.pileus.model.access.ClientRevocation;
import dev.pileus.model.access.ClientScope;
import dev.pileus.model.access.OpenToken;
import dev.pileus.model.access.TrustTokenPlan;
import dev.pileus.model.access.TrustTokenRevocation;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.config.ConfigSave;
import dev.pileus.model.definitions.DefinitionRequest;
import dev.pileus.model.definitions.ImageImport;
import dev.pileus.model.definitions.ImageNaming;
import dev.pileus.model.definitions.VolumeChange;
import dev.pileus.model.instances.InstanceCreation;
import dev.pileus.model.instances.InstanceDeletion;
import dev.pileus.model.instances.InstanceEdit;
import dev.pileus.model.internal.definitions.ResourceCreation;
import dev.pileus.model.internal.definitions.ResourceDeletion;
import dev.pileus.model.internal.edits.SharedEdit;
import dev.pileus.model.internal.edits.SharedWrite;
import dev.pileus.model.internal.network.ForwardKind;
import dev.pileus.model.internal.network.JsonFields;
import dev.pileus.model.internal.network.acl.AclRule;
import dev.pileus.model.internal.network.acl.NetworkAcl;
import dev.pileus.model.internal.network.acl.NetworkAclKind;
import dev.pileus.model.internal.readback.ResultFinding;
import dev.pileus.model.internal.readback.ResultReport;
import dev.pileus.model.internal.resource.Editable;
import dev.pileus.model.internal.resource.KindReview;
import dev.pileus.model.internal.resource.ResourceKinds;
import dev.pileus.model.join.TokenRevocation;
import dev.pileus.model.members.MemberEdit;
import dev.pileus.model.plan.StockCommands;
import dev.pileus.model.settings.SettingCatalog;
import dev.pileus.model.settings.SettingChange;
import dev.pileus.model.settings.SettingsPlan;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.store.Peers;
import dev.pileus.model.store.Subject;
import dev.pileus.model.text.Phrase;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealLxd;
import dev.pileus.testkit.RealPileus;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs plans with values that servers respell, fill in or hide, and expects no difference.
@RealContainers
@Timeout(900)
class StoredResultsIT {
    private static final ClusterOptions ONE = ClusterOptions.size(1).inNamespaces();
    private static final StockCommands COMMANDS = new StockCommands(Product.INCUS, "");
    private static final Entity.Network BRIDGE = new Entity.Network("default", "br0");
    private static final Entity.StoragePool POOL = new Entity.StoragePool("fast");
    private static final InstanceKey WEB = new InstanceKey("default", "web");

    @TempDir Path folder;
    private final SoftAssertions softly = new SoftAssertions();

    @Test
    @RealIncus
    void findsNoDifferenceOnIncus() throws Exception {
        try (var cluster = IncusCluster.start(ONE)) {
            check(cluster);
        }
    }

    @Test
    @RealLxd
    void findsNoDifferenceOnLxd() throws Exception {
        try (var cluster = LxdCluster.start(ONE)) {
            check(cluster);
        }
    }

    @Test
    @RealPileus
    void findsNoDifferenceOnPileus() throws Exception {
        try (var cluster = PileusCluster.start(ONE)) {
            check(cluster);
        }
    }

    private void check(RealCluster cluster) throws Exception {
        try (var console = new LiveRequests(Peers.overSocket(cluster, "m1"))) {
            var session = new Session(console);
            session.settings();
            session.members();
            session.definitions();
            session.networkItems();
            session.instances();
            session.images();
            session.deletions();
            session.tokens();
            ownAccess(cluster, console);
        }
        softly.assertAll();
    }

    /// A console that gives up its own rights can no longer read the result.
    private void ownAccess(RealCluster cluster, LiveRequests admin) throws Exception {
        for (boolean revokes : List.of(false, true)) {
            try (var own = new LiveRequests(Peers.overHttps(cluster, "m1"))) {
                var fingerprint = own.client.certificate().orElseThrow().hex();
                var change =
                        new ClientRestriction.Change(
                                fingerprint,
                                ClientScope.FULL,
                                ClientScope.only(List.of("default")));
                new Session(own)
                        .run(
                                revokes
                                        ? new ClientRevocation(
                                                fingerprint,
                                                "test",
                                                true,
                                                List.of(),
                                                List.of(),
                                                COMMANDS)
                                        : new ClientRestriction(
                                                change, "test", true, List.of(), List.of(),
                                                COMMANDS));
                if (!revokes) {
                    new Session(admin)
                            .run(
                                    new ClientRevocation(
                                            fingerprint,
                                            "test",
                                            false,
                                            List.of(),
                                            List.of(),
                                            COMMANDS));
                }
            }
        }
    }

    private final class Session {
        private final LiveRequests console;
        private final ServerApi server;

        Session(LiveRequests console) {
            this.console = console;
            this.server = console.client;
        }

        void run(PlannedChange plan) {
            var outcome = console.attempt(plan);
            softly.assertThat(
                            ResultReport.in(outcome.remarks()).stream()
                                    .flatMap(report -> report.findings().stream())
                                    .map(ResultFinding::kind)
                                    .distinct())
                    .as(
                            "%s: %s",
                            plan.sheet(PlanCase.ENGLISH).title(),
                            LiveRequests.said(outcome.remarks()))
                    .containsExactly(ResultFinding.Kind.HOLDS);
        }

        void settings() {
            var catalog =
                    SettingCatalog.of(
                            server.server().configKeys(console.image().server()),
                            console.image().capabilities());
            var awkward =
                    """
                    user.note=on images.auto_update_cached=no images.auto_update_cached=1
                    core.https_allowed_credentials=yes core.https_allowed_credentials=off
                    cluster.max_standby=0 cluster.max_standby=2 core.bgp_asn=0 core.syslog_socket=no
                    core.trust_password=hunter2 core.trust_password= candid.expiry=3600
                    acme.agree_tos=True acme.agree_tos= acme.challenge=HTTP-01 acme.http.port=:80
                    loki.loglevel=info loki.types=lifecycle,logging logging.one.logging.level=info
                    logging.one.target.retry=3 logging.one.target.facility=daemon
                    logging.one.types=lifecycle,logging oidc.scopes=openid,_offline_access
                    network.hwaddr_pattern=10:66:6a:xx:xx:xx user.note=
                    """;
            for (var setting : awkward.split("\\s+", 0)) {
                var parts = setting.split("=", 2);
                catalog.find(parts[0])
                        .ifPresent(key ->
                                set(
                                        key.local() ? "m1" : "",
                                        parts[0],
                                        parts[1].replace(",_", ", ")));
            }
        }

        private void set(String member, String key, String value) {
            var before = server.server().get(member).value().config().getOrDefault(key, "");
            run(
                    new SettingsPlan(
                            List.of(new SettingChange(member, key, before, value)),
                            List.of(),
                            List.of(),
                            List.of(),
                            false,
                            COMMANDS));
        }

        void members() {
            run(console.plan(new GroupRequest.Create("gpu", " fast ", List.of("m1"))));
            console.awaitImage(image -> image.group("gpu").isPresent());
            run(
                    console.plan(
                            new GroupRequest.Edit(
                                    "gpu", "big", Optional.of(""), List.of(), List.of())));
            console.awaitImage(image -> image.group("big").isPresent());
            editMember(old ->
                    new MemberUpdate(
                            old.roles(),
                            "rack 1",
                            "ラック ",
                            Map.of("user.a", "b, c"),
                            List.of("default")));
            editMember(old ->
                    new MemberUpdate(
                            old.roles(), "default", "", Map.of(), List.of("big", "default")));
            run(console.plan(new GroupRequest.Delete("big")));
            var present = server.members().get("m1");
            save(
                    new ConfigChange.OfMember(
                            new Entity.Member("m1"),
                            present.value().writable().withFailureDomain("b"),
                            present.etag()));
        }

        private void editMember(UnaryOperator<MemberUpdate> edit) {
            var before = server.members().get("m1").value().writable();
            run(
                    new MemberEdit(
                            List.of(new MemberEdit.Change("m1", before, edit.apply(before))),
                            COMMANDS,
                            false,
                            List.of(),
                            List.of()));
        }

        private void save(ConfigChange change) {
            run(new ConfigSave("yaml", new ConfigWrite(change), List.of()));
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
            save(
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
            save(
                    new ConfigChange.OfPool(
                            POOL, new ConfigUpdate("ssd", Map.of("user.a", " 1 ")), ""));
            run(
                    console.plan(
                            new DefinitionChange.CreateProject(
                                    "shop", "", Map.of("features.images", "no", "user.b", ""))));
            save(
                    new ConfigChange.OfProject(
                            new Entity.Project("shop"),
                            new ConfigUpdate(
                                    "x",
                                    Map.of("features.profiles", "true", "limits.memory", "1GB")),
                            ""));
            run(console.plan(new DefinitionChange.CreateProfile("default", "front", "two\nlines")));
            var nic =
                    Map.of(
                            "type",
                            "nic",
                            "network",
                            "br0",
                            "hwaddr",
                            "10:66:6A:AA:BB:CC",
                            "mtu",
                            "");
            edit(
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
            run(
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

        private <S extends Subject, T, U extends Record> void edit(
                Editable<S, T, U> kind, S subject, U update) {
            var changes =
                    kind.fields(kind.get(server, subject).value()).changesTo(kind.toFields(update));
            run(
                    new SharedEdit(
                            new SharedWrite<>(kind, subject, changes, Optional.empty()),
                            List.of(),
                            List.of(),
                            KindReview.NONE,
                            ""));
        }

        private void create(Subject subject, Record content) {
            run(
                    new ResourceCreation(
                            List.of(new ResourceCreation.Item(subject, content)),
                            COMMANDS,
                            KindReview.NONE));
        }

        private void delete(Subject subject) {
            run(new ResourceDeletion(Map.of(subject, 0), COMMANDS, KindReview.NONE, List.of()));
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
            create(
                    forward,
                    new ForwardKind.Update(
                            " web ", Map.of("target_address", "FD42:0:0:1::0003"), List.of(port)));
            edit(
                    ForwardKind.INSTANCE,
                    forward,
                    new ForwardKind.Update(
                            "", Map.of(), List.of(port.with("listen_port", "81 ,82"), port)));
            delete(forward);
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
                create(acl, new NetworkAcl.Update("", List.of(rule), List.of(), Map.of()));
                edit(
                        NetworkAclKind.INSTANCE,
                        acl,
                        new NetworkAcl.Update("x", List.of(), List.of(rule), Map.of()));
                delete(acl);
            }
        }

        void instances() {
            var wanted =
                    new NewInstance(
                            "web",
                            "",
                            "",
                            InstanceSource.image(RealCluster.IMAGE),
                            Map.of("user.a", "1", "user.b", "", "image.os", "other"),
                            Map.of(),
                            null,
                            false,
                            false,
                            "",
                            false);
            run(new InstanceCreation("default", wanted, "m1", true, COMMANDS));
            editInstance(InstanceEdit.Kind.SNAPSHOT, "s1");
            var subject = new Entity.Instance("default", "web");
            var present = server.instances().get("default", "web").value();
            var config = new HashMap<>(present.config());
            config.putAll(Map.of("user.a", "", "boot.autostart", "0"));
            save(new ConfigChange.OfInstance(subject, present.writable().withConfig(config), ""));
            editInstance(InstanceEdit.Kind.REVERT, "s1");
            editInstance(InstanceEdit.Kind.FORGET, "s1");
            console.awaitImage(image -> image.instance(WEB).isPresent());
            run(
                    console.plan(
                            new ScheduleRequest(
                                    subject,
                                    Map.of(
                                            "snapshots.schedule",
                                            "@daily, @weekly",
                                            "snapshots.expiry",
                                            "1w"))));
            volumes();
            run(
                    new InstanceDeletion(
                            List.of(new InstanceDeletion.Doomed(WEB, true, false, List.of())),
                            COMMANDS));
        }

        private void editInstance(InstanceEdit.Kind kind, String name) {
            run(new InstanceEdit(kind, List.of(WEB), name, List.of(), COMMANDS));
        }

        private void volumes() {
            var volume = VolumeChange.fresh("default", "data", "", "filesystem").on("m1");
            for (var step :
                    List.of(
                            "CREATE m1 -",
                            "ATTACH default/web /data",
                            "DETACH default/web -",
                            "SNAPSHOT s1 -",
                            "REVERT s1 -",
                            "FORGET s1 -",
                            "COPY m1 fast/copy",
                            "DELETE - -")) {
                var words = step.split(" ", 3);
                run(
                        new VolumeChange(
                                VolumeChange.Kind.valueOf(words[0]),
                                "fast",
                                volume,
                                words[1],
                                words[2],
                                COMMANDS));
            }
            server.volumes()
                    .delete(
                            "fast",
                            VolumeChange.fresh("default", "copy", "", "filesystem").on("m1"));
        }

        void images() {
            var image = server.images().list("default").getFirst();
            var subject = new Entity.Image("default", image.fingerprint());
            run(new ImageNaming(subject, "base/1.0", false, COMMANDS));
            run(new ImageNaming(subject, "base/1.0", true, COMMANDS));
            save(
                    new ConfigChange.OfImage(
                            subject,
                            new ImageUpdate(
                                    false,
                                    Map.of("os", "other", "release", ""),
                                    true,
                                    Instant.parse("2099-01-02T03:04:05.678Z"),
                                    List.of("front", "default")),
                            ""));
            var file = folder.resolve("image.tar");
            server.images()
                    .download(
                            "default",
                            image.fingerprint(),
                            (_, input) -> assertThat(copy(input, file)).isPositive());
            delete(subject);
            run(
                    new ImageImport(
                            new ImageImport.Source.File(file, Optional.empty()),
                            "default",
                            "",
                            COMMANDS));
        }

        void deletions() {
            List.of(
                            new Entity.Profile("default", "front"),
                            new Entity.Project("shop"),
                            BRIDGE,
                            POOL)
                    .forEach(this::delete);
        }

        void tokens() {
            run(
                    new TrustTokenPlan(
                            "laptop",
                            ClientScope.only(List.of("default")),
                            Phrase.verbatim(""),
                            List.of(),
                            List.of(),
                            COMMANDS));
            var token =
                    OpenToken.in(console.awaitImage(image -> !OpenToken.in(image).isEmpty()))
                            .getFirst();
            run(new TrustTokenRevocation(token.operation(), "laptop", List.of(), COMMANDS));
            server.joinTokens().create("m2");
            run(new TokenRevocation("m2", COMMANDS));
        }
    }

    private static long copy(InputStream input, Path file) {
        try {
            return Files.copy(input, file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
