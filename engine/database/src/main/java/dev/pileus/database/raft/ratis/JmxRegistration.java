package dev.pileus.database.raft.ratis;

import java.io.IOException;
import javax.management.ObjectName;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps a Ratis server from registering its JMX bean, for which it has no setting. The first bean
/// starts the JVM's bean server, which takes a twentieth of a daemon's start.
public final class JmxRegistration {
    private static final Logger LOG = LoggerFactory.getLogger(JmxRegistration.class);

    private JmxRegistration() {}

    /// Starts a server, which counts as registered meanwhile and as unregistered afterwards.
    public static void startWithout(RaftServer server) throws IOException {
        setRegisteredName(server, ObjectName.WILDCARD);
        try {
            server.start();
        } finally {
            setRegisteredName(server, null);
        }
    }

    private static void setRegisteredName(RaftServer server, @Nullable ObjectName name) {
        try {
            for (var group : server.getGroupIds()) {
                var adapter = PrivateFields.get(server.getDivision(group), "jmxAdapter");
                PrivateFields.set(adapter, "registeredName", name);
            }
        } catch (ReflectiveOperationException | IOException e) {
            // The start reports a group that cannot be opened.
            LOG.debug("Cannot keep this Ratis from registering its bean", e);
        }
    }
}
