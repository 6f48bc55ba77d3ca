package dev.pileus.model.repair.outage;

import dev.pileus.model.change.Sources;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.hosts.HostTarget;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.repair.RaftMembers;
import dev.pileus.model.repair.diagnosis.DiagnosisService;
import dev.pileus.model.repair.evidence.ConnectionEvidence;
import dev.pileus.model.repair.evidence.DaemonLog;
import dev.pileus.model.repair.evidence.HostReading;
import dev.pileus.model.repair.evidence.HostState;
import dev.pileus.model.text.Phrase;
import java.util.Comparator;
import java.util.List;

/// The members that the cluster has listed or, if it has never answered, those that this computer
/// remembers. Asks no daemon. All methods block.
public record KnownMembers(Sources sources, ClusterImage image) {

    /// Returns the members' hosts, those of the silent members last.
    public List<HostTarget> hosts() {
        return members(evidence()).stream()
                .sorted(Comparator.comparing(member -> member.silentSince().isPresent()))
                .map(member -> new HostTarget(member.name(), member.url()))
                .toList();
    }

    /// Reads the end of a daemon's log with one login, and removes its secrets.
    ///
    /// @throws FailedException if the host cannot be read, or is not the member's
    public List<DaemonLog.Entry> log(String name, int lines) {
        var evidence = evidence();
        var member =
                members(evidence).stream()
                        .filter(known -> known.name().equals(name))
                        .findFirst()
                        .orElseThrow(() ->
                                new FailedException(Phrase.of("members.restart.unlisted", name)));
        return switch (evidence.host(member, List.of())) {
            case HostState state -> state.log().last(lines);
            case HostReading.Unread unread -> throw new FailedException(unread.reason());
        };
    }

    private List<DatabaseMember> members(ConnectionEvidence evidence) {
        var listed = DatabaseMember.of(image, RaftMembers.UNKNOWN);
        return listed.isEmpty() ? evidence.remembered().members() : listed;
    }

    private ConnectionEvidence evidence() {
        return new ConnectionEvidence(
                sources.connection(),
                DiagnosisService.of(sources).hosts(),
                sources.book().directory(),
                sources.clock());
    }
}
