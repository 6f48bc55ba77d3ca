package dev.pileus.command;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.rolling.plan.HostScript;
import dev.pileus.model.rolling.plan.RollingPlan;
import dev.pileus.model.rolling.report.ManualStep;
import dev.pileus.model.rolling.report.PlanOutline;
import dev.pileus.model.rolling.report.RollingBriefings;
import dev.pileus.model.rolling.report.RunSummary;
import dev.pileus.model.rolling.report.RunWords;
import dev.pileus.model.rolling.report.VersionTexts;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.Hold;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.rolling.state.VersionBoard;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/// Prints the plan and the state of a rolling maintenance.
record RunText(Invocation invocation) {

    /// Prints a rolling maintenance plan: the order of steps, the host commands, the checks and the
    /// effects.
    ///
    /// @param unreached the problems found when testing access to the hosts
    void printPlan(RollingPlan plan, List<Remark> unreached, ClusterImage image) {
        invocation.println(RunWords.title(plan.request()));
        heading("rolling.order");
        table(
                PlanOutline.of(plan).stream()
                        .map(item ->
                                List.of(
                                        "  " + item.number() + ".",
                                        text(item.text()),
                                        text(item.remark())))
                        .toList());
        heading("rolling.commands");
        for (var member : plan.members()) {
            var script = HostScript.of(plan.request(), member);
            invocation.println("  " + member.name() + ": " + text(script.way()));
            script.lines()
                    .forEach(line ->
                            invocation.println(
                                    "    "
                                            + text(RunWords.step(line.step()))
                                            + ": "
                                            + line.command()));
        }
        heading("rolling.stage.checks");
        // A check that has not passed is among the obstacles below.
        plan.checks().stream()
                .filter(Gate::isPassed)
                .forEach(gate ->
                        invocation.println(
                                "  " + text(Phrase.of("rolling.gate.passed", gate.text()))));
        int reached = PlanOutline.reachedHosts(plan);
        if (plan.canStart() && unreached.isEmpty() && reached > 0) {
            invocation.println(
                    "  "
                            + text(
                                    Phrase.of(
                                            "rolling.gate.passed",
                                            Phrase.of("rolling.hosts.reached", reached))));
        }
        invocation.println("");
        var briefing = RollingBriefings.of(plan, unreached, image, invocation.messages());
        if (!text(briefing.headline()).isEmpty()) {
            invocation.println(briefing.headline());
        }
        // Starting the run accepts each warning for all that it names.
        BriefingText.lines(briefing, invocation.messages(), true).forEach(invocation::println);
        print(briefing.notes());
        invocation.println("");
    }

    /// Prints the members, notes and current status of a maintenance run.
    void printState(RunState run) {
        printMembers(run);
        print(run.notes());
        printRemarks(run);
    }

    void printRemarks(RunState run) {
        print(new RunSummary(run).remarks(invocation.clock().instant()));
    }

    void printMembers(RunState run) {
        invocation.println(
                Phrase.of("rolling.cli.started", RunWords.title(run.request()), run.startedAt()));
        var steps = new RunSummary(run).columns();
        var head =
                new ArrayList<>(
                        List.of(
                                text(Phrase.of("rolling.column.member")),
                                "",
                                text(Phrase.of("rolling.column.version"))));
        steps.forEach(step -> head.add(text(RunWords.step(step))));
        var versions = new HashMap<String, VersionBoard.Row>();
        run.versions().rows().forEach(row -> versions.put(row.member(), row));
        var rows = new ArrayList<List<String>>(List.of(head));
        for (var member : run.members()) {
            var version =
                    VersionTexts.change(member, Optional.ofNullable(versions.get(member.name())));
            var row =
                    new ArrayList<>(
                            List.of(
                                    member.name(),
                                    text(RunWords.role(member.role())),
                                    text(version)));
            steps.forEach(step -> row.add(status(member, step)));
            rows.add(row);
        }
        table(rows);
        invocation.println("");
    }

    private String status(MemberRun member, MemberRun.Step step) {
        return member.step(step).map(state -> text(RunWords.status(state.status()))).orElse("-");
    }

    /// Prints why a maintenance run is paused, and the commands that the user must run by hand.
    void printHold(Hold hold) {
        print(hold.remarks());
        for (var step : ManualStep.of(hold)) {
            invocation.println(Phrase.of("rolling.manual.on", String.join(", ", step.members())));
            invocation.println("    " + step.command());
        }
    }

    /// Prints the commands that resume or stop a saved maintenance run.
    void printHowToResume(Optional<Hold> hold) {
        invocation.println(Phrase.of("rolling.cli.saved"));
        var resume = "  pileus maintain resume";
        var rows = new ArrayList<List<String>>();
        if (hold.filter(one -> !one.isWatching()).isEmpty()) {
            rows.add(
                    List.of(
                            resume + (hold.isPresent() ? " --wait" : ""),
                            text(
                                    Phrase.of(
                                            hold.isPresent()
                                                    ? "rolling.cli.keepWaiting"
                                                    : "rolling.choice.resume"))));
        }
        hold.ifPresent(one ->
                one.choices()
                        .forEach(choice ->
                                rows.add(
                                        List.of(
                                                choice == Hold.Choice.RESUME
                                                        ? resume
                                                        : resume
                                                                + " --answer "
                                                                + RunWords.word(choice),
                                                text(RunWords.choice(one, choice))))));
        rows.add(List.of("  pileus maintain stop", text(Phrase.of("rolling.stop.do"))));
        table(rows);
    }

    void print(List<Remark> remarks) {
        PlanText.remarks(remarks, invocation.messages()).forEach(invocation::println);
    }

    void table(List<List<String>> rows) {
        Printable.table(rows).forEach(invocation::println);
    }

    private void heading(String key) {
        invocation.println("");
        invocation.println(Phrase.of(key));
    }

    private String text(Phrase phrase) {
        return invocation.messages().text(phrase);
    }
}
