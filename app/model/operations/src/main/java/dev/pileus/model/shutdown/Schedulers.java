package dev.pileus.model.shutdown;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberUpdate;
import dev.pileus.client.ServerApi;
import dev.pileus.model.cluster.Reads;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/// Keeps a server that has no evacuation mode, such as LXD 5.0, from moving instances during a
/// shutdown. It finds no target while all members have `scheduler.instance=manual`.
record Schedulers(ServerApi server, Ledger ledger) {
    private static final String MANUAL = "manual";

    /// Notes each member's value before it changes it.
    void suspend() {
        var values = new HashMap<String, String>();
        for (var member : server.members().list()) {
            var value = member.config().getOrDefault(ClusterMember.SCHEDULER, "");
            if (!value.equals(MANUAL)) {
                values.put(member.serverName(), value);
            }
        }
        var noted = new HashMap<>(ledger.read().schedulers());
        noted.putAll(values);
        ledger.change(before -> before.withSchedulers(noted));
        values.keySet().forEach(member -> set(member, MANUAL));
    }

    void resume() {
        ledger.read().schedulers().forEach(this::set);
        ledger.change(before -> before.withSchedulers(Map.of()));
    }

    private void set(String member, String value) {
        UnaryOperator<MemberUpdate> change =
                update -> {
                    var config = new HashMap<>(update.config());
                    config.compute(
                            ClusterMember.SCHEDULER, (_, _) -> value.isEmpty() ? null : value);
                    return update.withConfig(config);
                };
        Reads.ifFound(() -> {
            server.members().change(member, change);
            return member;
        });
    }
}
