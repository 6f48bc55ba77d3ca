package dev.pileus.model.hosts.services;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.hosts.services.ServiceAnswer.Fault;
import dev.pileus.model.hosts.services.ServiceAnswer.State;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The answers that services have given on the hosts, as an observation.
public record HostAnswers(Map<Question, ServiceAnswer> answers) {
    public static final HostAnswers NONE = new HostAnswers(Map.of());

    /// The age from which an answer proves nothing.
    private static final Duration VALID = Duration.ofMinutes(2);

    /// How long a service may take to notice that a host has failed.
    private static final Duration DETECTION = Duration.ofMinutes(1);

    /// Whether a service works without one member.
    public record Question(HostService service, String member) {}

    public HostAnswers {
        answers = Map.copyOf(answers);
    }

    /// Returns these answers, with newer ones in place of those to the same question.
    public HostAnswers with(HostAnswers newer) {
        var all = new HashMap<>(answers);
        all.putAll(newer.answers);
        return new HostAnswers(all);
    }

    private static Map<Question, ServiceAnswer> in(ClusterImage image) {
        return image.observations().get(HostAnswers.class).orElse(NONE).answers;
    }

    /// Returns the answers of a service that are still valid, about any member, the newest first.
    public static List<ServiceAnswer> recent(ClusterImage image, HostService service) {
        return in(image).entrySet().stream()
                .filter(one -> one.getKey().service().equals(service))
                .map(Map.Entry::getValue)
                .filter(one -> isValid(one, image))
                .sorted(Comparator.comparing(HostAnswers::time).reversed())
                .toList();
    }

    /// Returns what the stored answers prove. A yes about each of several members is no yes about
    /// all of them together.
    static ServiceAnswer without(
            ClusterImage image,
            HostService service,
            Collection<String> away,
            ServiceAnswer unasked) {
        var worst =
                away.stream()
                        .sorted()
                        .map(member ->
                                Optional.ofNullable(in(image).get(new Question(service, member)))
                                        .filter(one -> isValid(one, image))
                                        .map(one -> unlessOvertaken(one, image, service, member))
                                        .orElse(unasked))
                        .reduce(ServiceAnswer::and)
                        .orElse(unasked);
        return worst.isYes() && away.size() > 1
                ? ServiceAnswer.of(State.UNKNOWN, "services.together", service.title())
                : worst;
    }

    /// Withdraws a yes if another member has failed, or the service has reported a fault, that the
    /// answer may not have known of.
    private static ServiceAnswer unlessOvertaken(
            ServiceAnswer answer, ClusterImage image, HostService service, String member) {
        if (!answer.isYes()) {
            return answer;
        }
        var blind = time(answer).minus(DETECTION);
        var failed =
                image.members().stream()
                        .filter(one -> !one.name().equals(member) && one.reachability().hasFailed())
                        .filter(one ->
                                one.reachability().since().filter(blind::isBefore).isPresent())
                        .map(MemberImage::name)
                        .toList();
        if (!failed.isEmpty()) {
            return ServiceAnswer.of(
                            State.UNKNOWN,
                            "services.overtaken",
                            service.title(),
                            HostServices.names(failed))
                    .with(answer.faults());
        }
        var known = answer.faults().stream().map(Fault::key).toList();
        return recent(image, service).stream()
                .filter(one -> time(one).isAfter(time(answer)))
                .flatMap(one -> one.faults().stream())
                .filter(fault -> fault.awaited() && !fault.local() && !known.contains(fault.key()))
                .findFirst()
                .map(fault -> ServiceAnswer.of(State.UNKNOWN, "services.newFault", fault.text()))
                .orElse(answer);
    }

    private static boolean isValid(ServiceAnswer answer, ClusterImage image) {
        return !image.takenAt().isAfter(time(answer).plus(VALID));
    }

    private static Instant time(ServiceAnswer answer) {
        return answer.at().orElseThrow();
    }
}
