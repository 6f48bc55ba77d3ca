package dev.pileus.model.repair.certificates;

import dev.pileus.api.ClusterMember;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.state.MemberCertificates;
import dev.pileus.model.cluster.state.MemberOperations;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.repair.causes.EvidenceTexts;
import dev.pileus.model.repair.certificates.MemberCertificateRenewal.Action;
import dev.pileus.model.repair.diagnosis.DiagnosisService;
import dev.pileus.model.repair.evidence.ClusterEvidence;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.repair.evidence.PortReading;
import dev.pileus.model.repair.wayout.HostRepairSteps;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Decides whether a member's certificate can be renewed, and with which steps.
///
/// The daemon of a member whose certificate has expired is stopped first. While it runs, it keeps
/// the others from loading the new certificate: as the leader it lists them as Offline, and after a
/// restart it stays Online but answers no request.
///
/// @param renewal empty if the member's host or certificate could not be read
/// @param others the other members
record MemberCertificatePlan(
        String member,
        Optional<MemberCertificateRenewal> renewal,
        List<String> others,
        boolean expired,
        List<Remark> obstacles,
        List<Remark> cautions)
        implements StepPlan {
    static final String KEY = "certificate.member.";

    MemberCertificatePlan {
        others = List.copyOf(others);
        obstacles = List.copyOf(obstacles);
        cautions = List.copyOf(cautions);
    }

    static MemberCertificatePlan of(
            String name, DiagnosisService service, ClusterEvidence evidence, ClusterImage image) {
        var member = evidence.member(name).filter(_ -> evidence.roster().hasLeader());
        var unusable =
                member.isEmpty()
                        ? Optional.of(Remark.danger(KEY + "stop.unlisted", name))
                        : hostObstacle(member.get());
        if (unusable.isPresent()) {
            return new MemberCertificatePlan(
                    name, Optional.empty(), List.of(), false, List.of(unusable.get()), List.of());
        }
        var renewal = new MemberCertificateRenewal(service, member.orElseThrow());
        boolean expired = evidence.hasExpired(renewal.certificate());
        return new MemberCertificatePlan(
                name,
                Optional.of(renewal),
                renewal.others(evidence).stream().map(MemberReading::name).toList(),
                expired,
                clusterObstacle(renewal, expired, evidence, image).stream().toList(),
                cautions(renewal, expired, image));
    }

    private static Optional<Remark> hostObstacle(MemberReading member) {
        if (member.state().isEmpty()) {
            return HostRepairSteps.obstacle(member)
                    .map(unread ->
                            new Remark(
                                    Tone.DANGER,
                                    Phrase.of(KEY + "stop.host", member.name()),
                                    Phrase.of(KEY + "stop.host.detail", unread.detail())));
        }
        var state = member.state().get();
        if (state.serverCertificate().isEmpty()) {
            return Optional.of(Remark.danger(KEY + "stop.unreadable", member.name()));
        }
        if (state.patch().isPresent() || state.awaitsRestart()) {
            return Optional.of(remark(Tone.DANGER, "stop.update", member.name()));
        }
        return HostRepairSteps.obstacle(member);
    }

    /// Returns only the first obstacle, since an expired certificate causes some of the others.
    private static Optional<Remark> clusterObstacle(
            MemberCertificateRenewal renewal,
            boolean expired,
            ClusterEvidence evidence,
            ClusterImage image) {
        var member = renewal.member();
        var lapsed =
                renewal.others(evidence).stream()
                        .filter(other ->
                                MemberCertificates.hasExpired(image, other.name(), evidence.at()))
                        .toList();
        if (!lapsed.isEmpty()) {
            var key = expired ? "stop.several" : "stop.lapsed";
            return Optional.of(remark(Tone.DANGER, key, EvidenceTexts.names(lapsed.stream())));
        }
        var absent = new ArrayList<>(absentOthers(renewal, expired, evidence));
        if (!member.isUp() && !expired && !renewal.state().hasUnfinishedRenewal()) {
            absent.add(member);
        }
        if (!absent.isEmpty()) {
            return Optional.of(offline(absent));
        }
        int voters = evidence.voters().size();
        if (member.member().isVoter() && !Quorum.counted(voters - 1, voters).holds()) {
            return Optional.of(remark(Tone.DANGER, "stop.quorum", member.name()));
        }
        boolean onlyContact =
                image.server().environment().serverName().equals(member.name())
                        && renewal.service().sources().connection().api().endpoints().size() == 1;
        return expired && onlyContact
                ? Optional.of(remark(Tone.DANGER, "stop.contact", member.name()))
                : Optional.empty();
    }

    /// Returns the other members that are down. Under a leader whose certificate has expired, only
    /// their own addresses can tell.
    static List<MemberReading> absentOthers(
            MemberCertificateRenewal renewal, boolean expired, ClusterEvidence evidence) {
        boolean misjudged =
                expired
                        && evidence.member(renewal.member().name())
                                .flatMap(MemberReading::listed)
                                .filter(ClusterMember::isLeader)
                                .isPresent();
        return renewal.others(evidence).stream()
                .filter(other -> !other.isUp())
                .filter(other -> !misjudged || other.port().state() != PortReading.State.SERVES)
                .toList();
    }

    static Remark offline(List<MemberReading> absent) {
        return remark(Tone.DANGER, "stop.offline", EvidenceTexts.names(absent.stream()));
    }

    private static List<Remark> cautions(
            MemberCertificateRenewal renewal, boolean expired, ClusterImage image) {
        var name = renewal.member().name();
        var cautions = new ArrayList<Remark>();
        if (expired) {
            cautions.add(remark(Tone.CAUTION, renewal.isSnap() ? "expiredSnap" : "expired", name));
        }
        if (!MemberOperations.unfinished(image, name).isEmpty()) {
            cautions.add(remark(Tone.CAUTION, "busy", name));
        }
        var certificate = renewal.certificate();
        if (!certificate.getIssuerX500Principal().equals(certificate.getSubjectX500Principal())) {
            cautions.add(remark(Tone.CAUTION, "issued", name));
        }
        return cautions;
    }

    private static Remark remark(Tone tone, String key, Object argument) {
        return new Remark(
                tone, Phrase.of(KEY + key, argument), Phrase.of(KEY + key + ".detail", argument));
    }

    @Override
    public String key() {
        return KEY;
    }

    @Override
    public List<Object> arguments() {
        return List.of(member);
    }

    @Override
    public List<Step> steps() {
        return renewal.map(this::steps).orElse(List.of());
    }

    private List<Step> steps(MemberCertificateRenewal known) {
        return Stream.of(Action.values())
                .filter(action -> expired || action != Action.STOP)
                .map(action ->
                        new Step(
                                member,
                                Phrase.of(KEY + "step." + action),
                                Phrase.verbatim(""),
                                "",
                                known.task(action)))
                .toList();
    }

    /// A plan without steps has an obstacle, which must be shown.
    @Override
    public boolean isEmpty() {
        return false;
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        boolean stopsSnap = expired && renewal.filter(MemberCertificateRenewal::isSnap).isPresent();
        return renewal.map(MemberCertificateRenewal::member).stream()
                .map(HostRepairSteps::restarts)
                .map(effect -> stopsSnap ? effect.because(text("expiredSnap.detail")) : effect)
                .toList();
    }

    @Override
    public Optional<Remark> leftBehind(Set<Step> done) {
        return done.isEmpty() ? Optional.empty() : Optional.of(Remark.caution(KEY + "again"));
    }

    /// The member is admitted anew, as in a join. Naming the others as peers keeps away every job
    /// that takes a second member down.
    @Override
    public Optional<WorkClaim> claim() {
        return Optional.of(WorkClaim.of(WorkClaim.Kind.RENEWAL, member).withPeers(others));
    }

    @Override
    public boolean resumes() {
        return renewal.map(MemberCertificateRenewal::state)
                .filter(HostState::hasUnfinishedRenewal)
                .isPresent();
    }

    @Override
    public boolean isNoticed() {
        return true;
    }

    @Override
    public boolean changesHosts() {
        return true;
    }
}
