package dev.pileus.database.raft;

import dev.pileus.database.raft.ratis.AppenderSignal;
import dev.pileus.database.raft.ratis.VoteResponder;
import dev.pileus.database.raft.wire.ChannelClients;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;

/// Plugs [PeerRpc] into Ratis. Ratis instantiates an RPC type by its class name, so dependencies
/// are passed as Ratis parameters.
final class PeerRpcType implements RpcType {
    private static final String LINKS = "links";
    private static final String APPENDERS = "appenders";

    private static final String VOTES = "votes";

    static Parameters parameters(ChannelClients links, Appenders appenders, VoteResponder votes) {
        var parameters = new Parameters();
        parameters.put(LINKS, links, ChannelClients.class);
        parameters.put(APPENDERS, appenders, Appenders.class);
        parameters.put(VOTES, votes, VoteResponder.class);
        return parameters;
    }

    @Override
    public String name() {
        return PeerRpcType.class.getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
        return new Factory(
                this,
                parameters.getNonNull(LINKS, ChannelClients.class),
                parameters.getNonNull(APPENDERS, Appenders.class),
                parameters.getNonNull(VOTES, VoteResponder.class));
    }

    private record Factory(
            RpcType rpcType, ChannelClients links, Appenders appenders, VoteResponder votes)
            implements ServerFactory {
        @Override
        public RpcType getRpcType() {
            return rpcType;
        }

        @Override
        public RaftServerRpc newRaftServerRpc(RaftServer server) {
            return new PeerRpc(rpcType, links, votes);
        }

        @Override
        public LogAppender newLogAppender(
                RaftServer.Division server, LeaderState state, FollowerInfo follower) {
            var appender = LogAppender.newLogAppenderDefault(server, state, follower);
            appenders.add(appender);
            return appender;
        }
    }

    /// The leader's log appenders, by follower. A follower learns of a commit only with the next
    /// message, so a heartbeat is triggered at once for a follower that is waiting for one.
    static final class Appenders {
        private final Map<RaftPeerId, AppenderSignal> byFollower = new ConcurrentHashMap<>();

        void add(LogAppender appender) {
            byFollower.put(appender.getFollowerId(), AppenderSignal.install(appender));
        }

        void hurry(long member, long committed) {
            var signal = byFollower.get(RaftPeerId.valueOf(Long.toString(member)));
            if (signal != null) {
                signal.report(committed);
            }
        }
    }
}
