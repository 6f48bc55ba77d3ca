package dev.pileus.model.rolling;

import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.rolling.plan.GateRules;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Finds out whether a host has booted since its reboot was ordered: by its boot id where the
/// console reaches the host, else by the uptime that the member reports. Thread-safe.
final class RebootProof {
    /// The tolerance for comparing boot times, since uptimes are reported in whole seconds.
    private static final Duration ROUNDING = Duration.ofSeconds(1);

    private final RunContext context;
    private final Set<String> seenAway = ConcurrentHashMap.newKeySet();

    RebootProof(RunContext context) {
        this.context = context;
    }

    /// The result of checking whether a host has rebooted.
    enum State {
        /// The host has rebooted, and the member serves the API again.
        BACK,
        /// The host has not rebooted since the reboot was ordered.
        SAME_BOOT,
        /// The daemon has restarted, but the server reports no uptime that would prove a reboot of
        /// the host.
        RESTARTED,
        /// The member does not respond, or neither boot id nor uptime proves the reboot.
        AWAY
    }

    record Finding(State state, Phrase text) {}

    /// Checks whether a member has rebooted and is back. Reads the boot id or uptime before probing
    /// the API, so that the API's response is known to be from after the boot.
    Finding look(MemberRun member) {
        var name = member.name();
        var boot = member.boot().orElseThrow();
        var request = context.run().request();
        boolean byHand = request.isByHand(name);
        var reply = byHand ? new HostReply.Succeeded("") : context.jobs().bootId(request, member);
        if (!byHand && reply instanceof HostReply.Succeeded(var id)) {
            return id.equals(boot.id()) ? same(name) : back(member, "rollingrun.proof.bootId");
        }
        var asked = context.now();
        var uptime = context.cluster().uptime(name);
        if (uptime.isPresent()) {
            boolean later = asked.minus(uptime.get()).plus(ROUNDING).isAfter(boot.orderedAt());
            if (later) {
                return back(member, "rollingrun.proof.uptime");
            }
            if (byHand) {
                return same(name);
            }
        }
        var probe = context.cluster().probe(name, member.url());
        if (!probe.serves()) {
            var tunnel = context.tunnelProblem(name);
            if (tunnel.isEmpty()) {
                seenAway.add(name);
            }
            return new Finding(State.AWAY, tunnel.orElse(GateRules.silent(List.of(name))));
        }
        if (byHand && !probe.tellsUptime()) {
            return seenAway.contains(name) || probe.daemon() != boot.daemon()
                    ? new Finding(State.RESTARTED, Phrase.of("rollingrun.manual.unproven", name))
                    : same(name);
        }
        var why =
                reply instanceof HostReply.Failure failure ? failure.reason() : Phrase.verbatim("");
        return new Finding(State.AWAY, Phrase.of("rollingrun.proof.missing", name, why));
    }

    private static Finding same(String name) {
        return new Finding(State.SAME_BOOT, Phrase.of("rollingrun.proof.same", name));
    }

    private Finding back(MemberRun member, String proof) {
        return context.cluster().probe(member.name(), member.url()).serves()
                ? new Finding(State.BACK, Phrase.of(proof))
                : new Finding(
                        State.AWAY,
                        context.tunnelProblem(member.name())
                                .orElse(Phrase.of("rollingrun.proof.noDaemon", member.name())));
    }
}
