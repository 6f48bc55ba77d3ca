package dev.pileus.model.rolling.plan;

import dev.pileus.api.Instance;
import dev.pileus.api.MemberStatus;
import dev.pileus.api.Operation;
import dev.pileus.api.StatusCode;
import dev.pileus.api.UpgradeWait;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.UnreadPart;
import dev.pileus.model.cluster.state.OperationKind;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.health.CheckCode;
import dev.pileus.model.health.HealthReport;
import dev.pileus.model.health.Severity;
import dev.pileus.model.health.checks.HealthChecks;
import dev.pileus.model.health.survey.CephSurvey;
import dev.pileus.model.health.survey.HealthSurvey;
import dev.pileus.model.hosts.services.UplinkGateways;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// One reading of a cluster's state, with the results of its health checks.
///
/// @param errors the health errors, by their key in a `RunBaseline`
/// @param unchecked the checks that could find an error but have not run, by their key in a
///   `RunBaseline`
/// @param probed whether each member was sent a request, so that a heartbeat alone does not count
public record RunSurvey(
        ClusterImage image,
        Map<String, Phrase> errors,
        Map<String, Phrase> unchecked,
        boolean probed,
        CephSurvey ceph) {
    private static final Set<CheckCode> FIND_ERRORS =
            Set.of(
                    CheckCode.MEMBER_OFFLINE,
                    CheckCode.MEMBER_SILENT,
                    CheckCode.VERSION_SKEW,
                    CheckCode.NO_SPARE_VOTE,
                    CheckCode.CERT_EXPIRY,
                    CheckCode.CERT_MISSING,
                    CheckCode.NO_TARGET,
                    CheckCode.POOL_FULL,
                    CheckCode.HALF_CREATED);

    public RunSurvey(
            ClusterImage image,
            Map<String, Phrase> errors,
            Map<String, Phrase> unchecked,
            boolean probed) {
        this(image, errors, unchecked, probed, new CephSurvey.Unasked());
    }

    public RunSurvey with(CephSurvey answer) {
        return new RunSurvey(image, errors, unchecked, probed, answer);
    }

    /// Evaluates the health checks on the cached cluster state, without asking a server.
    public static RunSurvey of(ClusterImage image) {
        var report = HealthChecks.evaluate(image, HealthSurvey.NONE, image.takenAt());
        return new RunSurvey(image, errors(report), Map.of(), false);
    }

    public static RunSurvey of(ClusterImage fresh, HealthReport report) {
        var unchecked = new TreeMap<String, Phrase>();
        report.unchecked().stream()
                .filter(one -> FIND_ERRORS.contains(one.code()))
                .forEach(one ->
                        unchecked.put(
                                "unchecked " + one.code(),
                                Phrase.of(
                                        "rollingrun.labelled", one.code().title(), one.reason())));
        return new RunSurvey(fresh, errors(report), unchecked, true);
    }

    private static Map<String, Phrase> errors(HealthReport report) {
        var errors = new TreeMap<String, Phrase>();
        // Only an open window sees an instance stop by itself, so a run cannot compare those.
        report.findings(Severity.ERROR).stream()
                .filter(finding -> finding.code() != CheckCode.STOPPED_ITSELF)
                .forEach(one -> errors.put(key(one.code(), one.subject()), one.headline()));
        return errors;
    }

    private static String key(CheckCode code, String subject) {
        return "error " + code + " " + subject;
    }

    /// Returns the errors without the outage of an uplink for which these members are gateways.
    /// `HostServiceGate` asks about that, and waiting would only prolong it.
    Map<String, Phrase> errorsDuring(List<String> turn) {
        var others = new TreeMap<>(errors);
        UplinkGateways.of(image, Map.of()).stream()
                .filter(one -> !Collections.disjoint(turn, one.all()))
                .forEach(one -> others.remove(key(CheckCode.OVN_GATEWAYS, one.uplink())));
        return others;
    }

    /// Returns why the cluster state that was read cannot be relied on; empty if it is complete and
    /// current.
    public List<Doubt> doubts() {
        var doubts = new ArrayList<>(Doubt.aboutMemberList(image));
        if (doubts.isEmpty()) {
            doubts.addAll(Doubt.aboutInstances(image, List.of()));
            Doubt.about(image, UnreadPart.Part.OPERATIONS).ifPresent(doubts::add);
        }
        return doubts;
    }

    public boolean answers(MemberImage member) {
        boolean replied =
                member.reachability().probe() == Reachability.Probe.REQUEST
                        || member.load().isPresent();
        return member.answers() && (replied || !probed) && !UpgradeWait.isWaiting(member.member());
    }

    public boolean answers(String member) {
        return image.member(member).filter(this::answers).isPresent();
    }

    public MemberStatus status(String member) {
        return image.member(member).map(MemberImage::condition).orElse(MemberStatus.UNKNOWN);
    }

    /// Returns the quorum of the answering voters if these members are down and none is replaced.
    Quorum quorumWithout(Collection<String> down) {
        var voters = image.voters();
        long left =
                voters.stream().filter(one -> answers(one) && !down.contains(one.name())).count();
        return Quorum.counted((int) left, voters.size());
    }

    public List<InstanceKey> running(String member) {
        return image.instancesOn(member).stream()
                .filter(Instance::isUp)
                .map(InstanceKey::of)
                .toList();
    }

    /// Returns the instances on a member whose status is anything but Stopped.
    List<InstanceKey> notStopped(String member) {
        return image.instancesOn(member).stream()
                .filter(one -> one.statusCode() != StatusCode.STOPPED)
                .map(InstanceKey::of)
                .toList();
    }

    /// Returns the unfinished operations of class `task`, which excludes tokens and terminals.
    List<Operation> tasks() {
        return image.operations().stream()
                .filter(one -> !one.isFinished() && one.operationClass().equals("task"))
                .toList();
    }

    /// Returns the unfinished operations on a member, except tokens.
    List<Operation> operations(String member) {
        return image.operations().stream()
                .filter(one -> !one.isFinished() && one.location().equals(member))
                .filter(one -> !one.operationClass().equals(Operation.CLASS_TOKEN))
                .toList();
    }

    /// Returns whether an evacuation or a restore of the member runs. The status does not tell:
    /// older servers say Evacuated throughout.
    public boolean isUnderway(String member) {
        return operations(member).stream().anyMatch(one -> OperationKind.of(one).isMaintenance());
    }
}
