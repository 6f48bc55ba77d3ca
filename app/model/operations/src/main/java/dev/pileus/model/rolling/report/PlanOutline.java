package dev.pileus.model.rolling.report;

import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.rolling.plan.RollingPlan;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RunState.Phase;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/// Describes a rolling maintenance plan as a numbered list of phases and members.
public final class PlanOutline {
    private PlanOutline() {}

    /// One numbered line of the outline: a phase, or members that are maintained together.
    ///
    /// @param remark the role or the failure domain; may be an empty text
    public record Item(int number, Phrase text, Phrase remark) {}

    /// Returns a line for each cluster-wide phase, then one for each group of members that is
    /// maintained together.
    public static List<Item> of(RollingPlan plan) {
        var items = new ArrayList<Item>();
        for (var phase : plan.request().phases()) {
            if (phase != Phase.TURNS) {
                items.add(
                        new Item(
                                items.size() + 1,
                                Phrase.of("rolling.order." + RunWords.word(phase)),
                                RunWords.NOTHING));
            }
        }
        var roles = new HashMap<String, MemberRun.Role>();
        plan.members().forEach(member -> roles.put(member.name(), member.role()));
        for (var turn : plan.turns()) {
            var role = roles.get(turn.members().getFirst());
            items.add(
                    new Item(
                            items.size() + 1,
                            Phrase.of(turnKey(plan.request()), String.join(", ", turn.members())),
                            turn.members().size() == 1 && role != null
                                    ? RunWords.role(role)
                                    : Phrase.verbatim(turn.domain())));
        }
        return items;
    }

    private static String turnKey(RollingRequest request) {
        if (request.upgradesHosts()) {
            return "rolling.order.upgrade";
        }
        return request.job().reboots() ? "rolling.order.reboot" : "rolling.order.command";
    }

    /// Returns the number of hosts on which the console runs the commands itself.
    public static int reachedHosts(RollingPlan plan) {
        var access = plan.request().access();
        return (int)
                plan.members().stream()
                        .filter(member -> access.of(member.name()).way() != HostAccess.Way.BY_HAND)
                        .count();
    }
}
