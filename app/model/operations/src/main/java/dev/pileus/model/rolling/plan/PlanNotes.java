package dev.pileus.model.rolling.plan;

import dev.pileus.api.Instance;
import dev.pileus.model.change.MicroCloud;
import dev.pileus.model.change.power.ReadinessCheck;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.FailureImpact;
import dev.pileus.model.hosts.HostAccess.Way;
import dev.pileus.model.hosts.services.HostServices;
import dev.pileus.model.hosts.services.ServiceAnswer;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.Names;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.rolling.state.RollingRequest.Pace;
import dev.pileus.model.rolling.state.RunMarker;
import dev.pileus.model.rolling.state.RunState.Phase;
import dev.pileus.model.settings.access.TokenCertificates;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Builds the cautions and notes of a rolling maintenance plan that concern the whole run.
///
/// @param socketMember the member whose unix socket the console uses; empty if it uses none
public record PlanNotes(RollingRequest request, ClusterImage image, String socketMember) {
    /// The most members whose services are previewed; the run asks about each in its turn.
    private static final int SAMPLE = 100;

    private static final int MOST_AWAITED = 20;

    List<Remark> cautions(List<RollingPlan.Turn> turns) {
        var job = request.job();
        var texts = new ArrayList<Phrase>();
        int healing = FailureImpact.of(image, List.of()).healing();
        if (healing > 0 && (job.updates() || job == Job.COMMAND_IN_PLACE)) {
            var after = Duration.ofSeconds(healing);
            texts.add(
                    image.capabilities().cluster().fencesMembers()
                            ? Phrase.of("rollingrun.caution.healingFences", after)
                            : Phrase.of("rollingrun.caution.healing", after));
        }
        if (job.updates()) {
            texts.add(Phrase.of("rollingrun.caution.update"));
            MicroCloud.updateCaution(image).ifPresent(texts::add);
            if (!request.phases().contains(Phase.BACKUP)) {
                texts.add(Phrase.of("rollingrun.caution.noBackup"));
            }
        }
        if (job.reboots()) {
            reboots(texts);
        }
        var services =
                request.members().stream()
                        .limit(SAMPLE)
                        .flatMap(member ->
                                HostServices.objections(image, List.of(member)).entrySet().stream())
                        .filter(one ->
                                !turns.isEmpty() && !one.getKey().equals(HostServices.MANAGED_CEPH))
                        .toList();
        services.stream()
                .map(Map.Entry::getValue)
                .filter(ServiceAnswer::isNo)
                .map(ServiceAnswer::ground)
                .distinct()
                .forEach(texts::add);
        if (!services.isEmpty()) {
            texts.add(
                    Phrase.of(
                            "services.plan.run",
                            new Phrase.Joined(
                                    ", ",
                                    services.stream()
                                            .map(one -> one.getKey().title())
                                            .distinct()
                                            .toList())));
        }
        if (request.members().contains(socketMember)) {
            texts.add(Phrase.of("rollingrun.caution.socket", socketMember));
        }
        if (job.evacuates() && turns.stream().anyMatch(turn -> turn.members().size() > 1)) {
            texts.add(Phrase.of("rollingrun.caution.together"));
        }
        return texts.stream().map(text -> new Remark(Tone.CAUTION, text)).toList();
    }

    private void reboots(List<Phrase> texts) {
        if (image.members().size() == 1) {
            texts.add(Phrase.of("rollingrun.caution.only"));
        }
        if (!reached(Way.THIS_COMPUTER).isEmpty()) {
            texts.add(
                    Phrase.of(
                            "rollingrun.caution.thisComputer",
                            Names.of(reached(Way.THIS_COMPUTER))));
        }
        if (!reached(Way.BY_HAND).isEmpty() && !image.tellsLoad()) {
            texts.add(Phrase.of("rollingrun.caution.noProof"));
        }
    }

    List<Remark> notes(List<RollingPlan.Turn> turns, List<MemberRun> members) {
        var texts = new ArrayList<Phrase>(List.of(backup(members)));
        if (request.job() == Job.UPDATE_AND_REBOOT && !request.upgradesHosts()) {
            texts.add(Phrase.of("rollingrun.note.noUpgrade"));
        }
        int byHand = reached(Way.BY_HAND).size();
        if (request.job().reboots() && byHand < members.size()) {
            texts.add(Phrase.of("rollingrun.note.bootId"));
        }
        if (request.job().reboots() && byHand > 0 && image.tellsLoad()) {
            texts.add(Phrase.of("rollingrun.note.uptime"));
        }
        turns.stream()
                .filter(RollingPlan.Turn::split)
                .map(RollingPlan.Turn::domain)
                .distinct()
                .forEach(domain -> texts.add(split(domain)));
        if (request.pace() == Pace.BY_FAILURE_DOMAIN
                && turns.stream().anyMatch(turn -> turn.domain().matches("default|"))) {
            texts.add(Phrase.of("rollingrun.note.noDomain"));
        }
        if (!turns.isEmpty() && !TurnOrder.withManagedCeph(image, request.members()).isEmpty()) {
            texts.add(Phrase.of("rollingrun.note.ceph"));
        }
        var holders = TokenCertificates.holders(image);
        if ((request.job().reboots() || request.job().updates())
                && !holders.isEmpty()
                && !image.capabilities().access().storesTokens()) {
            texts.add(Phrase.of("rollingrun.note.tokens", Names.of(holders), holders.size()));
        }
        var awaited = List.copyOf(readiness().keySet());
        if (!awaited.isEmpty()) {
            texts.add(
                    Phrase.of(
                            "rollingrun.ready.plan", Phrase.firstOf(awaited, MOST_AWAITED, ", ")));
        }
        texts.add(Phrase.of("rollingrun.note.marker", RunMarker.PROFILE));
        return texts.stream().map(text -> new Remark(Tone.NEUTRAL, text)).toList();
    }

    /// Returns the readiness checks that the run waits for, by the title of the instance.
    Map<String, ReadinessCheck> readiness() {
        var checks = new LinkedHashMap<String, ReadinessCheck>();
        if (!request.turnSteps().isEmpty()) {
            request.members().stream()
                    .flatMap(member -> image.instancesOn(member).stream())
                    .filter(Instance::isUp)
                    .forEach(one ->
                            ReadinessCheck.of(one, ReadinessCheck.LIMIT)
                                    .ifPresent(check ->
                                            checks.put(InstanceKey.of(one).title(), check)));
        }
        return checks;
    }

    public static Phrase split(String domain) {
        return Phrase.of("rollingrun.note.split", domain);
    }

    private Phrase backup(List<MemberRun> members) {
        var member = members.stream().filter(one -> one.needs(Step.BACKUP)).findFirst();
        if (member.isEmpty()) {
            return Phrase.of("rollingrun.note.backup.none");
        }
        if (!socketMember.isEmpty()) {
            return Phrase.of("rollingrun.note.backup.socket");
        }
        var name = member.get().name();
        return request.isByHand(name)
                ? Phrase.of("rollingrun.note.backup.byHand")
                : Phrase.of(
                        "rollingrun.note.backup.host", name, request.stateDirectory(member.get()));
    }

    private List<String> reached(Way way) {
        return request.members().stream()
                .filter(name -> request.access().of(name).way() == way)
                .toList();
    }
}
