package dev.pileus.command;

import dev.pileus.base.Retry;
import dev.pileus.model.backup.job.BackupStatus;
import dev.pileus.model.balance.moves.BalanceRequest;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.change.Planner;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Subject;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.live.FreshImage;
import dev.pileus.model.cluster.state.HiddenOutages;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.compare.HostReadings;
import dev.pileus.model.connections.OpeningTexts;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.status.DoubtTexts;
import dev.pileus.model.hosts.services.HostInquiry;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.shutdown.ShutdownNote;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// Reads the cluster state from which a command computes a plan. Its methods block.
final class ClusterReading {
    /// The timeout for probing a member. Longer than in the GUI, which retries: in a command, one
    /// slow answer causes the plan to be refused.
    private static final Duration MEMBER_TIMEOUT = Duration.ofSeconds(15);

    /// The time after which a command says that it is still reading, and then says so again.
    private static final Duration NOTICE_INTERVAL = Duration.ofSeconds(10);

    private ClusterReading() {}

    /// Reads the whole cluster and the status of its backups, and probes its members.
    ///
    /// @throws CommandFailure if the members or the server cannot be read
    static ClusterImage fresh(ConnectedCluster cluster, Invocation invocation)
            throws InterruptedException {
        var image = fresh(cluster, invocation, EnumSet.allOf(Part.class));
        ShutdownNote.in(invocation.directory(), cluster.connection().lastCluster()).follow(image);
        return BackupStatus.inform(image, invocation.directory(), cluster.connection());
    }

    /// Reads some parts of the cluster, and probes its members.
    ///
    /// @throws CommandFailure if the members or the server cannot be read
    static ClusterImage fresh(ConnectedCluster cluster, Invocation invocation, Set<Part> parts)
            throws InterruptedException {
        var image = withNotices(cluster, invocation, parts);
        if (image.link() instanceof Link.Interrupted(var trouble, _)) {
            throw new CommandFailure(
                    Phrase.verbatim(
                            new OpeningTexts(invocation.messages()).of(cluster.name(), trouble)));
        }
        require(image, Part.SERVER);
        return image;
    }

    private static ClusterImage withNotices(
            ConnectedCluster cluster, Invocation invocation, Set<Part> parts)
            throws InterruptedException {
        var notices = Thread.startVirtualThread(() -> tellWaiting(invocation));
        try {
            return FreshImage.read(
                    cluster.connection().api(), parts, MEMBER_TIMEOUT, invocation.clock());
        } finally {
            notices.interrupt();
        }
    }

    private static void tellWaiting(Invocation invocation) {
        for (int count = 1; Retry.pause(NOTICE_INTERVAL); count++) {
            invocation.warn(Phrase.of("command.reading", NOTICE_INTERVAL.multipliedBy(count)));
        }
    }

    /// Reads the whole cluster, and what a request needs besides.
    static PlanFacts facts(PlanRequest request, ConnectedCluster cluster, Invocation invocation)
            throws InterruptedException {
        return Planner.read(request, cluster.sources(invocation), fresh(cluster, invocation));
    }

    /// Fails the command unless the given part of the cluster state, such as the instances, was
    /// read.
    static void require(ClusterImage image, Part part) {
        Doubt.about(image, part)
                .ifPresent(doubt -> {
                    throw new CommandFailure(DoubtTexts.of(doubt));
                });
    }

    /// Finds out whether members are dead whose status hides it, if the plan of a request may
    /// depend on that. Takes up to the offline threshold. An outage that a run expects is not
    /// waited for.
    private static ClusterImage withOutages(
            ConnectedCluster cluster,
            Invocation invocation,
            PlanRequest request,
            ClusterImage image)
            throws InterruptedException {
        var unsure = HiddenOutages.undated(image);
        if (!(request instanceof MemberRequest || request instanceof InstanceRequest.Move)
                || unsure.stream().allMatch(OwnWork.of(image)::expectsOutage)) {
            return image;
        }
        invocation.warn(
                Phrase.of(
                        "members.outage.waiting",
                        String.join(", ", unsure),
                        HiddenOutages.threshold(image.server()).toSeconds()));
        return HiddenOutages.await(
                image,
                pause -> {
                    Retry.pause(pause);
                    return fresh(cluster, invocation);
                });
    }

    /// Adds the hosts' ID ranges, and what the services say about the members that leave.
    static ClusterImage withHosts(
            ConnectedCluster cluster, Invocation invocation, PlanRequest request, ClusterImage read)
            throws InterruptedException {
        var image = withOutages(cluster, invocation, request, read);
        boolean leaves =
                request instanceof MemberRequest.Evacuate
                        || request instanceof MemberRequest.EvacuateSeveral
                        || request instanceof MemberRequest.Remove;
        boolean moves =
                leaves
                        || request instanceof MemberRequest.Restore
                        || request instanceof MemberRequest.RestoreSeveral
                        || request instanceof InstanceRequest.Move
                        || request instanceof BalanceRequest;
        return HostInquiry.inform(
                cluster.hosts(invocation),
                moves ? withIdRoom(cluster, invocation, image) : image,
                leaves ? request.subject().all().stream().map(Subject::name).toList() : List.of(),
                invocation.clock());
    }

    static ClusterImage withIdRoom(
            ConnectedCluster cluster, Invocation invocation, ClusterImage image)
            throws InterruptedException {
        return image.withObservation(HostReadings.readIdRoom(cluster.hosts(invocation), image));
    }
}
