package dev.pileus.model.repair.wayout;

import dev.pileus.api.Product;
import dev.pileus.base.ShellWords;
import dev.pileus.model.change.Affected;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.MicroCloud;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.repair.causes.OutageCauses;
import dev.pileus.model.repair.diagnosis.ClusterDiagnosis;
import dev.pileus.model.repair.diagnosis.MemberDiagnosis;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.repair.evidence.MemberReading;
import dev.pileus.model.repair.evidence.PortReading;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Ends an update's wait for dead members, by giving their rows the version of the others. They
/// stay members, with their instances, and serve nothing until they have that version too.
record UpdateContinuationPlan(HostRepairSteps shared) implements WayOutPlan {

    /// Offers the way only if no member that is waited for shows a sign of life, to this computer
    /// or to a waiting host.
    static Optional<WayOut> offer(ClusterDiagnosis diagnosis) {
        var host = waiting(diagnosis).findFirst().orElse(null);
        var dead =
                diagnosis.members().stream()
                        .filter(member -> member.has(OutageCauses.HOST_UNREACHABLE))
                        .toList();
        if (host == null || dead.isEmpty() || !diagnosis.missingVoters().isEmpty()) {
            return Optional.empty();
        }
        boolean othersWait =
                diagnosis.members().stream()
                        .allMatch(member ->
                                dead.contains(member)
                                        || member.has(OutageCauses.AWAITS_UPDATE)
                                        || member.reading().port().state()
                                                == PortReading.State.STARTING);
        return othersWait
                        && dead.stream().allMatch(member -> host.dial(member.reading()).isPresent())
                ? Optional.of(
                        new WayOut(
                                WayOut.Kind.UPDATE,
                                dead.stream().map(MemberDiagnosis::name).toList(),
                                false))
                : Optional.empty();
    }

    /// Returns the waiting voters whose hosts were read. Each has a copy of the database to back
    /// up.
    private static Stream<MemberReading> waiting(ClusterDiagnosis diagnosis) {
        return diagnosis.members().stream()
                .filter(member -> member.has(OutageCauses.AWAITS_UPDATE))
                .map(MemberDiagnosis::reading)
                .filter(member -> member.state().isPresent() && member.member().isVoter());
    }

    private MemberReading host() {
        return waiting(shared.diagnosis()).findFirst().orElseThrow();
    }

    /// Our engine runs statements while it waits; Incus and LXD only read them from a file when
    /// they start.
    private boolean needsRestart() {
        return HostRepairSteps.commands(host()).product() != Product.PILEUS;
    }

    /// Returns the statements that wait on the host, which an earlier attempt of this plan may have
    /// left.
    private Optional<String> patch() {
        return host().state().flatMap(HostState::patch);
    }

    @Override
    public Optional<Remark> recheck() {
        return shared.recheck();
    }

    @Override
    public String key() {
        return "diagnosis.update.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(
                shared.way().names(),
                host().name(),
                HostRepairSteps.commands(host()).stateDirectory() + "/" + shared.archive());
    }

    @Override
    public boolean isDestructive() {
        return true;
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return Optional.of(text("acknowledgement"));
    }

    @Override
    public Remark result() {
        return new Remark(Tone.CAUTION, text("done"), text("afterwards"));
    }

    @Override
    public List<Remark> cautions() {
        return Capabilities.waitsWhenOutdated(HostRepairSteps.commands(host()).product())
                ? List.of(new Remark(Tone.CAUTION, text("updateFirst"), text("updateFirst.detail")))
                : List.of();
    }

    @Override
    public List<Remark> obstacles() {
        return HostRepairSteps.obstacle(host())
                .or(() -> HostRepairSteps.lackOfRoom(host()))
                .or(() ->
                        patch().filter(text -> !text.equals(statement() + ";"))
                                .map(_ -> new Remark(Tone.DANGER, text("patch"))))
                .stream()
                .toList();
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        var effects = new ArrayList<Effect>();
        effects.add(
                Effect.of(Effect.Kind.DATA_CHANGED, Affected.DATABASE, "diagnosis.effect.migrated")
                        .because(text("irreversible")));
        shared.way()
                .members()
                .forEach(name ->
                        effects.add(
                                Effect.of(
                                                Effect.Kind.NOTE,
                                                Affected.Type.MEMBER.named(name),
                                                "diagnosis.effect.behind")
                                        .because(text("kept"))));
        if (needsRestart()) {
            effects.add(HostRepairSteps.restarts(host()));
        }
        var product = HostRepairSteps.commands(host()).product();
        effects.addAll(MicroCloud.ofRepair(image, product, "microcloud.repair.update"));
        return effects;
    }

    @Override
    public List<Step> steps() {
        var host = host();
        var steps = new ArrayList<>(List.of(shared.backUp(host)));
        if (!obstacles().isEmpty()) {
            return steps;
        }
        var commands = HostRepairSteps.commands(host);
        var directory = ShellWords.quotedIfNeeded(commands.stateDirectory());
        var statement = ShellWords.quoted(statement());
        if (needsRestart() && patch().isEmpty()) {
            var file = directory + "/database/patch.global.sql";
            steps.add(
                    shared.on(
                            host,
                            "exempt",
                            "(set -C; printf '%%s;\\n' %s > %s)".formatted(statement, file),
                            "grep -qF %s %s".formatted(statement, file)));
        }
        var last =
                needsRestart()
                        ? HostRepairSteps.restart(host)
                        : "%s sql global %s --state-dir %s"
                                .formatted(commands.admin(), statement, directory);
        steps.add(
                shared.finish(
                        needsRestart() ? "restart" : "exempt",
                        Map.of(host, last),
                        waiting(shared.diagnosis()).toList(),
                        MemberDiagnosis::isUp));
        return steps;
    }

    /// Names the rows by address, which is what was found silent.
    private String statement() {
        var addresses =
                shared.members().stream()
                        .flatMap(member -> member.address().stream())
                        .map(address -> "'" + address.toString().replace("'", "''") + "'")
                        .collect(Collectors.joining(", "));
        return "UPDATE nodes SET schema = (SELECT max(schema) FROM nodes), api_extensions = (SELECT max(api_extensions) FROM nodes) WHERE address IN ("
                + addresses
                + ")";
    }
}
