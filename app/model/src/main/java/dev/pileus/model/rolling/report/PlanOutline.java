package dev.pileus.model.rolling.report;

import dev.pileus.model.rolling.HostAccess;
import dev.pileus.model.rolling.MemberRun;
import dev.pileus.model.rolling.RollingPlan;
import dev.pileus.model.rolling.RunState.Phase;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/// Describes the order of a planned run.
public final class PlanOutline {
    private PlanOutline() {}

    /// One numbered line of the order.
    ///
    /// @param remark the role or the failure domain; may be an empty text
    public record Item(int number, Phrase text, Phrase remark) {}

    /// Returns the phases before the turns, then each turn.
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
                            Phrase.of(
                                    plan.request().job().reboots()
                                            ? "rolling.order.reboot"
                                            : "rolling.order.command",
                                    String.join(", ", turn.members())),
                            turn.members().size() == 1 && role != null
                                    ? RunWords.role(role)
                                    : Phrase.verbatim(turn.domain())));
        }
        return items;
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
