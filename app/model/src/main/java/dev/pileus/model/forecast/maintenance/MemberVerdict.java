package dev.pileus.model.forecast.maintenance;

import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.Quorum.QuorumForecast;
import dev.pileus.model.forecast.ServiceDoubts;
import dev.pileus.model.forecast.maintenance.SafeToReboot.Answer;
import dev.pileus.model.forecast.maintenance.SafeToReboot.Ground;
import dev.pileus.model.hosts.services.HostService;
import dev.pileus.model.hosts.services.ServiceAnswer;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Whether a member's host may go down: the worst answer of all that depends on it. [SafeToReboot]
/// is the released view of it.
///
/// @param rivals the other members in maintenance that must not be down at the same time
/// @param unread the lists that are not current, and may hide a service or a run
public record MemberVerdict(
        String member,
        QuorumForecast quorum,
        Aspect database,
        Aspect instances,
        Optional<Phrase> run,
        List<String> rivals,
        Map<HostService, ServiceAnswer> services,
        List<Doubt> unread) {
    /// The ground against a reboot during a run, as a case of the released [Ground].
    public static final Ground RUN = new Ground.RunningOperation("Rolling maintenance");

    /// Orders answers from the best to the worst.
    public static final Comparator<Answer> SEVERITY =
            Comparator.comparingInt(
                    List.of(
                                    Answer.NOW,
                                    Answer.AFTER_EVACUATION,
                                    Answer.WAIT,
                                    Answer.UNKNOWN,
                                    Answer.NO)
                            ::indexOf);

    /// The answer of the cluster's database, or of its instances.
    public record Aspect(Answer answer, List<Ground> grounds) {
        public static Aspect of(Answer answer, Ground... grounds) {
            return new Aspect(answer, List.of(grounds));
        }
    }

    /// Returns the worst answer. During a run, what is unknown does not matter yet.
    public Answer answer() {
        var all =
                new ArrayList<>(
                        List.of(
                                database.answer(),
                                instances.answer(),
                                unread.isEmpty() ? Answer.NOW : Answer.UNKNOWN));
        services.values().forEach(one -> all.add(answer(one)));
        var worst = Collections.max(all, SEVERITY);
        return run.isPresent() && worst != Answer.NO ? Answer.WAIT : worst;
    }

    public static Answer answer(ServiceAnswer service) {
        return service.isYes() ? Answer.NOW : service.isNo() ? Answer.NO : Answer.UNKNOWN;
    }

    /// Returns the released view, which holds a service's objection as a [Doubt].
    public SafeToReboot released() {
        if (database.answer() == Answer.NO) {
            return new SafeToReboot(Answer.NO, database.grounds(), quorum);
        }
        boolean unknown =
                database.answer() == Answer.UNKNOWN || instances.answer() == Answer.UNKNOWN;
        var grounds = new ArrayList<Ground>();
        var doubts = new LinkedHashSet<Doubt>();
        Stream.of(database, instances)
                .filter(one -> !unknown || one.answer() == Answer.UNKNOWN)
                .flatMap(one -> one.grounds().stream())
                .forEach(ground -> {
                    if (ground instanceof Ground.Uncertain(var some)) {
                        doubts.addAll(some);
                    } else {
                        grounds.add(ground);
                    }
                });
        doubts.addAll(ServiceDoubts.of(services, List.of(member)));
        doubts.addAll(unread);
        if (!doubts.isEmpty()) {
            grounds.addFirst(new Ground.Uncertain(List.copyOf(doubts)));
        }
        run.ifPresent(_ -> grounds.addFirst(RUN));
        return new SafeToReboot(answer(), grounds, quorum);
    }
}
