package dev.pileus.model.hosts.services;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.ParallelReads;
import dev.pileus.model.hosts.services.ServiceAnswer.State;
import dev.pileus.model.text.Phrase;
import java.time.InstantSource;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// The registry of all [HostService]s. Pages, plans, health checks and gates read their answers
/// here.
public final class HostServices {
    public static final HostService MANAGED_CEPH = new ManagedCephService();
    public static final HostService CEPH = new ForeignCephService();
    public static final HostService OVN_DATABASES = new OvnDatabaseService();
    public static final HostService OVN_GATEWAYS = new OvnGatewayService();
    public static final HostService OTHER = new OtherService();

    /// Concerns a planned reboot only, not an outage or a removal, and so is not among [#ALL].
    public static final HostService DAEMON_START = new DaemonStartService();

    public static final List<HostService> ALL =
            List.of(MANAGED_CEPH, CEPH, OVN_DATABASES, OVN_GATEWAYS, OTHER);

    private static final int NAMED = 4;

    private HostServices() {}

    /// Returns the answer of each service in use to "Can these members be away?". Does no I/O. A
    /// list of pools or networks that is not current may hide a service.
    public static Map<HostService, ServiceAnswer> without(
            ClusterImage image, Collection<String> away) {
        var answers = new LinkedHashMap<HostService, ServiceAnswer>();
        if (!away.isEmpty()) {
            ALL.forEach(service ->
                    service.without(image, away).ifPresent(answer -> answers.put(service, answer)));
        }
        return answers;
    }

    /// Returns the answers of [#without], and whether the members start again after a reboot.
    public static Map<HostService, ServiceAnswer> forReboot(
            ClusterImage image, Collection<String> away) {
        var answers = without(image, away);
        DAEMON_START.without(image, away).ifPresent(answer -> answers.put(DAEMON_START, answer));
        return answers;
    }

    /// Returns the answers of [#without] that are no yes.
    public static Map<HostService, ServiceAnswer> objections(
            ClusterImage image, Collection<String> away) {
        var answers = without(image, away);
        answers.values().removeIf(ServiceAnswer::isYes);
        return answers;
    }

    /// Returns the member on whose host the health checks ask.
    public static Optional<String> witness(ClusterImage image) {
        return image.members().stream()
                .filter(MemberImage::answers)
                .map(MemberImage::name)
                .sorted()
                .findFirst();
    }

    /// Returns the services that have to be asked about a member.
    public static List<HostService> toAsk(ClusterImage image, String member) {
        return ALL.stream().filter(service -> service.needsAsking(image, member)).toList();
    }

    /// Asks services about one member, all at once. Blocks.
    public static HostAnswers ask(
            List<HostService> services,
            ClusterImage image,
            String member,
            HostInquiry hosts,
            InstantSource time)
            throws InterruptedException {
        var answers = new ConcurrentHashMap<HostAnswers.Question, ServiceAnswer>();
        var now = time.instant();
        ParallelReads.forEach(
                services,
                ALL.size(),
                service ->
                        answers.put(
                                new HostAnswers.Question(service, member),
                                ask(service, image, member, hosts).askedAt(now)));
        return new HostAnswers(answers);
    }

    private static ServiceAnswer ask(
            HostService service, ClusterImage image, String member, HostInquiry hosts) {
        try {
            return service.ask(image, member, hosts);
        } catch (HostInquiry.UnreachableException unreached) {
            return ServiceAnswer.of(
                    State.UNKNOWN, "services.failed." + service.id(), unreached.why());
        }
    }

    static Phrase names(Collection<String> names) {
        return Phrase.firstOf(names.stream().sorted().toList(), NAMED, ", ");
    }
}
