package dev.pileus.desktop.map;

import dev.pileus.desktop.map.MapActions.DragForecast;
import dev.pileus.desktop.map.MapActions.DropTarget;
import dev.pileus.desktop.map.MapActions.TrayProgress;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.members.tokens.ExpectedMember;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Only notes what the map asks for.
public final class NotedActions implements MapActions {
    final Map<String, TrayProgress> underway = new HashMap<>();
    final List<ExpectedMember> joining = new ArrayList<>();
    private final List<String> asked = new ArrayList<>();

    /// What was asked for, e.g. `select node3`; on the screen's thread.
    List<String> asked() {
        return asked;
    }

    @Override
    public void select(List<String> members) {
        asked.add("select " + String.join(", ", members));
    }

    @Override
    public void selectInstances(List<InstanceKey> instances) {
        var names = instances.stream().map(key -> key.project() + "/" + key.name()).toList();
        asked.add("select " + String.join(", ", names));
    }

    @Override
    public void inspect(InstanceKey instance) {
        asked.add("inspect " + instance.project() + "/" + instance.name());
    }

    @Override
    public void deselect() {
        asked.add("deselect");
    }

    @Override
    public void inspect(String member) {
        asked.add("inspect " + member);
    }

    @Override
    public void addMember(String failureDomain) {
        asked.add("add to " + failureDomain);
    }

    @Override
    public DragForecast forecast(Entity dragged, DropTarget target) {
        return switch (target) {
            case DropTarget.Maintenance _, DropTarget.Bin _ ->
                    new DragForecast(
                            "8 instances move (3 → node2, 3 → node4, 2 → node5), and none of them"
                                    + " has to stop for it.",
                            "◆ The database keeps 2 of 3 votes until node2 is promoted.",
                            Tone.OK,
                            Map.of("node2", 3, "node4", 3, "node5", 2));
            case DropTarget.OtherMember(var name) ->
                    new DragForecast(
                            "It stops, moves to %s and starts again there.".formatted(name),
                            "",
                            Tone.NEUTRAL,
                            Map.of(name, 1));
            case DropTarget.Lane _, DropTarget.NewDomain _ ->
                    new DragForecast("", "", Tone.OK, Map.of());
        };
    }

    @Override
    public void drop(Entity dragged, DropTarget target) {
        asked.add("drop " + dragged.name() + " on " + target);
    }

    @Override
    public Map<String, TrayProgress> underway() {
        return underway;
    }

    @Override
    public List<ExpectedMember> joining() {
        return joining;
    }
}
