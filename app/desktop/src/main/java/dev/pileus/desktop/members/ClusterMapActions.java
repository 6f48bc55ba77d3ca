package dev.pileus.desktop.members;

import dev.pileus.desktop.cluster.ShownCluster;
import dev.pileus.desktop.join.JoinActions;
import dev.pileus.desktop.map.MapActions;
import dev.pileus.desktop.map.MapActions.DragForecast;
import dev.pileus.desktop.map.MapActions.DropTarget;
import dev.pileus.desktop.map.MapActions.LaneMode;
import dev.pileus.desktop.map.MapActions.TrayProgress;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.forecast.placement.ScriptletSetup;
import dev.pileus.model.members.tokens.ExpectedMember;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Turns selection and drag and drop on the cluster map into actions on members and instances.
public final class ClusterMapActions implements MapActions {
    private final Shell shell;
    private final ShownCluster cluster;
    private final Maintenance maintenance;
    private final MemberChanges changes;
    private final JoinActions joins;

    public ClusterMapActions(
            Shell shell,
            ShownCluster cluster,
            Maintenance maintenance,
            MemberChanges changes,
            JoinActions joins) {
        this.shell = shell;
        this.cluster = cluster;
        this.maintenance = maintenance;
        this.changes = changes;
        this.joins = joins;
    }

    @Override
    public void select(List<String> members) {
        shell.selection().select(Entity.ofMembers(members));
    }

    @Override
    public void selectInstances(List<InstanceKey> instances) {
        shell.selection().select(MapActions.entityOf(instances));
    }

    @Override
    public void deselect() {
        shell.selection().clear();
    }

    @Override
    public void inspect(String member) {
        select(List.of(member));
        shell.inspectorOpen().set(true);
    }

    @Override
    public void inspect(InstanceKey instance) {
        shell.views().openPage(new Entity.Instance(instance.project(), instance.name()), "");
    }

    @Override
    public void addMember(String failureDomain) {
        refusal(new Entity.ExpectedMember(""))
                .ifPresentOrElse(
                        reason -> shell.tell(Tone.CAUTION, reason), () -> joins.add(failureDomain));
    }

    @Override
    public Map<String, TrayProgress> underway() {
        return maintenance.underway();
    }

    @Override
    public List<ExpectedMember> joining() {
        return joins.joining();
    }

    @Override
    public DragForecast forecast(Entity dragged, DropTarget target) {
        var refusal = refusal(dragged);
        if (refusal.isPresent()) {
            return new DragForecast(messages().text(refusal.get()), "", Tone.DANGER, Map.of());
        }
        return switch (dragged) {
            case Entity.Member(var member) -> forecast(member, target);
            case Entity.Instance instance when target instanceof DropTarget.OtherMember other ->
                    move(instance, other.name()).get();
            case Entity.Several(var members) -> forecast(members, target);
            default -> said(Phrase.verbatim(""));
        };
    }

    /// Predicts the effect of a drop on the map. If a placement scriptlet is set, an evacuation, a
    /// removal or a move is computed in the background.
    @Override
    public void forecast(Entity dragged, DropTarget target, Consumer<DragForecast> receiver) {
        placing(dragged, target)
                .filter(_ ->
                        refusal(dragged).isEmpty()
                                && ScriptletSetup.saved(cluster.image().get()).isSet())
                .ifPresentOrElse(
                        task -> {
                            receiver.accept(said(Phrase.of("plan.computing")));
                            maintenance.forecastInBackground(task, receiver);
                        },
                        () -> receiver.accept(forecast(dragged, target)));
    }

    /// Returns the task that forecasts a drop which places instances; empty for other drops.
    private Optional<Supplier<DragForecast>> placing(Entity dragged, DropTarget target) {
        return switch (target) {
            case DropTarget.Maintenance _ when dragged instanceof Entity.Member(var member) ->
                    Optional.of(maintenance.evacuationForecast(member));
            case DropTarget.Bin _ when dragged instanceof Entity.Member(var member) ->
                    Optional.of(maintenance.removalForecast(member));
            case DropTarget.OtherMember other when dragged instanceof Entity.Instance instance ->
                    Optional.of(move(instance, other.name()));
            default -> Optional.empty();
        };
    }

    private Supplier<DragForecast> move(Entity.Instance instance, String target) {
        var planner = changes.move(key(instance), target);
        var messages = messages();
        return () -> {
            var move = planner.get();
            return new DragForecast(
                    messages.text(move.summary()),
                    "",
                    Tone.NEUTRAL,
                    move.obstacles().isEmpty() ? Map.of(target, 1) : Map.of());
        };
    }

    /// Describes dropping several members. They can be evacuated together, or get another failure
    /// domain or group; a removal is reviewed one member at a time.
    private DragForecast forecast(List<Entity> members, DropTarget target) {
        if (target instanceof DropTarget.Maintenance) {
            return said(
                    Phrase.of(
                            "plan.drop.several",
                            Phrase.of("members.drop.several", members.size())));
        }
        return target instanceof DropTarget.Lane lane
                ? said(
                        new Phrase.Joined(
                                " · ",
                                List.of(
                                        Phrase.of("members.drop.several", members.size()),
                                        arrangement(lane))))
                : said(Phrase.of("members.drop.oneByOne"));
    }

    private static Phrase arrangement(DropTarget.Lane lane) {
        return switch (lane.kind()) {
            case FAILURE_DOMAINS -> Phrase.of("members.drop.domain", lane.name());
            case GROUPS ->
                    Phrase.of(
                            lane.leaves() ? "members.drop.onlyGroup" : "members.drop.group",
                            lane.name());
            case RAFT -> Phrase.verbatim("");
        };
    }

    private DragForecast forecast(String member, DropTarget target) {
        return switch (target) {
            case DropTarget.Maintenance() -> maintenance.evacuationForecast(member).get();
            case DropTarget.Bin() -> maintenance.removalForecast(member).get();
            case DropTarget.Lane lane when rests(member) ->
                    isOtherDomain(member, lane)
                            ? said(Phrase.of("members.drop.restore", lane.name()))
                            : maintenance.restoreForecast(member);
            case DropTarget.Lane lane -> said(arrangement(lane));
            case DropTarget.OtherMember _, DropTarget.NewDomain _ -> said(Phrase.verbatim(""));
        };
    }

    private DragForecast said(Phrase sentence) {
        return new DragForecast(messages().text(sentence), "", Tone.NEUTRAL, Map.of());
    }

    @Override
    public void drop(Entity dragged, DropTarget target) {
        var refusal = refusal(dragged);
        if (refusal.isPresent()) {
            shell.tell(Tone.CAUTION, refusal.get());
            return;
        }
        switch (dragged) {
            case Entity.Member(var member) -> drop(member, target);
            case Entity.Instance instance when target instanceof DropTarget.OtherMember other ->
                    changes.moveTo(key(instance), other.name());
            case Entity.Several(var members) when target instanceof DropTarget.Lane lane ->
                    arrange(members.stream().map(Entity::name).toList(), lane);
            case Entity.Several(var members) when target instanceof DropTarget.NewDomain ->
                    changes.toNewDomain(members.stream().map(Entity::name).toList());
            case Entity.Several(var members) when target instanceof DropTarget.Maintenance ->
                    maintenance.evacuate(members.stream().map(Entity::name).toList());
            default -> {
                // Ignores an instance dropped anywhere but on a member, several members dropped on
                // the bin, and entities that cannot be dragged.
            }
        }
    }

    private void drop(String member, DropTarget target) {
        switch (target) {
            case DropTarget.Maintenance() -> maintenance.evacuate(List.of(member));
            case DropTarget.Bin() -> changes.remove(member);
            case DropTarget.NewDomain() -> changes.toNewDomain(List.of(member));
            case DropTarget.Lane lane when rests(member) ->
                    maintenance.restore(member, isOtherDomain(member, lane) ? lane.name() : "");
            case DropTarget.Lane lane -> arrange(List.of(member), lane);
            case DropTarget.OtherMember _ -> {
                // dropping a member on another member does nothing
            }
        }
    }

    private void arrange(List<String> members, DropTarget.Lane lane) {
        switch (lane.kind()) {
            case FAILURE_DOMAINS -> changes.toDomain(members, lane.name());
            case GROUPS -> changes.toGroup(members, lane.name(), lane.leaves() ? lane.from() : "");
            case RAFT -> {
                // Ignores a drop in the Raft view: the cluster assigns database roles itself.
            }
        }
    }

    private boolean isOtherDomain(String member, DropTarget.Lane lane) {
        return lane.kind() == LaneMode.FAILURE_DOMAINS
                && !lane.name().isEmpty()
                && cluster.image()
                        .get()
                        .member(member)
                        .filter(one -> one.member().failureDomain().equals(lane.name()))
                        .isEmpty();
    }

    private Optional<Phrase> refusal(Entity changed) {
        return shell.actions().refusal(Right.EDIT, changed);
    }

    private boolean rests(String member) {
        return cluster.image().get().isInMaintenance(member);
    }

    private Messages messages() {
        return shell.messages().get();
    }

    private static List<InstanceKey> key(Entity.Instance instance) {
        return List.of(new InstanceKey(instance.project(), instance.name()));
    }
}
