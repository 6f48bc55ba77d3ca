package dev.pileus.model.forecast.maintenance;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.Quorum.QuorumForecast;
import dev.pileus.model.forecast.start.StartRisk;
import dev.pileus.model.hosts.services.HostService;
import dev.pileus.model.hosts.services.ServiceAnswer;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Whether a member's host may go down: the worst answer of all that depends on it.
///
/// @param rivals the other members in maintenance that must not be down at the same time
/// @param unread the lists that are not current, and may hide a service or a run
/// @param risks what makes the evacuation unsafe or interrupts a service; the answer for the
///   instances counts them
/// @param evacuation the forecast that the answer rests on; empty if none is needed or possible
public record MemberVerdict(
        String member,
        QuorumForecast quorum,
        Aspect database,
        Aspect instances,
        Optional<Phrase> run,
        List<String> rivals,
        Map<HostService, ServiceAnswer> services,
        List<Doubt> unread,
        List<StartRisk> risks,
        Optional<EvacuationForecast> evacuation) {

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

    /// When the host can be rebooted.
    public enum Answer {
        NOW,
        AFTER_EVACUATION,
        /// The host can be rebooted after the operations that are running on the member have
        /// finished.
        WAIT,
        NO,
        /// Whether a reboot is safe cannot be determined; a [Ground.Uncertain] says why, if the
        /// reason is known.
        UNKNOWN
    }

    /// The answer of the cluster's database, or of its instances.
    public record Aspect(Answer answer, List<Ground> grounds) {
        public static Aspect of(Answer answer, Ground... grounds) {
            return new Aspect(answer, List.of(grounds));
        }
    }

    /// Assesses a reboot of the named member. The answer is `NO` if it is silent or not a member.
    public static MemberVerdict of(ClusterImage image, String member) {
        return RebootReader.read(image, member);
    }

    /// Returns the worst answer. During a run, what is unknown does not matter yet.
    public Answer answer() {
        var all =
                new ArrayList<>(
                        List.of(
                                database.answer(),
                                instances.answer(),
                                unread.isEmpty() ? Answer.NOW : Answer.UNKNOWN));
        services.values().forEach(service -> all.add(answer(service)));
        var worst = Collections.max(all, SEVERITY);
        return run.isPresent() && worst != Answer.NO ? Answer.WAIT : worst;
    }

    public static Answer answer(ServiceAnswer service) {
        return service.isYes() ? Answer.NOW : service.isNo() ? Answer.NO : Answer.UNKNOWN;
    }
}
