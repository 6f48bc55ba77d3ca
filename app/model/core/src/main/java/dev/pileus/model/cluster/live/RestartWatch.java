package dev.pileus.model.cluster.live;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.state.Restarts;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Detects the restart of an evacuated member by a new process ID or a shorter uptime. A failed
/// probe proves none: the member that forwards it may have failed. Thread-safe.
final class RestartWatch {
    private final Consumer<Restarts> listener;
    private final Map<String, Long> processes = new HashMap<>();
    private final Map<String, Duration> uptimes = new HashMap<>();
    private final Set<String> restarted = new HashSet<>();
    private Set<String> evacuated = Set.of();

    RestartWatch(Consumer<Restarts> listener) {
        this.listener = listener;
    }

    /// Watches the evacuated members, and forgets the others. An offline member stays watched,
    /// since some servers report that status in place of Evacuated.
    synchronized void listed(List<ClusterMember> members) {
        evacuated =
                members.stream()
                        .filter(one ->
                                one.condition() == MemberStatus.EVACUATED
                                        || (one.condition() == MemberStatus.OFFLINE
                                                && evacuated.contains(one.serverName())))
                        .map(ClusterMember::serverName)
                        .collect(Collectors.toSet());
        processes.keySet().retainAll(evacuated);
        uptimes.keySet().retainAll(evacuated);
        if (restarted.retainAll(evacuated)) {
            listener.accept(new Restarts(restarted));
        }
    }

    synchronized void process(String member, long id) {
        var before = evacuated.contains(member) && id > 0 ? processes.put(member, id) : null;
        if (before != null && before != id) {
            report(member);
        }
    }

    synchronized void uptime(String member, Duration uptime) {
        var before =
                evacuated.contains(member) && uptime.isPositive()
                        ? uptimes.put(member, uptime)
                        : null;
        if (before != null && uptime.compareTo(before) < 0) {
            report(member);
        }
    }

    private void report(String member) {
        if (restarted.add(member)) {
            listener.accept(new Restarts(restarted));
        }
    }
}
