package dev.pileus.model.members;

import dev.pileus.api.StorageVolume;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.MicroCloud;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.work.WorkClaim;
import dev.pileus.model.forecast.StockCommand;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.VolumeMove;
import dev.pileus.model.forecast.maintenance.PlanStep;
import dev.pileus.model.forecast.maintenance.RemovalForecast;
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
/// is removed by force, and everything stored on it is lost.
///
/// @param inMicroCloud whether the result names the command that completes the removal
public record RemovalPlan(
        RemovalForecast forecast,
        StockCommands commands,
        CephRemovalPlan ceph,
        boolean inMicroCloud,
        ServiceWarnings services)
        implements StepPlan {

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
        var forecast = RemovalForecast.of(image, member, volumes, commands.remote());
        var asked = ceph.about(image, member);
        var services =
                new RemovalRemarks(forecast, asked).obstacles().isEmpty()
                        ? ServiceWarnings.ofRemoval(image, member)
                        : ServiceWarnings.NONE;
        return new RemovalPlan(forecast, commands, asked, MicroCloud.manages(image), services);
    }

    @Override
    public String key() {
        return forecast.answers() ? "members.remove." : "members.forget.";
    }

    /// Returns the member's name, the number of instances evacuated or lost, and the init command
    /// and state directory for resetting the server afterwards.
    @Override
    public List<Object> arguments() {
        int count =
                forecast.answers()
                        ? forecast.evacuation()
                                .map(evacuation -> evacuation.instances().size())
                                .orElse(forecast.staying().size())
                        : forecast.lost().size();
        return List.of(
                forecast.member(),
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
        return MaintenanceTexts.seesInstances(forecast.obstacles())
                        && forecast.dependencies().isEmpty()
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
                    MicroCloud.afterRemoval(forecast.member(), forecast.answers()));
        }
        return new Remark(forecast.answers() ? Tone.OK : Tone.CAUTION, text("done"));
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        var effects = new ArrayList<>(services.effects());
        effects.addAll(new RemovalEffects(this, image).all());
        effects.addAll(StepPlan.super.effects(image));
        return effects;
    }

    @Override
    public boolean isDestructive() {
        return true;
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return services.acknowledgement(
                forecast.answers()
                        ? forecast.evacuation().flatMap(MaintenanceTexts::acknowledgement)
                        : Optional.of(text("acknowledgement")));
    }

    @Override
    public Optional<Remark> leftBehind(Set<Step> done) {
        var left = new ArrayList<Phrase>();
        if (done.stream().anyMatch(step -> step.task() instanceof Evacuate)) {
            left.add(Phrase.of("members.remove.evacuated", forecast.member()));
        }
        if (ceph.isBrokenOff(steps(), done)) {
            left.add(Phrase.of("members.remove.ceph.half", forecast.member()));
        }
        // Warns if the last step failed: servers take away the member's database role first, so it
        // may already be gone.
        if (done.size() == steps().size() - 1) {
            left.add(Phrase.of("members.remove.half", forecast.member()));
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
        if (forecast.isBlocked()) {
            return List.of();
        }
        var change = QuorumTexts.change(forecast.votes().before(), forecast.votes().after());
        var database =
                forecast.votes()
                        .successor()
                        .map(name ->
                                new Remark(
                                        change.tone(),
                                        change.headline(),
                                        Phrase.of(
                                                "members.remove.successor",
                                                name,
                                                forecast.member())))
                        .orElse(change);
        return Stream.concat(Stream.of(database), ceph.verdicts().stream()).toList();
    }

    @Override
    public List<Remark> obstacles() {
        return remarks().obstacles();
    }

    @Override
    public List<Remark> cautions() {
        var losses = new RemovalEffects(this, ClusterImage.nothing()).losses();
        return Stream.concat(services.remarks().stream(), remarks().cautions(losses).stream())
                .toList();
    }

    private RemovalRemarks remarks() {
        return new RemovalRemarks(forecast, ceph);
    }

    /// Returns a remark on the images stored only on this member; empty if there are none.
    public Optional<Remark> onlyCopies() {
        return RemovalRemarks.onlyCopies(forecast);
    }

    @Override
    public boolean usesMover() {
        return forecast.evacuation()
                .filter(evacuation -> !evacuation.moves().isEmpty())
                .isPresent();
    }

    @Override
    public boolean leadsWithTable() {
        return forecast.evacuation().isPresent();
    }

    /// Shows one row per evacuated instance in place of the single evacuation step.
    @Override
    public List<PlanSheet.Row> rows(Messages messages) {
        var rows = new ArrayList<PlanSheet.Row>();
        forecast.evacuation()
                .ifPresent(
                        evacuation -> rows.addAll(new MaintenanceTexts(messages).rows(evacuation)));
        forecast.lost()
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
        return rows.stream()
                .map(row ->
                        forecast.answers() && row.key() instanceof Step
                                ? asMethod(row, messages)
                                : row)
                .toList();
    }

    /// Puts the action and the effect of a step that moves no instance into the column of methods.
    private static PlanSheet.Row asMethod(PlanSheet.Row row, Messages messages) {
        var how =
                row.meanwhile().isEmpty()
                        ? row.action()
                        : messages.text("move.how.because", row.action(), row.meanwhile());
        return row.showing(row.place(), "", how);
    }

    /// Follows the table of an evacuation, unless the removal is forced and moves nothing.
    @Override
    public List<String> heads() {
        return forecast.answers()
                ? List.of("plan.subject", "", "plan.goesTo", "plan.meanwhile", "move.how")
                : StepPlan.super.heads();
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
    public Optional<WorkClaim> claim() {
        return Optional.of(
                forecast.evacuation()
                        .map(evacuation -> evacuation.claim().as(WorkClaim.Kind.REMOVAL))
                        .orElse(WorkClaim.of(WorkClaim.Kind.REMOVAL, forecast.member())));
    }

    @Override
    public boolean needsWatching() {
        return forecast.evacuation().isPresent();
    }

    @Override
    public Map<Object, PlanSheet.State> states(ClusterImage now) {
        return forecast.evacuation()
                .map(evacuation -> MaintenancePlan.of(evacuation, commands).states(now))
                .orElse(Map.of());
    }

    @Override
    public List<Step> steps() {
        var member = forecast.member();
        var steps = new ArrayList<Step>();
        forecast.evacuation()
                .ifPresent(evacuation ->
                        steps.add(
                                new Step(
                                        member,
                                        Phrase.of("members.remove.evacuate"),
                                        Phrase.verbatim(""),
                                        evacuation.steps().stream()
                                                .map(PlanStep::command)
                                                .collect(Collectors.joining("\n")),
                                        new Evacuate(evacuation))));
        if (forecast.answers()) {
            forecast.data()
                    .volumes()
                    .forEach(volume ->
                            volume.target().ifPresent(target -> steps.add(step(volume, target))));
        }
        steps.addAll(ceph.steps(!forecast.answers()));
        steps.add(
                forecast.answers()
                        ? new Step(
                                member,
                                Phrase.of("members.remove.leave"),
                                Phrase.of("members.remove.leave.effect"),
                                leaveCommand(),
                                new Remove(member, false, forecast.votes().after()))
                        : new Step(
                                member,
                                Phrase.of("members.forget.leave"),
                                Phrase.verbatim(""),
                                leaveCommand(),
                                new Remove(member, true, forecast.votes().after())));
        return steps;
    }

    @Override
    public Outcome run(StepContext context, Progress progress) {
        return services.addTo(StepPlan.super.run(context, progress));
    }

    /// Returns the equivalent removal command. For a Ceph member it is `pileus-engine cloud
    /// remove`, since the stock client would leave the member's Ceph data behind.
    private String leaveCommand() {
        var member = forecast.member();
        if (ceph instanceof CephRemovalPlan.None) {
            return forecast.answers()
                    ? commands.cluster("remove", member)
                    : commands.cluster("remove", member, "--force", "--yes");
        }
        var force = forecast.answers() ? "" : " --force";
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
