package dev.pileus.model.history;

import dev.pileus.api.MemberStatus;
import dev.pileus.api.Operation;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.ClusterUpdate;
import dev.pileus.model.cluster.ClusterUpdate.Change;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Reachability;
import dev.pileus.model.cluster.operations.OperationWork;
import dev.pileus.model.cluster.operations.OperationWork.OperationStage;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.history.History.HistoryEntry.Severity;
import dev.pileus.model.history.History.Occurrence;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Detects changes that no lifecycle event reports, such as a new leader or an offline member, by
/// comparing successive cluster states. Not thread-safe.
final class Observer {
    private final Set<String> failedOperations = new HashSet<>();

    /// The members in an outage that their status has not shown.
    private final Set<String> away = new HashSet<>();

    private Optional<String> leader = Optional.empty();
    private @Nullable Link link;

    /// A detected change, before it gets its sequence number and time.
    record Notice(Severity severity, Occurrence occurrence, HistorySubject subject) {}

    List<Notice> look(ClusterUpdate update) {
        var image = update.image();
        var notices = new ArrayList<Notice>();
        connection(image.link()).ifPresent(notices::add);
        update.delta().members().changed().stream()
                .filter(change -> status(change.before()) != status(change.after()))
                .filter(change -> !isTold(change, image))
                .map(Observer::turned)
                .forEach(notices::add);
        update.delta().members().removed().forEach(member -> away.remove(member.name()));
        var work = OwnWork.of(image);
        update.delta()
                .members()
                .changed()
                .forEach(change -> outage(change, work).ifPresent(notices::add));
        leader(image).ifPresent(notices::add);
        failures(image).forEach(notices::add);
        return notices;
    }

    private Optional<Notice> connection(Link now) {
        var before = link;
        link = now;
        return switch (now) {
            case Link.Interrupted(var trouble, var since)
                    when !(before instanceof Link.Interrupted) ->
                    Optional.of(
                            new Notice(
                                    Severity.ERROR,
                                    new Occurrence.ConnectionLost(trouble),
                                    HistorySubject.server()));
            case Link.Connected connected when before instanceof Link.Interrupted ->
                    Optional.of(
                            new Notice(
                                    Severity.GOOD,
                                    new Occurrence.ConnectionBack(),
                                    HistorySubject.server()));
            default -> Optional.empty();
        };
    }

    /// Returns whether a lifecycle event reports this status change: evacuations and restores have
    /// their own events while the event stream is connected.
    private static boolean isTold(Change<MemberImage> change, ClusterImage image) {
        var live = image.link() instanceof Link.Connected connected && connected.live();
        return live
                && (change.after().condition().inMaintenance()
                        || change.before().condition().inMaintenance())
                && change.after().condition() != MemberStatus.OFFLINE;
    }

    /// Detects the start and the end of an outage under a status such as Evacuated, which servers
    /// report in place of Offline.
    private Optional<Notice> outage(Change<MemberImage> change, OwnWork work) {
        var member = change.after();
        var subject = HistorySubject.member(member.name());
        if (isHiddenOutage(change.before())) {
            away.add(member.name());
        }
        if (isHiddenOutage(member) && away.add(member.name())) {
            var severity = work.expectsOutage(member.name()) ? Severity.INFO : Severity.ERROR;
            return Optional.of(
                    new Notice(severity, new Occurrence.Told(EventNames.SILENT), subject));
        }
        return member.answers() && away.remove(member.name())
                ? Optional.of(
                        new Notice(Severity.GOOD, new Occurrence.Told(EventNames.ANSWERS), subject))
                : Optional.empty();
    }

    private static boolean isHiddenOutage(MemberImage member) {
        return member.isSilent()
                && member.condition() != MemberStatus.OFFLINE
                && member.condition() != MemberStatus.ONLINE;
    }

    /// Returns a member's status, except an Offline that only stalled heartbeats have caused.
    private static MemberStatus status(MemberImage member) {
        return member.reachability().probe() == Reachability.Probe.UNRECORDED
                ? MemberStatus.ONLINE
                : member.condition();
    }

    private static Notice turned(Change<MemberImage> change) {
        var after = status(change.after());
        return new Notice(
                switch (after) {
                    case OFFLINE -> Severity.ERROR;
                    case ONLINE -> Severity.GOOD;
                    case BLOCKED, UNKNOWN -> Severity.WARNING;
                    case EVACUATED, EVACUATING, RESTORING -> Severity.INFO;
                },
                new Occurrence.StatusChanged(
                        status(change.before()), after, change.after().member().message()),
                HistorySubject.member(change.after().name()));
    }

    /// Detects a new leader. Ignores images without one, which occur briefly during an election.
    private Optional<Notice> leader(ClusterImage image) {
        var now = image.leader().map(MemberImage::name);
        if (now.isEmpty() || now.equals(leader)) {
            return Optional.empty();
        }
        var before = leader;
        leader = now;
        return before.map(old ->
                new Notice(
                        Severity.WARNING,
                        new Occurrence.LeaderMoved(old),
                        HistorySubject.member(now.get())));
    }

    private Stream<Notice> failures(ClusterImage image) {
        failedOperations.retainAll(image.operations().stream().map(Operation::id).toList());
        return image.operations().stream()
                .filter(operation -> OperationStage.of(operation) instanceof OperationStage.Failed)
                .filter(operation -> failedOperations.add(operation.id()))
                .map(Observer::failed);
    }

    private static Notice failed(Operation operation) {
        var work = OperationWork.of(operation);
        return new Notice(
                Severity.ERROR,
                new Occurrence.OperationFailed(work, operation.err()),
                subject(work, operation));
    }

    private static HistorySubject subject(OperationWork work, Operation operation) {
        return switch (work) {
            case OperationWork.Evacuating(var member) -> HistorySubject.member(member);
            case OperationWork.Restoring(var member) -> HistorySubject.member(member);
            case OperationWork.OnInstance(var verb, var instance) ->
                    new HistorySubject(
                            HistorySubject.Kind.INSTANCE, instance.project(), instance.name());
            case OperationWork.Healing healing -> HistorySubject.server();
            case OperationWork.Other other -> HistorySubject.member(operation.location());
        };
    }
}
