package dev.pileus.model.repair.outage;

import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.state.OwnWork;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.connections.Connector;
import dev.pileus.model.connections.Opening;
import dev.pileus.model.connections.Troubles;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.history.HistoryFolder;
import java.nio.file.Path;

/// Decides when the console goes on without its cluster.
public final class ClusterOutage {
    private ClusterOutage() {}

    /// Returns whether the database has no quorum, or cannot be read for a reason that may lie in
    /// the cluster. A standalone server has no such outage, and a rolling maintenance that is
    /// advancing expects it.
    public static boolean isShownBy(ClusterImage image) {
        if ((image.isRead()
                        && !image.server().environment().serverClustered()
                        && image.members().isEmpty())
                || isExpected(OwnWork.of(image))) {
            return false;
        }
        return image.link() instanceof Link.Interrupted lost
                ? Troubles.mayNeedRepair(lost.trouble())
                : Quorum.of(image).state() == Quorum.State.LOST;
    }

    /// Does the same without waiting for a second timeout of a cluster that was opened unanswered.
    public static boolean isShownBy(ClusterImage image, ClusterConnection connection) {
        return image.link() instanceof Link.Connecting
                ? !connection.isAnswered()
                : isShownBy(image);
    }

    private static boolean isExpected(OwnWork work) {
        return work.isAdvancing()
                && work.run()
                        .filter(run -> run.stage().stopsHost() || run.stage().concernsAll())
                        .isPresent();
    }

    /// Returns whether a member is offline or has stopped answering.
    public static boolean isDown(MemberImage member) {
        return member.condition() == MemberStatus.OFFLINE || member.reachability().hasFailed();
    }

    /// Opens a known cluster that has failed to answer, and returns any other result as it is. A
    /// mistyped address thus remains an error. Blocks.
    public static Opening openAnyway(Opening opening, Connector connector, Path configuration) {
        if (!(opening instanceof Opening.Failed(var connection, var trouble))
                || !Troubles.mayNeedRepair(trouble)) {
            return opening;
        }
        boolean forbidden =
                trouble instanceof Trouble.Unreachable(var cause, _)
                        && cause == Trouble.Unreachable.Cause.SOCKET_FORBIDDEN;
        boolean known =
                trouble instanceof Trouble.NoLeader
                        || connection.pin().isPresent()
                        || new HistoryFolder(configuration)
                                .find(connector.lastCluster(connection))
                                .isPresent();
        return known && !forbidden ? connector.openUnanswered(connection) : opening;
    }
}
