package dev.pileus.model.repair.certificates;

import dev.pileus.api.Certificate;
import dev.pileus.api.ClusterMember;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.SampleImages;
import dev.pileus.model.change.Sources;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.connections.ConnectionBook;
import dev.pileus.model.forecast.Scene;
import dev.pileus.model.planfile.ReleasedPlans;
import dev.pileus.model.planfile.SamplePlans;
import dev.pileus.model.repair.diagnosis.DiagnosisService;
import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.HostReading;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.repair.evidence.PortReading;
import dev.pileus.model.repair.evidence.PortReading.State;
import dev.pileus.model.repair.evidence.Roster;
import dev.pileus.model.repair.wayout.DaemonRestartPlan;
import dev.pileus.model.repair.wayout.DaemonRestartRequest;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.PemCertificates;
import dev.pileus.trust.ServerCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The facts for the renewal or the restart of m2 in a cluster of three voters, which serve until a
/// test changes them.
public final class RenewalScene {
    public static final MemberCertificateRequest REQUEST = new MemberCertificateRequest("m2");
    public static final DaemonRestartRequest RESTART = new DaemonRestartRequest("m2");

    private static final Instant NOW = Instant.parse("2026-11-20T15:42:10Z");
    static final X509Certificate VALID = issued(NOW);
    static final X509Certificate EXPIRED = issued(NOW.minus(Duration.ofDays(4000)));

    public final Scene scene = SampleImages.incus();
    public final List<String> host = new ArrayList<>(List.of("unit Id=incus.service", "pid 77"));
    final Map<String, List<String>> roles =
            new HashMap<>(Map.of("m1", List.of("database", "database-leader")));

    /// The members that no forwarded request reaches, with what their own addresses show.
    public final Map<String, State> unreached = new HashMap<>();

    X509Certificate certificate = VALID;
    private final Path folder;

    public RenewalScene(Path folder) {
        this.folder = folder;
    }

    private static X509Certificate issued(Instant at) {
        return new ServerCertificates(() -> at, new SecureRandom())
                .create(List.of("host"), Set.of())
                .certificate();
    }

    void trust(String member, X509Certificate trusted) {
        var pem = PemCertificates.text(List.of(trusted));
        scene.certificate(
                new Certificate(
                        member,
                        "server",
                        false,
                        List.of(),
                        pem,
                        "",
                        Fingerprint.of(trusted).hex()));
    }

    public PlanFacts facts() throws IOException {
        return facts(REQUEST::facts);
    }

    /// Returns the facts for a restart of m2's daemon.
    public PlanFacts restartFacts() throws IOException {
        return facts((known, service, evidence) ->
                known.with(RESTART, new DaemonRestartPlan(service, "m2", evidence)));
    }

    private interface Reader {
        PlanFacts add(PlanFacts known, DiagnosisService service, ClusterEvidence evidence);
    }

    private PlanFacts facts(Reader reader) throws IOException {
        var image = SamplePlans.image(scene);
        var listed = image.members().stream().map(this::entry).toList();
        var roster = Roster.ofCluster(listed, Set.of(), NOW);
        var readings =
                roster.members().stream()
                        .map(member -> reading(MemberReading.unasked(member, roster)))
                        .toList();
        try (var connection = ReleasedPlans.unanswered(folder)) {
            var book = ConnectionBook.in(folder.resolve("console"));
            var sources =
                    new Sources(connection, "", book, ReleasedPlans.connector(), SamplePlans.CLOCK);
            return reader.add(
                    PlanFacts.of(image, ""),
                    DiagnosisService.of(sources),
                    new ClusterEvidence(roster, readings, Optional.empty(), NOW));
        }
    }

    private ClusterMember entry(MemberImage member) {
        return new ClusterMember(
                member.name(),
                "https://%s:8443".formatted(member.name()),
                true,
                "Online",
                "",
                "",
                roles.getOrDefault(member.name(), List.of("database")),
                "",
                "",
                Map.of(),
                List.of());
    }

    private MemberReading reading(MemberReading unasked) {
        var relayed = unreached.containsKey(unasked.name()) ? State.SILENT : State.SERVES;
        var port = unreached.getOrDefault(unasked.name(), State.SERVES);
        return unasked.withRelayed(new PortReading(relayed, Optional.empty(), ""))
                .with(new PortReading(port, Optional.empty(), ""))
                .with(unasked.name().equals("m2") ? hostReading() : HostReading.UNASKED);
    }

    private HostReading hostReading() {
        var pem = PemCertificates.text(List.of(certificate)).lines().map("server "::concat);
        var output =
                Stream.concat(host.stream(), pem)
                        .map(line -> "pileus:" + line + "\n")
                        .collect(Collectors.joining());
        return host.isEmpty()
                ? HostReading.NO_ACCESS
                : new HostState(output + "='cluster.https_address10.0.0.2:8443");
    }
}
