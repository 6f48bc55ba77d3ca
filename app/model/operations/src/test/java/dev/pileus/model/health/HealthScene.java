package dev.pileus.model.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.Certificate;
import dev.pileus.api.Json;
import dev.pileus.api.MemberState.PoolUsage;
import dev.pileus.api.MemberState.Usage;
import dev.pileus.api.Network;
import dev.pileus.api.Server;
import dev.pileus.api.StoragePool;
import dev.pileus.api.Warning;
import dev.pileus.model.cluster.ClusterDefinitions;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.compare.DaemonTraits;
import dev.pileus.model.compare.MemberTraits;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.forecast.Software;
import dev.pileus.model.health.checks.HealthChecks;
import dev.pileus.model.health.survey.CephSurvey;
import dev.pileus.model.health.survey.HealthSurvey;
import dev.pileus.model.health.survey.MemberFacts;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.trust.ClientCertificates;
import dev.pileus.trust.PemCertificates;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/// A healthy cluster with its survey, which a test then breaks.
public final class HealthScene {
    public static final Instant NOW = Instant.parse("2026-11-20T15:42:10Z");
    public static final long GIB = 1L << 30;

    private static final String FRESH = certificateEndingIn(Duration.ofDays(3000));

    public final Scene scene;
    public final Map<String, MemberFacts> facts = new HashMap<>();
    public final Map<String, Long> usedGib = new HashMap<>();
    public final Map<InstanceKey, Integer> backups = new HashMap<>();
    public final List<Warning> warnings = new ArrayList<>();
    public final List<Certificate> certificates = new ArrayList<>();
    public final List<StoragePool> pools = new ArrayList<>();
    public final List<Network> networks = new ArrayList<>();
    public final List<String> extensions =
            new ArrayList<>(List.of("container_backup", "cluster_healing"));
    public String certificate = FRESH;
    public boolean readsBackups = true;
    public Function<ClusterImage, CephSurvey> ceph = _ -> new CephSurvey.Unasked();

    public HealthScene(Software software, String... members) {
        scene = Scene.of(software, members).config("user.any", "");
        if (members.length == 0) {
            scene.standalone().config("core.https_address", ":8443");
            facts.put("", facts("7.0.2", "10.0", "GenuineIntel", 0, usage(10, 10)));
        }
        for (var member : members) {
            facts.put(member, facts("7.0.2", "10.0", "GenuineIntel", 0, usage(10, 10)));
            usedGib.put(member, 8L);
            certificates.add(
                    new Certificate(member, "server", false, List.of(), FRESH, "", "f" + member));
        }
        pools.add(pool("default", "dir", "Created"));
    }

    public static HealthScene ofThree() {
        return new HealthScene(Software.INCUS_NEWEST, "m1", "m2", "m3");
    }

    public static String certificateEndingIn(Duration left) {
        var made = NOW.plus(left).atZone(ZoneOffset.UTC).minusYears(10).toInstant();
        var maker = new ClientCertificates(InstantSource.fixed(made), new SecureRandom());
        return PemCertificates.text(maker.create("test").chain());
    }

    public static StoragePool pool(String name, String driver, String status) {
        return new StoragePool(Map.of(), "", name, driver, List.of(), status, List.of());
    }

    /// Both arguments are percentages.
    public static PoolUsage usage(int space, int inodes) {
        return new PoolUsage(new Usage(space * GIB, 100 * GIB), new Usage(inodes, 100));
    }

    public static MemberFacts facts(
            String version, String qemu, String vendor, int secondsAhead, PoolUsage usage) {
        return new MemberFacts(
                Optional.of(version),
                DaemonTraits.drivers("lxc | qemu", "6.0.4 | " + qemu),
                Optional.of(vendor),
                Optional.of(
                        MemberFacts.ClockOffset.of(
                                NOW, NOW.plusSeconds(secondsAhead), NOW.plusMillis(20))),
                Map.of("default", usage),
                Optional.of(MemberTraits.NONE));
    }

    public HealthScene with(Consumer<Scene> change) {
        change.accept(scene);
        return this;
    }

    /// Adds a warning that Incus 7 was recorded to give, with another status, member and entity.
    public void warn(String type, String status, String member, String url) {
        var recorded =
                Stream.of(HealthFault.FAILED_BOOT, HealthFault.FAST_CLOCK_WARNED)
                        .map(fault ->
                                FaultRecording.of(fault).metadata("/1.0/warnings?recursion=1"))
                        .flatMap(JsonNode::valueStream)
                        .filter(one -> one.get("type").asString().equals(type))
                        .map(ObjectNode.class::cast)
                        .findFirst()
                        .orElseThrow();
        recorded.put("uuid", "u" + warnings.size())
                .put("status", status)
                .put("location", member)
                .put("project", "")
                .put("entity_url", url);
        warnings.add(Json.mapper().treeToValue(recorded, Warning.class));
    }

    public ClusterImage image() {
        var base = scene.image();
        var json = Json.mapper().<ObjectNode>valueToTree(base.server());
        extensions.forEach(json.withArrayProperty("api_extensions")::add);
        json.withObjectProperty("environment").put("certificate", certificate);
        return new ClusterImage(
                NOW,
                base.link(),
                Json.mapper().treeToValue(json, Server.class),
                base.cluster(),
                base.members().stream().map(this::loaded).toList(),
                base.groups(),
                base.instances(),
                base.operations(),
                warnings,
                certificates,
                base.unread(),
                new ClusterDefinitions(
                        pools,
                        networks,
                        List.of(),
                        Map.of(),
                        List.of(),
                        base.definitions().projects()),
                base.pending(),
                base.observations());
    }

    /// Every member has 32 GiB and four processors.
    private MemberImage loaded(MemberImage member) {
        var load =
                Optional.ofNullable(usedGib.get(member.name()))
                        .filter(_ -> member.answers())
                        .map(used ->
                                new MemberLoad(
                                        OptionalDouble.of(1),
                                        4,
                                        used * GIB,
                                        32 * GIB,
                                        Optional.empty(),
                                        Map.of()));
        return new MemberImage(
                member.member(),
                load,
                List.of(),
                member.silentSince(),
                member.reachability(),
                member.otherLeader());
    }

    public HealthReport report() {
        return report(NOW);
    }

    public HealthReport report(Instant at) {
        var image = image();
        var counts = new HashMap<InstanceKey, Integer>();
        if (readsBackups) {
            image.instances().forEach(one -> counts.put(InstanceKey.of(one), 0));
            counts.putAll(backups);
        }
        return HealthChecks.evaluate(image, new HealthSurvey(facts, counts, ceph.apply(image)), at);
    }

    /// Returns what a check says, such as `error m2, unchecked`, after checking that its texts
    /// exist.
    public String outcome(CheckCode code) {
        return outcome(code.name());
    }

    public String outcome(String code) {
        return outcome(report(NOW), code);
    }

    public static String outcome(HealthReport report, String code) {
        var words = new ArrayList<String>();
        report.findings().stream()
                .filter(one -> one.code().name().equals(code))
                .forEach(one -> {
                    Stream.of(one.message(), one.remedy().advice(), one.remedy().label())
                            .forEach(HealthScene::said);
                    one.places().forEach(place -> said(place.brief()));
                    words.add(one.severity().word() + " " + one.subject());
                });
        report.unchecked().stream()
                .filter(one -> one.code().name().equals(code))
                .forEach(one -> {
                    said(one.reason());
                    words.add("unchecked");
                });
        report.notApplicable().stream()
                .filter(one -> one.code().name().equals(code))
                .forEach(one -> {
                    said(one.reason());
                    words.add("does not apply");
                });
        report.passed().stream()
                .filter(one -> one.name().equals(code))
                .forEach(_ -> words.add("passed"));
        return String.join(", ", words);
    }

    public Finding finding(CheckCode code) {
        return report().findings().stream()
                .filter(one -> one.code() == code)
                .findFirst()
                .orElseThrow();
    }

    /// Returns the English text, after checking that it is complete in both languages.
    public static String said(Phrase phrase) {
        for (var language : Language.values()) {
            assertThat(phrase.in(new Messages(language, Clock.fixed(NOW, ZoneOffset.UTC))))
                    .isNotBlank()
                    .doesNotContain("health.", "status.", "{", "}");
        }
        return phrase.in(new Messages(Language.ENGLISH, Clock.fixed(NOW, ZoneOffset.UTC)));
    }
}
