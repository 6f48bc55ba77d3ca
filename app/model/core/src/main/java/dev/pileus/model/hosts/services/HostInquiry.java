package dev.pileus.model.hosts.services;

import dev.pileus.cloud.CephServices;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.hosts.HostTarget;
import dev.pileus.model.hosts.Hosts;
import dev.pileus.model.hosts.SavedHosts;
import dev.pileus.model.text.Phrase;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// One round of questions to the services on the members' hosts. Each host is identified before its
/// first script, since the answer of another host could be a wrong yes. All methods that ask block
/// for a limited time.
public final class HostInquiry {
    private final Hosts hosts;
    private final ClusterImage image;
    private final List<String> waived;
    private final Supplier<CephServices> ceph;
    private final Set<String> identified = ConcurrentHashMap.newKeySet();

    /// Creates a round, and asks nothing yet.
    ///
    /// @param waived the members whose hosts the administrator has accepted as unidentified
    public HostInquiry(
            Hosts hosts, ClusterImage image, List<String> waived, Supplier<CephServices> ceph) {
        this.hosts = hosts;
        this.image = image;
        this.waived = waived;
        this.ceph = ceph;
    }

    /// Returns the image with the saved statements, and with new answers about the members.
    public static ClusterImage inform(
            SavedHosts saved, ClusterImage image, Collection<String> members, InstantSource time) {
        var stated = image.withObservation(HostStatements.read(saved.file()));
        return stated.withObservation(askAll(saved, stated, members, time));
    }

    /// Asks all services about each of the members alone, with the saved host access.
    static HostAnswers askAll(
            SavedHosts saved, ClusterImage image, Collection<String> members, InstantSource time) {
        if (members.stream().allMatch(member -> HostServices.toAsk(image, member).isEmpty())) {
            return HostAnswers.NONE;
        }
        return new HostInquiry(saved.hosts(), image, List.of(), saved.connection()::cephServices)
                .ask(members, _ -> true, time);
    }

    /// Asks the wanted services about each member that commands can reach.
    ///
    /// @throws CancellationException after an interrupt
    public HostAnswers ask(
            Collection<String> members, Predicate<HostService> wanted, InstantSource time) {
        var answers = HostAnswers.NONE;
        try {
            for (var member : members) {
                var services =
                        HostServices.toAsk(image, member).stream()
                                .filter(wanted)
                                .filter(service -> canAsk(service, member))
                                .toList();
                answers = answers.with(HostServices.ask(services, image, member, this, time));
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
            throw new CancellationException();
        }
        return answers;
    }

    private boolean canAsk(HostService service, String member) {
        return !hosts.access().isByHand(member) || service.equals(HostServices.MANAGED_CEPH);
    }

    /// Runs a script as root on a member's host, and returns its output.
    ///
    /// @throws UnreachableException also if the host is not provably that of the member
    String run(String member, String script) {
        var host = host(member);
        if (!identified.contains(member)) {
            var identity = hosts.identify(host);
            if (!(identity instanceof HostReply.Unidentified && waived.contains(member))) {
                output(identity);
            }
            identified.add(member);
        }
        return output(hosts.run(host, script));
    }

    private static String output(HostReply reply) {
        return switch (reply) {
            case HostReply.Succeeded(var output) -> output;
            case HostReply.Failure failure -> throw new UnreachableException(failure.reason());
        };
    }

    /// Fills the member's name and address into an administrator's command.
    String fill(String member, String template) {
        var host = host(member);
        if (!host.isSafeIn(template)) {
            throw new UnreachableException(Phrase.of("services.unsafeName", member));
        }
        return host.command(template);
    }

    /// Returns the way to a Ceph that Pileus has set up.
    CephServices cephServices() {
        return ceph.get();
    }

    private HostTarget host(String member) {
        return new HostTarget(
                member, image.member(member).map(listed -> listed.member().url()).orElse(""));
    }

    /// Thrown if a script has not run on the member's host.
    public static final class UnreachableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Phrase why;

        UnreachableException(Phrase why) {
            this.why = why;
        }

        public Phrase why() {
            return why;
        }
    }
}
