package dev.pileus.model.rolling;

import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.rolling.plan.RollingPlan;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.Hold.Choice;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.MemberRun.StepState;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Checks that the commands for a member reach its host and no other: once for all at the start,
/// and again before each command.
record HostCheck(RunContext context) {

    /// Checks for each unchecked member that commands reach its own host and, if the run reboots,
    /// that the host's boot id can be read.
    boolean advance() {
        var run = context.run();
        var replies =
                RunContext.forEach(run.needing(Step.CHECK), member -> first(run.request(), member));
        context.advance(draft ->
                replies.forEach((member, reply) -> {
                    if (reply instanceof HostReply.Succeeded) {
                        draft.step(member.name(), Step.CHECK, state -> state.done(context.now()));
                    }
                }));
        var troubles = troubles(replies, _ -> false);
        boolean skippable = replies.values().stream().noneMatch(HostCheck::isUnusable);
        return troubles.isEmpty() || hold(troubles, Step.CHECK, skippable);
    }

    private HostReply first(RollingRequest request, MemberRun member) {
        if (request.isByHand(member.name())) {
            return new HostReply.Succeeded("");
        }
        var identity = context.jobs().hosts(request).identify(member.host());
        if (isUnusable(identity) || !request.job().reboots()) {
            return identity;
        }
        var boot = context.jobs().bootId(request, member);
        return boot instanceof HostReply.Succeeded ? identity : boot;
    }

    /// Returns whether a reply is a failure that the administrator cannot waive.
    private static boolean isUnusable(HostReply reply) {
        return reply instanceof HostReply.Failure && !(reply instanceof HostReply.Unidentified);
    }

    /// Returns whether commands still reach these members' own hosts; otherwise pauses the run.
    boolean passes(List<MemberRun> members, Step step) {
        var request = context.run().request();
        var reached = members.stream().filter(one -> !request.isByHand(one.name())).toList();
        var replies =
                RunContext.forEach(
                        reached, member -> context.jobs().hosts(request).identify(member.host()));
        var troubles = troubles(replies, member -> member.is(Step.CHECK, StepState.Status.SKIPPED));
        return troubles.isEmpty() || hold(troubles, step, step != Step.UPDATE);
    }

    /// Returns why each failed or unidentified host cannot be used, by member name.
    ///
    /// @param waived whether the administrator has accepted that a member's host cannot be
    ///   identified
    static Map<String, Phrase> troubles(
            Map<MemberRun, HostReply> replies, Predicate<MemberRun> waived) {
        var troubles = new LinkedHashMap<String, Phrase>();
        replies.forEach((member, reply) -> {
            if (reply instanceof HostReply.Failure failure
                    && (isUnusable(failure) || !waived.test(member))) {
                troubles.put(member.name(), failure.reason());
            }
        });
        return troubles;
    }

    List<Remark> test(RollingPlan plan) {
        var replies = RunContext.forEach(plan.members(), member -> first(plan.request(), member));
        return remarks(troubles(replies, _ -> false));
    }

    private static List<Remark> remarks(Map<String, Phrase> troubles) {
        return troubles.entrySet().stream()
                .map(one ->
                        new Remark(
                                Tone.DANGER,
                                Phrase.of("rollingrun.host.unusable", one.getKey()),
                                one.getValue()))
                .toList();
    }

    boolean hold(Map<String, Phrase> troubles, Step step, boolean skippable) {
        var remarks = remarks(troubles);
        return context.hold(
                new Hold(
                        Hold.Kind.FAILED,
                        List.copyOf(troubles.keySet()),
                        step,
                        remarks,
                        Map.of(),
                        skippable ? List.of(Choice.RESUME, Choice.SKIP) : List.of(Choice.RESUME),
                        Set.of()));
    }
}
