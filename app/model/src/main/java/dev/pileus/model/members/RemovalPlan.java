package dev.pileus.model.members;

import dev.pileus.api.StorageVolume;
import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.MicroCloud;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.PlanStep;
import dev.pileus.model.forecast.StockCommand;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.VolumeMove;
import dev.pileus.model.forecast.maintenance.Forecaster;
import dev.pileus.model.forecast.maintenance.RemovalAssessment;
import dev.pileus.model.forecast.maintenance.RemovalForecast;
import dev.pileus.model.forecast.status.ImageTexts;
import dev.pileus.model.forecast.status.QuorumTexts;
import dev.pileus.model.hosts.AdminCommands;
import dev.pileus.model.members.RemovalTasks.Carry;
import dev.pileus.model.members.RemovalTasks.Evacuate;
import dev.pileus.model.members.RemovalTasks.Remove;
import dev.pileus.model.members.tokens.JoinInstructions;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Removes a member from the cluster after moving its instances and volumes away. A silent member
/// is removed by force, and everything stored on it is lost. [MemberRemoval] is its released view,
/// and describes the components.
///
/// @param inMicroCloud whether the result names the command that completes the removal
public record RemovalPlan(
        RemovalAssessment assessment,
        List<VolumeMove> volumes,
        boolean volumesKnown,
        List<String> images,
        boolean imagesKnown,
        StockCommands commands,
        CephRemovalPlan ceph,
        boolean inMicroCloud)
        implements StepPlan {

    public RemovalPlan(RemovalAssessment assessment, MemberRemoval rest) {
        this(
                assessment,
                rest.volumes(),
                rest.volumesKnown(),
                rest.images(),
                rest.imagesKnown(),
                rest.commands(),
                rest.ceph(),
                false);
    }

    /// Plans the removal of a member.
    ///
    /// @param volumes the custom volumes and buckets of all members, by pool name; empty if they
    ///   could not be read
    public static RemovalPlan of(
            ClusterImage image,
            String member,
            Optional<Map<String, List<StorageVolume>>> volumes,
            StockCommands commands,
            CephRemovalPlan ceph) {
        var definitions = image.definitions();
        var moves = volumes.map(all -> VolumeMove.of(image, member, all)).orElse(List.of());
        var images =
                definitions.images().stream()
                        .filter(one -> definitions.holders(one).equals(List.of(member)))
                        .map(one ->
                                ImageTexts.name(one).isEmpty()
                                        ? one.fingerprint()
                                        : ImageTexts.name(one))
                        .distinct()
                        .toList();
        return new RemovalPlan(
                new RemovalConditions(image, member, volumes.orElse(Map.of()))
                        .addTo(
                                Forecaster.INSTANCE.removal(image, member, commands.remote()),
                                moves,
                                images),
                moves,
                volumes.isPresent(),
                images,
                definitions.tellsHolders(),
                commands,
                ceph.about(image, member),
                MicroCloud.manages(image));
    }

    public RemovalForecast removal() {
        return assessment.removal();
    }

    @Override
    public String key() {
        return removal().answers() ? "members.remove." : "members.forget.";
    }

    /// Returns the member's name, the number of instances evacuated or lost, and the init command
    /// and state directory for resetting the server afterwards.
    @Override
    public List<Object> arguments() {
        int count =
                removal().answers()
                        ? removal()
                                .evacuation()
                                .map(plan -> plan.instances().size())
                                .orElse(removal().staying().size())
                        : removal().lost().size();
        return List.of(
                removal().member(),
                count,
                JoinInstructions.command(commands.product()),
                stateDirectory());
    }

    private String stateDirectory() {
        return commands.isLxc()
                ? "/var/snap/lxd/common/lxd, /var/lib/lxd"
                : AdminCommands.usual(commands.product()).stateDirectory();
    }

    @Override
    public Phrase subtitle() {
        return MaintenanceTexts.seesInstances(removal().obstacles())
                        && assessment.dependencies().isEmpty()
                ? text("subtitle")
                : Phrase.verbatim("");
    }

    /// Returns the success message; a caution after a forced removal, since the member's state
    /// directory still has to be deleted.
    @Override
    public Remark result() {
        if (inMicroCloud) {
            return new Remark(
                    Tone.CAUTION,
                    text("done"),
                    MicroCloud.afterRemoval(removal().member(), removal().answers()));
        }
        return new Remark(removal().answers() ? Tone.OK : Tone.CAUTION, text("done"));
    }

    @Override
    public List<DataIdentity> destroys(ClusterImage image) {
        return removal().answers()
                ? DataIdentity.of(
                        removal().evacuation().flatMap(MaintenanceTexts::deleted).orElse(List.of()),
                        image)
                : Stream.concat(
                                DataIdentity.of(removal().lost(), image).stream(),
                                volumes.stream()
                                        .map(one -> DataIdentity.of(one.pool(), one.volume())))
                        .toList();
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        var effects = new ArrayList<>(RemovalEffects.of(this, image));
        effects.addAll(StepPlan.super.effects(image));
        return effects;
    }

    @Override
    public boolean isDestructive() {
        return true;
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return removal().answers()
                ? removal().evacuation().flatMap(MaintenanceTexts::acknowledgement)
                : Optional.of(text("acknowledgement"));
    }

    @Override
    public Optional<Remark> leftBehind(Set<Step> done) {
        var left = new ArrayList<Phrase>();
        if (done.stream().anyMatch(step -> step.task() instanceof Evacuate)) {
            left.add(Phrase.of("members.remove.evacuated", removal().member()));
        }
        if (ceph.isBrokenOff(steps(), done)) {
            left.add(Phrase.of("members.remove.ceph.half", removal().member()));
        }
        // Warns if the last step failed: servers take away the member's database role first, so it
        // may already be gone.
        if (done.size() == steps().size() - 1) {
            left.add(Phrase.of("members.remove.half", removal().member()));
        }
        return left.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Remark(
                                Tone.CAUTION,
                                new Phrase.Joined(" ", left),
                                Phrase.of("members.remove.evacuated.detail")));
    }

    @Override
    public List<Remark> verdicts() {
        if (assessment.isBlocked()) {
            return List.of();
        }
        var change = QuorumTexts.change(removal().before(), removal().after());
        var database =
                removal()
                        .successor()
                        .map(name ->
                                new Remark(
                                        change.tone(),
                                        change.headline(),
                                        Phrase.of(
                                                "members.remove.successor",
                                                name,
                                                removal().member())))
                        .orElse(change);
        return Stream.concat(Stream.of(database), ceph.verdicts().stream()).toList();
    }

    @Override
    public List<Remark> obstacles() {
        return new RemovalRemarks(this).obstacles();
    }

    @Override
    public List<Remark> cautions() {
        return new RemovalRemarks(this).cautions();
    }

    /// Returns a remark on the images stored only on this member; empty if there are none.
    public Optional<Remark> onlyCopies() {
        return new RemovalRemarks(this).onlyCopies();
    }

    /// Shows one row per evacuated instance in place of the single evacuation step.
    @Override
    public List<PlanSheet.Row> rows(Messages messages) {
        var rows = new ArrayList<PlanSheet.Row>();
        removal()
                .evacuation()
                .ifPresent(plan -> rows.addAll(new MaintenanceTexts(messages).rows(plan)));
        removal()
                .lost()
                .forEach(instance ->
                        rows.add(
                                new PlanSheet.Row(
                                        instance,
                                        instance.title(),
                                        messages.text("members.forget.instance"),
                                        "",
                                        "",
                                        "",
                                        Tone.DANGER)));
        for (var step : steps()) {
            switch (step.task()) {
                case Evacuate _ -> {
                    // Adds no row for the evacuation step, which is shown as one row per instance.
                }
                case Carry(var _, var target) -> rows.add(row(step, target, messages));
                case CephRemovalPlan.Part _ -> rows.add(ceph.row(step, messages));
                default -> rows.add(step.row(messages));
            }
        }
        return rows;
    }

    private static PlanSheet.Row row(Step volume, String target, Messages messages) {
        return new PlanSheet.Row(
                volume,
                volume.subject(),
                messages.text(volume.action()),
                target,
                messages.text(volume.effect()),
                "",
                Tone.OK);
    }

    @Override
    public Map<Object, PlanSheet.State> states(ClusterImage now) {
        return assessment
                .evacuation()
                .map(forecast -> new MemberMaintenance(forecast, commands, "", false).states(now))
                .orElse(Map.of());
    }

    @Override
    public List<Step> steps() {
        var member = removal().member();
        var steps = new ArrayList<Step>();
        assessment
                .evacuation()
                .ifPresent(forecast ->
                        steps.add(
                                new Step(
                                        member,
                                        Phrase.of("members.remove.evacuate"),
                                        Phrase.verbatim(""),
                                        forecast.plan().steps().stream()
                                                .map(PlanStep::command)
                                                .collect(Collectors.joining("\n")),
                                        new Evacuate(forecast))));
        if (removal().answers()) {
            volumes.forEach(
                    volume -> volume.target().ifPresent(target -> steps.add(step(volume, target))));
        }
        steps.addAll(ceph.steps(!removal().answers()));
        steps.add(
                removal().answers()
                        ? new Step(
                                member,
                                Phrase.of("members.remove.leave"),
                                Phrase.of("members.remove.leave.effect"),
                                leaveCommand(),
                                new Remove(member, false, removal().after()))
                        : new Step(
                                member,
                                Phrase.of("members.forget.leave"),
                                Phrase.verbatim(""),
                                leaveCommand(),
                                new Remove(member, true, removal().after())));
        return steps;
    }

    /// Returns the equivalent removal command. For a Ceph member it is `pileus-engine cloud
    /// remove`, since the stock client would leave the member's Ceph data behind.
    private String leaveCommand() {
        var member = removal().member();
        if (ceph instanceof CephRemovalPlan.None) {
            return removal().answers()
                    ? commands.cluster("remove", member)
                    : commands.cluster("remove", member, "--force", "--yes");
        }
        var force = removal().answers() ? "" : " --force";
        return "pileus-engine cloud remove " + StockCommand.quoted(member) + force;
    }

    private Step step(VolumeMove volume, String target) {
        return new Step(
                volume.title(),
                Phrase.of("members.remove.moveVolume"),
                Phrase.of("members.remove.volume"),
                commands.moveVolume(volume, target),
                new Carry(volume, target));
    }
}
