package dev.pileus.model.cluster.state;

import dev.pileus.api.Operation;
import java.util.List;

/// Classifies operations by their English descriptions, since servers report no code for the kind
/// (contract 5.1). Constants that name no subject are work on an instance.
@SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
public enum OperationKind {
    EVACUATING_MEMBER("Evacuating cluster member"),
    RESTORING_MEMBER("Restoring cluster member"),
    HEALING_CLUSTER("Healing cluster"),
    CREATING("Creating instance"),
    STARTING("Starting instance"),
    STOPPING("Stopping instance"),
    RESTARTING("Restarting instance"),
    FREEZING("Freezing instance"),
    UNFREEZING("Unfreezing instance"),
    MIGRATING("Migrating instance", "Live-migrating instance"),
    RENAMING("Renaming instance"),
    UPDATING("Updating instance"),
    DELETING("Deleting instance"),
    EXECUTING("Executing command"),
    BACKING_UP("Backing up instance"),
    SNAPSHOTTING("Snapshotting instance"),
    RESTORING_SNAPSHOT("Restoring snapshot", "Restoring instance snapshot"),
    SHOWING_CONSOLE("Showing console"),
    OTHER_ON_MEMBER,
    OTHER;

    private final List<String> descriptions;

    OperationKind(String... descriptions) {
        this.descriptions = List.of(descriptions);
    }

    public static OperationKind of(Operation operation) {
        return of(operation.description());
    }

    public static OperationKind of(String description) {
        for (var kind : values()) {
            if (kind.descriptions.contains(description)) {
                return kind;
            }
        }
        return description.contains("cluster member") ? OTHER_ON_MEMBER : OTHER;
    }

    /// Returns whether an operation is of this kind and has not finished.
    public boolean isRunning(Operation operation) {
        return !operation.isFinished() && of(operation) == this;
    }

    /// Returns whether this is the evacuation or the restore of a member.
    public boolean isMaintenance() {
        return this == EVACUATING_MEMBER || this == RESTORING_MEMBER;
    }

    public boolean isOnMember() {
        return isMaintenance() || this == OTHER_ON_MEMBER;
    }

    /// Returns whether the operation lasts as long as a command or a console is open.
    public boolean isSession() {
        return this == EXECUTING || this == SHOWING_CONSOLE;
    }
}
