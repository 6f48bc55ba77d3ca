package dev.pileus.model.rolling;

import dev.pileus.cloud.CephServices;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.hosts.services.HostAnswers;
import dev.pileus.model.hosts.services.HostService;
import dev.pileus.model.hosts.services.HostServices;
import dev.pileus.model.hosts.services.HostShells;
import dev.pileus.model.text.Phrase;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Lets services be asked through the host access of a rolling maintenance. Each host is identified
/// first, since the answer of another host could be a wrong yes.
final class IdentifiedHosts implements HostShells {
    private final HostRunner runner;
    private final RollingRequest request;
    private final ClusterImage image;
    private final List<String> waived;
    private final Supplier<CephServices> ceph;
    private final Set<String> identified = ConcurrentHashMap.newKeySet();

    /// Creates the access for one round of questions.
    ///
    /// @param waived the members whose hosts the administrator has accepted as unidentified
    IdentifiedHosts(
            HostRunner runner,
            RollingRequest request,
            ClusterImage image,
            List<String> waived,
            Supplier<CephServices> ceph) {
        this.runner = runner;
        this.request = request;
        this.image = image;
        this.waived = waived;
        this.ceph = ceph;
    }

    /// Asks the wanted services about each member that commands can reach. Blocks.
    HostAnswers ask(Collection<String> members, Predicate<HostService> wanted, InstantSource time) {
        var answers = HostAnswers.NONE;
        try {
            for (var member : members) {
                var services =
                        HostServices.toAsk(image, member).stream()
                                .filter(wanted)
                                .filter(one ->
                                        !request.isByHand(member)
                                                || one.equals(HostServices.MANAGED_CEPH))
                                .toList();
                answers = answers.with(HostServices.ask(services, image, member, this, time));
            }
        } catch (InterruptedException closed) {
            throw RunContext.cancelled();
        }
        return answers;
    }

    @Override
    public String run(String name, String script) {
        var member = member(name);
        if (!identified.contains(name)) {
            var identity = runner.identify(request, member);
            if (!(identity instanceof HostRunner.Reply.Unidentified && waived.contains(name))) {
                output(identity);
            }
            identified.add(name);
        }
        return output(runner.run(request, member, script));
    }

    private static String output(HostRunner.Reply reply) {
        return switch (reply) {
            case HostRunner.Reply.Fine(var text) -> text;
            case HostRunner.Reply.Trouble(var why) ->
                    throw new HostShells.UnreachableException(why);
            case HostRunner.Reply.Unidentified(var why) ->
                    throw new HostShells.UnreachableException(why);
        };
    }

    @Override
    public String fill(String name, String template) {
        if (!Templates.isSafeFromShellInjection(template, member(name))) {
            throw new HostShells.UnreachableException(Phrase.of("services.unsafeName", name));
        }
        return Templates.command(template, member(name));
    }

    @Override
    public CephServices cephServices() {
        return ceph.get();
    }

    private MemberRun member(String name) {
        var url = image.member(name).map(one -> one.member().url()).orElse("");
        return new MemberRun(
                name, url, MemberRun.Role.SPARE, "", Map.of(), List.of(), Optional.empty());
    }
}
