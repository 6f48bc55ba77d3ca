package dev.pileus.model.repair.database;

import dev.pileus.model.text.Phrase;

/// A way to repair the database; [Diagnosis#recipes()] decides which are offered.
public sealed interface Recipe {
    /// Waits for the other members to be started again.
    record Wait() implements Recipe {}

    /// Recovers from quorum loss with one member as the only voter.
    record Recover(String member) implements Recipe {}

    /// Reconfigures the members with new addresses.
    record Move() implements Recipe {}

    /// Removes a Raft node that is not a cluster member.
    record Forget(String address) implements Recipe {}

    /// Returns the word that names the recipe in message keys.
    default String id() {
        return switch (this) {
            case Wait _ -> "wait";
            case Recover _ -> "survivor";
            case Move _ -> "move";
            case Forget _ -> "leftover";
        };
    }

    default Phrase title() {
        return Phrase.of("repair.recipe." + id(), subject());
    }

    /// Returns the hint that says when to choose this repair, and what it costs.
    default Phrase hint() {
        return Phrase.of("repair.recipe." + id() + ".hint", subject());
    }

    private String subject() {
        return switch (this) {
            case Recover(var member) -> member;
            case Forget(var address) -> address;
            case Wait _, Move _ -> "";
        };
    }
}
