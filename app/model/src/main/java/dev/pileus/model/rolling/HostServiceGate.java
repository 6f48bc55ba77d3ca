package dev.pileus.model.rolling;

import dev.pileus.model.plan.internal.HostService;
import dev.pileus.model.status.DoubtTexts;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.stream.Collectors;

/// Has the administrator confirm, before each turn, that every [HostService] in use can do without
/// the members of that turn.
final class HostServiceGate {
    private HostServiceGate() {}

    /// Adds the question once all other preconditions hold, so that the answer is recent.
    static Gates confirmed(Gates gates, List<String> turn) {
        var image = gates.survey().image();
        var doubts = HostService.doubts(image);
        if (doubts.isEmpty() || !gates.allPassed()) {
            return gates;
        }
        var why = DoubtTexts.of(doubts);
        if (doubts.stream().anyMatch(doubt -> HostService.of(doubt).isEmpty())) {
            gates.add(Gate.unknown(Gate.Kind.CLUSTER, why));
            return gates;
        }
        var keys =
                HostService.inUse(image).stream()
                        .flatMap(service -> turn.stream().map(name -> service + " without " + name))
                        .collect(Collectors.toSet());
        if (!keys.stream().allMatch(gates.baseline()::accepts)) {
            gates.ask(Phrase.of("status.service.confirm", Names.of(turn), why), keys);
        }
        return gates;
    }
}
