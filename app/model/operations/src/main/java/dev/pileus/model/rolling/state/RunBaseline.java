package dev.pileus.model.rolling.state;

import dev.pileus.model.cluster.InstanceKey;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/// The warnings that the administrator has accepted, at the start of a rolling maintenance or
/// since. The run pauses for any other warning. Not for display.
///
/// @param voters the number of database voters that responded at the start
/// @param accepted one key for each caution, absent member, health error and approval
public record RunBaseline(int voters, Set<String> accepted) {
    public static final RunBaseline NONE = new RunBaseline(0, Set.of());

    public static final String PRODUCTION = "production";
    public static final String ACME_RENEWAL = "acme renewal";

    public RunBaseline {
        accepted = Set.copyOf(accepted);
    }

    public static String away(String member) {
        return "away " + member;
    }

    public static String outOfService(String member) {
        return "out of service " + member;
    }

    public static String approved(String member) {
        return "approved " + member;
    }

    /// Returns the key of an instance that ran when the current attempt to restore its member
    /// began.
    public static String returning(MemberRun member, InstanceKey instance) {
        int attempt = member.state(MemberRun.Step.RESTORE).attempt();
        return "returning " + member.name() + " " + attempt + " " + instance.title();
    }

    public boolean accepts(String key) {
        return accepted.contains(key);
    }

    public RunBaseline with(Collection<String> more) {
        var all = new HashSet<>(accepted);
        all.addAll(more);
        return new RunBaseline(voters, all);
    }
}
