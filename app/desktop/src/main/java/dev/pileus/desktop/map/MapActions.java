package dev.pileus.desktop.map;

import dev.pileus.model.cluster.Entity;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.members.tokens.ExpectedMember;
import dev.pileus.model.text.Tone;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// The callbacks through which the map changes the selection and the cluster.
public interface MapActions {
    /// Selects the given members in the window.
    ///
    /// @param members at least one
    void select(List<String> members);

    /// Selects instances in the window.
    ///
    /// @param instances at least one
    void selectInstances(List<InstanceKey> instances);

    /// Returns the entity that stands for one or more instances.
    static Entity entityOf(Collection<InstanceKey> instances) {
        return Entity.of(
                        instances.stream()
                                .<Entity>map(key -> new Entity.Instance(key.project(), key.name()))
                                .toList())
                .orElseThrow();
    }

    /// Clears the window's selection.
    void deselect();

    /// Selects a member and opens the inspector on it.
    void inspect(String member);

    void inspect(InstanceKey instance);

    /// Begins the workflow that adds a member to a failure domain.
    void addMember(String failureDomain);

    /// Predicts the effect of dropping a member or instance on a map target, without changing
    /// anything.
    DragForecast forecast(Entity dragged, DropTarget target);

    /// Predicts the effect of a drag-and-drop on the map when that may take long to compute. The
    /// receiver runs on the FX thread: once before this returns, and again if the first result was
    /// a placeholder.
    default void forecast(Entity dragged, DropTarget target, Consumer<DragForecast> receiver) {
        receiver.accept(forecast(dragged, target));
    }

    /// Makes the change that dropping a member or instance on a map target stands for. Unless the
    /// change is trivial, shows its plan to the user first.
    void drop(Entity dragged, DropTarget target);

    /// Returns the progress of evacuations and restores by member name. Called for every update of
    /// the cluster state.
    Map<String, TrayProgress> underway();

    /// Returns the servers that running plans of this window are joining, without their tokens.
    List<ExpectedMember> joining();

    /// An area of the cluster map onto which a member or instance can be dropped.
    sealed interface DropTarget {
        /// The maintenance tray as a drop target; dropping a member there evacuates it.
        record Maintenance() implements DropTarget {}

        /// The bin that appears while a member's card is dragged; a drop removes the member from
        /// the cluster.
        record Bin() implements DropTarget {}

        /// A map lane, such as a failure domain or group, as the drop target of a member dragged
        /// from another lane or from the maintenance tray.
        ///
        /// @param from the lane that the card is dragged from; empty for a card from the tray
        /// @param leaves whether the member also leaves its source group (Shift is held)
        record Lane(LaneMode kind, String name, String from, boolean leaves)
                implements DropTarget {}

        /// The drop area that appears above the failure domains while a member's card is dragged
        /// from one of them; a drop asks for the name of a new failure domain for the member.
        record NewDomain() implements DropTarget {}

        /// Another member's card as a drop target; dropping an instance there moves it to that
        /// member.
        record OtherMember(String name) implements DropTarget {}
    }

    /// The predicted effect of a drop, shown during the drag: the change in one sentence, its
    /// effect on quorum, and the instances that other members would receive.
    ///
    /// @param sentence what the drop does, or why it is not possible
    /// @param quorum how many failures the database tolerates afterwards; may be empty
    /// @param tone the tone of the quorum line, or of the sentence if the drop is not possible
    /// @param arrivals the number of arriving instances by member name
    record DragForecast(String sentence, String quorum, Tone tone, Map<String, Integer> arrivals) {
        public DragForecast {
            arrivals = Map.copyOf(arrivals);
        }
    }

    /// How the cluster map arranges the members: in lanes by failure domain or by group, or by Raft
    /// role.
    public enum LaneMode {
        FAILURE_DOMAINS,
        GROUPS,
        /// Shows only the members that hold the database, with the Raft leader in the middle.
        RAFT
    }

    /// The progress of an evacuation or a restore.
    ///
    /// @param share the completed fraction, 0 to 1; negative while unknown
    public record TrayProgress(double share, String text) {}
}
