package dev.pileus.model.rolling.plan;

import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.Names;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Set;

/// Checks that the instances run again and the database voters are back after members were
/// maintained.
record SettleRules(Gates gates) {

    void instancesBack(List<MemberRun> turn) {
        var expected =
                turn.stream()
                        .flatMap(member -> member.instances().stream())
                        .flatMap(key -> gates.survey().image().instance(key).stream())
                        .toList();
        var stopped =
                expected.stream()
                        .filter(one -> !one.isUp())
                        .map(one -> InstanceKey.of(one).title())
                        .toList();
        var unexpected =
                stopped.stream()
                        .filter(title -> !gates.baseline().accepts("stopped " + title))
                        .toList();
        if (unexpected.isEmpty()) {
            gates.add(
                    Gate.passed(
                            Gate.Kind.INSTANCES_BACK,
                            Phrase.of(
                                    "rollingrun.gate.instances",
                                    expected.size() - stopped.size())));
        } else {
            gates.add(
                    Gate.open(
                            Gate.Kind.INSTANCES_BACK,
                            Phrase.of("rollingrun.gate.stopped", Names.of(unexpected))),
                    unexpected.stream().map(title -> "stopped " + title).toList());
        }
    }

    void votersBack() {
        var now = gates.survey().quorumWithout(List.of());
        var key = "voters " + now.online();
        if (now.online() >= gates.baseline().voters() || gates.baseline().accepts(key)) {
            gates.add(
                    Gate.passed(
                            Gate.Kind.VOTERS_BACK,
                            Phrase.of("rollingrun.gate.voters", now.online(), now.voters())));
        } else {
            gates.add(
                    Gate.open(
                            Gate.Kind.VOTERS_BACK,
                            Phrase.of(
                                    "rollingrun.gate.fewerVoters",
                                    now.online(),
                                    gates.baseline().voters())),
                    Set.of(key));
        }
    }
}
