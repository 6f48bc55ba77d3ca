package dev.pileus.api;

import java.util.Optional;

/// The texts with which our engine reports a member that has a newer program than the others and
/// waits for them. Such a member votes and answers heartbeats, but serves no requests.
public final class UpgradeWait {
    private static final String REFUSAL = "Cluster upgrade in progress: ";
    private static final String WAITING = "Waiting for ";
    private static final String UPGRADED = " to be upgraded";

    /// The status message of an upgraded member that waits only for the database to be migrated.
    public static final String FOR_MIGRATION = WAITING + "the database to be migrated";

    private UpgradeWait() {}

    /// Returns the status message of a member that waits for the named members.
    public static String forMembers(String names) {
        return WAITING + names + UPGRADED;
    }

    /// Returns the names of the members awaiting upgrade from a status message built by
    /// [#forMembers]; empty for any other message.
    public static Optional<String> awaited(String message) {
        var end = message.length() - UPGRADED.length();
        return message.startsWith(WAITING) && message.endsWith(UPGRADED) && end > WAITING.length()
                ? Optional.of(message.substring(WAITING.length(), end))
                : Optional.empty();
    }

    /// Returns the text of a waiting member's 503 response.
    ///
    /// @param message its status message
    public static String refusal(String member, String message) {
        return "%smember \"%s\" is waiting for %s"
                .formatted(REFUSAL, member, message.substring(WAITING.length()));
    }

    /// Returns whether an error text comes from a waiting member.
    public static boolean isRefusal(String text) {
        return text.startsWith(REFUSAL);
    }

    /// Returns whether the member list shows the member as waiting for a cluster upgrade to
    /// complete. Checks the message too, since Incus uses the status Blocked for members that still
    /// serve requests.
    public static boolean isWaiting(ClusterMember member) {
        return member.condition() == MemberStatus.BLOCKED && member.message().startsWith(WAITING);
    }
}
