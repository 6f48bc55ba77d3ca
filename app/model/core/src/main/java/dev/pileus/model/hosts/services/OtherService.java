package dev.pileus.model.hosts.services;

import dev.pileus.base.ShellWords;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.hosts.services.ServiceAnswer.Fault;
import dev.pileus.model.hosts.services.ServiceAnswer.State;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Whatever the console does not understand: a pool driver or network type that is not known to be
/// local, and anything for which the administrator has a gate command.
record OtherService() implements HostService {
    /// The exit codes with which a shell reports that it cannot start a command.
    private static final Set<Integer> NOT_STARTED = Set.of(126, 127);

    @Override
    public String id() {
        return "other";
    }

    @Override
    public Optional<ServiceAnswer> without(ClusterImage image, Collection<String> away) {
        var stated = HostStatements.in(image);
        if (stated.unread().isPresent()) {
            return stated.unread()
                    .map(why -> ServiceAnswer.of(State.UNKNOWN, "services.failed.other", why));
        }
        if (!stated.gate().isBlank()) {
            return Optional.of(
                    HostAnswers.without(
                            image,
                            this,
                            away,
                            ServiceAnswer.of(State.UNKNOWN, "services.unasked.other")));
        }
        var unknown = others(HostStatements.onMembers(image));
        if (!unknown.isEmpty()) {
            return Optional.of(
                    ServiceAnswer.of(
                            State.UNKNOWN, "services.other.unknown", HostServices.names(unknown)));
        }
        var elsewhere = others(HostStatements.subjects(image));
        return elsewhere.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        ServiceAnswer.of(
                                State.YES, "services.elsewhere", HostServices.names(elsewhere)));
    }

    private static List<String> others(List<String> subjects) {
        return subjects.stream()
                .filter(one -> !HostStatements.isCeph(one) && !one.equals(HostStatements.OVN))
                .toList();
    }

    @Override
    public boolean needsAsking(ClusterImage image, String member) {
        return !HostStatements.in(image).gate().isBlank();
    }

    @Override
    public ServiceAnswer ask(ClusterImage image, String member, HostInquiry hosts) {
        var command = hosts.fill(member, HostStatements.in(image).gate());
        var reply =
                ScriptReply.in(
                        ScriptReply.run(
                                hosts,
                                member,
                                "say gate timeout 50 sh -c " + ShellWords.quoted(command)),
                        "gate");
        if (NOT_STARTED.contains(reply.exitCode())) {
            throw new HostInquiry.UnreachableException(reply.failure());
        }
        if (reply.isDone()) {
            return ServiceAnswer.of(State.YES, "services.other.passes", member);
        }
        var refusal = ServiceAnswer.of(State.NO, "services.other.refuses", member, reply.failure());
        return refusal.with(List.of(Fault.onHost("gate", refusal.ground())));
    }
}
