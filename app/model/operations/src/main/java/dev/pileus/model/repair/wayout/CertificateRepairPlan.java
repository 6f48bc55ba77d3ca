package dev.pileus.model.repair.wayout;

import dev.pileus.api.Product;
import dev.pileus.base.ShellWords;
import dev.pileus.client.Endpoint;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.hosts.SavedHosts;
import dev.pileus.model.repair.causes.EvidenceTexts;
import dev.pileus.model.repair.causes.OutageCauses;
import dev.pileus.model.repair.diagnosis.ClusterDiagnosis;
import dev.pileus.model.repair.diagnosis.DiagnosisService;
import dev.pileus.model.repair.diagnosis.MemberDiagnosis;
import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.repair.evidence.Roster;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.settings.certificates.AcmeStatus;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import dev.pileus.trust.ClientIdentity;
import dev.pileus.trust.Fingerprint;
import dev.pileus.trust.IdentityPem;
import dev.pileus.trust.PemCertificates;
import dev.pileus.trust.ServerCertificates;
import java.io.IOException;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Puts one valid cluster certificate on the members through their hosts: the cluster's own if it
/// is valid, and otherwise a new one. The key travels on standard input and output only.
///
/// @param fresh the new certificate; empty if a member's is copied
record CertificateRepairPlan(HostRepairSteps shared, Optional<ClientIdentity> fresh)
        implements WayOutPlan {

    static Optional<WayOut> offer(ClusterDiagnosis diagnosis) {
        var evidence = diagnosis.evidence();
        var differing =
                diagnosis.members().stream()
                        .filter(member -> member.has(OutageCauses.CERTIFICATE_DIFFERS))
                        .toList();
        boolean expiryHarms =
                diagnosis.members().stream()
                        .flatMap(member -> member.findings().stream())
                        .anyMatch(finding ->
                                finding.is(OutageCauses.CERTIFICATE_EXPIRED)
                                        && finding.tone() == Tone.DANGER);
        if (differing.isEmpty() && !expiryHarms) {
            return Optional.empty();
        }
        var members =
                evidence.certificate().filter(evidence::hasExpired).isPresent()
                        ? diagnosis.members().stream()
                                .filter(member ->
                                        Stream.of(
                                                        OutageCauses.HOST_UNREACHABLE,
                                                        OutageCauses.LEFT_OUT,
                                                        OutageCauses.NOT_THE_MEMBER,
                                                        OutageCauses.DISK_MISSING)
                                                .noneMatch(member::has))
                        : differing.stream();
        return Optional.of(
                new WayOut(
                        WayOut.Kind.CERTIFICATE,
                        members.map(MemberDiagnosis::name).toList(),
                        true));
    }

    static CertificateRepairPlan of(HostRepairSteps shared) {
        var evidence = shared.diagnosis().evidence();
        var names = new LinkedHashSet<String>();
        var addresses = new HashSet<String>();
        for (var member : evidence.members()) {
            if (member.name().matches("[\\w.-]+")) {
                names.add(member.name());
            }
            member.address()
                    .ifPresent(address ->
                            (address.ip().isPresent() ? addresses : names).add(address.host()));
        }
        var generator =
                new ServerCertificates(shared.service().sources().clock(), new SecureRandom());
        return new CertificateRepairPlan(
                shared,
                evidence.certificate()
                        .filter(evidence::hasExpired)
                        .map(_ -> generator.create(List.copyOf(names), addresses)));
    }

    private ClusterEvidence evidence() {
        return shared.diagnosis().evidence();
    }

    private X509Certificate certificate() {
        return fresh.map(ClientIdentity::certificate).or(evidence()::certificate).orElseThrow();
    }

    private Optional<MemberReading> donor() {
        return evidence().members().stream()
                .filter(member ->
                        member.state()
                                .flatMap(HostState::clusterCertificate)
                                .equals(evidence().certificate()))
                .findFirst();
    }

    private List<MemberReading> running() {
        return shared.members().stream()
                .filter(member -> member.state().filter(state -> !state.isStopped()).isPresent())
                .toList();
    }

    private String folder() {
        return shared.archive().replace("database", "certificate").replace(".tar.gz", "");
    }

    /// Returns whether clients expect another certificate, judging by this console.
    private boolean isNewToClients() {
        return fresh.isPresent()
                || (!evidence().roster().hasLeader()
                        && shared.service()
                                .sources()
                                .connection()
                                .current()
                                .pin()
                                .filter(pin -> !pin.equals(Fingerprint.of(certificate())))
                                .isPresent());
    }

    @Override
    public Optional<Remark> recheck() {
        return shared.recheck();
    }

    @Override
    public String key() {
        return "diagnosis.certificate.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(shared.way().names(), Fingerprint.of(certificate()).shortForm(), folder());
    }

    @Override
    public boolean isNoticed() {
        return true;
    }

    @Override
    public List<Remark> obstacles() {
        var obstacles =
                new ArrayList<>(
                        shared.members().stream()
                                .flatMap(member -> HostRepairSteps.obstacle(member).stream())
                                .toList());
        if (fresh.isEmpty() && donor().isEmpty()) {
            obstacles.add(new Remark(Tone.DANGER, text("noDonor")));
        }
        if (fresh.isPresent() && evidence().roster().source() == Roster.Source.ADDRESSES) {
            obstacles.add(new Remark(Tone.DANGER, text("noMembers")));
        }
        return obstacles;
    }

    @Override
    public List<Remark> cautions() {
        var missed =
                shared.diagnosis().members().stream()
                        .filter(member -> member.has(OutageCauses.HOST_UNREACHABLE))
                        .map(MemberDiagnosis::reading)
                        .toList();
        var cautions = new ArrayList<Remark>();
        if (fresh.isPresent() && !missed.isEmpty()) {
            cautions.add(
                    Remark.caution(
                            "diagnosis.certificate.missed", EvidenceTexts.names(missed.stream())));
        }
        if (acmeMayOverwrite()) {
            cautions.add(new Remark(Tone.CAUTION, text("acme"), text("acme.detail")));
        }
        return cautions;
    }

    /// Our engine has no ACME, and a copied certificate is the one that the cluster has chosen.
    private boolean acmeMayOverwrite() {
        return fresh.isPresent()
                && shared.members().stream()
                        .flatMap(member -> member.state().stream())
                        .anyMatch(state -> state.product() != Product.PILEUS);
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        var effects = new ArrayList<>(running().stream().map(HostRepairSteps::restarts).toList());
        if (isNewToClients()) {
            effects.add(
                    Effect.of(
                                    Effect.Kind.DOWN,
                                    Affected.Type.CLIENT.named(""),
                                    "diagnosis.effect.clients")
                            .certainIf(false)
                            .because(text("clients")));
        }
        return effects;
    }

    /// Writes the pair everywhere before any member uses it, so that a failure there changes
    /// nothing.
    @Override
    public List<Step> steps() {
        if (!obstacles().isEmpty()) {
            return List.of(finish(List.of()));
        }
        var steps = new ArrayList<Step>();
        for (var member : shared.members()) {
            var command = stageCommand(member);
            steps.add(
                    HostRepairSteps.step(member.name(), "stage", new Stage(this, member, command)));
        }
        shared.members().forEach(member -> steps.add(install(member)));
        if (isNewToClients()) {
            steps.add(
                    HostRepairSteps.step(
                            Fingerprint.of(certificate()).shortForm(),
                            "pin",
                            new Pin(shared.service(), certificate())));
        }
        steps.add(finish(running()));
        if (acmeMayOverwrite()) {
            steps.add(HostRepairSteps.step(AcmeStatus.AGREEMENT, "acmeOff", new AcmeSwitchOff()));
        }
        return steps;
    }

    private Step finish(List<MemberReading> restarted) {
        var commands =
                restarted.stream()
                        .collect(Collectors.toMap(member -> member, HostRepairSteps::restart));
        return shared.finish("restart", commands, shared.members(), new Installed(this));
    }

    /// Keeps the old pair, and writes the new one beside it. `cluster.crt` may be a link to
    /// `server.crt`.
    private String stageCommand(MemberReading member) {
        return """
        cd %1$s && umask 077 && pair=$(cat) && mkdir -p %2$s &&
        { [ -e %2$s/cluster.key ] || cp -pL cluster.crt cluster.key %2$s; } &&
        printf '%%s\\n' "${pair%%%%#*}" > cluster.crt.new && printf '%%s\\n' "${pair#*#}" > cluster.key.new &&
        chmod 644 cluster.crt.new && sync %2$s/* cluster.crt.new cluster.key.new\
        """
                .formatted(directory(member), folder());
    }

    private Step install(MemberReading member) {
        var withSerial = PemCertificates.text(List.of(certificate())).lines().toList().get(1);
        return shared.on(
                member,
                "install",
                "cd %s && mv cluster.key.new cluster.key && mv cluster.crt.new cluster.crt"
                        .formatted(directory(member)),
                "grep -qF %s %s/cluster.crt".formatted(withSerial, directory(member)));
    }

    private static String directory(MemberReading member) {
        return ShellWords.quotedIfNeeded(member.state().orElseThrow().directory());
    }

    /// Reads the pair of the member that has the right certificate, and checks that its key fits.
    private ClientIdentity fetch() {
        var donor = donor().orElseThrow();
        try {
            var parts =
                    shared.run(
                                    donor,
                                    "cd %s && echo '#' && cat cluster.crt && echo '#' && cat cluster.key"
                                            .formatted(directory(donor)),
                                    "")
                            .split("#", -1);
            var identity =
                    new IdentityPem(parts[parts.length - 2], parts[parts.length - 1]).identity();
            if (identity.certificate().equals(certificate())) {
                return identity;
            }
        } catch (IllegalArgumentException | FailedException unusable) {
            // Drops the message, which may quote the key.
        }
        throw new FailedException(Phrase.of("diagnosis.certificate.unusable", donor.name()));
    }

    /// Holds for a member that has the certificate and, if its daemon was restarted, is back.
    private record Installed(CertificateRepairPlan plan) implements Predicate<MemberDiagnosis> {
        @Override
        public boolean test(MemberDiagnosis member) {
            boolean restarted =
                    plan.running().stream().anyMatch(before -> before.name().equals(member.name()));
            return member.reading().certificate().equals(Optional.of(plan.certificate()))
                    && (!restarted || member.isBack());
        }
    }

    private record Stage(CertificateRepairPlan plan, MemberReading member, String command)
            implements Task {
        @Override
        public void run(StepContext context) {
            var pair = IdentityPem.of(plan.fresh.orElseGet(plan::fetch));
            var input = pair.certificate().strip() + "#" + pair.key().strip();
            plan.shared.run(member, command, input);
            var compare =
                    "cd %s && [ \"$(cat cluster.crt.new)#$(cat cluster.key.new)\" = \"$(cat)\" ]"
                            .formatted(directory(member));
            plan.shared.run(member, compare, input);
            context.readBack().found(ResultFinding.holds());
        }
    }

    /// Makes this console expect the certificate, and keeps the host access, which is saved by
    /// certificate.
    private record Pin(DiagnosisService service, X509Certificate certificate) implements Task {
        @Override
        public void run(StepContext context) {
            var sources = service.sources();
            var connection = sources.connection();
            var next = Fingerprint.of(certificate);
            var saved = new SavedHosts(connection, sources.book().directory()).known();
            try {
                connection.expect(Set.of(next));
                sources.book()
                        .expect(
                                connection.current().pin().orElse(next),
                                List.of(certificate),
                                connection);
            } catch (IOException unwritable) {
                throw new FailedException(Phrase.of("opening.notSaved", unwritable.toString()));
            }
            // A remote of the stock client is not among the saved connections, and keeps its pin.
            boolean kept =
                    connection.api().firstEndpoint() instanceof Endpoint.Unix
                            || sources.book().connections().stream()
                                    .anyMatch(entry -> entry.pin().equals(Optional.of(next)));
            context.readBack()
                    .found(
                            kept
                                    ? ResultFinding.holds()
                                    : ResultFinding.noted(
                                            Phrase.of(
                                                    "diagnosis.certificate.unsaved",
                                                    next.shortForm())));
            if (saved.isPresent()
                    && sources.connector().openUnanswered(connection.current())
                            instanceof Opening.Opened(var renewed)) {
                try (renewed) {
                    new SavedHosts(renewed, sources.book().directory()).save(saved.get());
                }
            }
        }
    }
}
