package dev.pileus.desktop.map;

import dev.pileus.model.store.Entity;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.text.Tone;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// The callbacks through which the map changes the selection and the cluster.
public interface MapActions {
    /// Makes members the window's selection.
    ///
    /// @param members at least one
    void select(List<String> members);

    /// Makes an instance the window's selection.
    void select(InstanceKey instance);

    /// Clears the window's selection.
    void deselect();

    /// Selects a member and opens the inspector on it.
    void inspect(String member);

    void inspect(InstanceKey instance);

    /// Begins the workflow that adds a member to a failure domain.
    void addMember(String failureDomain);

    /// Predicts the effect of a drop without changing anything.
    DragForecast forecast(Entity dragged, DropTarget target);

    /// Predicts the effect of a drop that may take long to compute. The receiver runs on the FX
    /// thread: once before this returns, and again if that was a placeholder.
    default void forecast(Entity dragged, DropTarget target, Consumer<DragForecast> receiver) {
        receiver.accept(forecast(dragged, target));
    }

    /// Performs a drop. Unless the change is trivial, shows its plan to the user first.
    void drop(Entity dragged, DropTarget target);

    /// Returns the progress of evacuations and restores by member name. Called for every new
    /// cluster image.
    Map<String, TrayProgress> underway();

    /// A place on the map that accepts a drop.
    sealed interface DropTarget {
        /// The tray for members in maintenance.
        record Maintenance() implements DropTarget {}

        /// The area that appears while a card is dragged; a drop removes the member from the
        /// cluster.
        record Bin() implements DropTarget {}

        /// A lane other than the one that the card is dragged from.
        ///
        /// @param from the lane that the card is dragged from; empty for a card from the tray
        /// @param leaves whether the member also leaves its source group (Shift is held)
        record Lane(LaneMode kind, String name, String from, boolean leaves)
                implements DropTarget {}

        /// The area that appears above the failure domains while a card is dragged; a drop asks for
        /// the name of a new one.
        record NewDomain() implements DropTarget {}

        /// The card of another member, for instances.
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

    /// How the map arranges members into lanes.
    public enum LaneMode {
        FAILURE_DOMAINS,
        GROUPS,
        /// Database members only, the leader in the middle.
        RAFT
    }

    /// The progress of an evacuation or a restore.
    ///
    /// @param share the completed fraction, 0 to 1; negative while unknown
    public record TrayProgress(double share, String text) {}
}
