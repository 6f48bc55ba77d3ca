package dev.pileus.server.cluster;

import dev.pileus.domain.Urls;
import dev.pileus.domain.members.StartCounter;
import dev.pileus.domain.warnings.WarningType;
import dev.pileus.domain.warnings.WarningsService;
import dev.pileus.domain.warnings.WarningsService.WarningSubject;
import dev.pileus.server.peers.ClusterPeers;
import java.io.UncheckedIOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Raises a warning at startup if this member's state directory was restored from a copy that is
/// older than its last start.
public final class RestoredCopyCheck implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(RestoredCopyCheck.class);

    private final ClusterPeers peers;
    private final WarningsService warnings;

    public RestoredCopyCheck(ClusterPeers peers, WarningsService warnings) {
        this.peers = peers;
        this.warnings = warnings;
    }

    @Override
    public void run() {
        if (!peers.here().isClustered()) {
            return;
        }
        var counter = new StartCounter(peers.database(), peers.databases().folders().starts());
        try {
            counter.count(peers.here().id(), this::warn);
        } catch (UncheckedIOException e) {
            LOG.warn("Cannot check for an old state directory", e);
        }
    }

    private void warn() {
        var here = peers.here();
        var text =
                ("The state directory of \"%s\" is older than its last start. Its instances and volumes"
                                + " may not match the database, and changes that it had confirmed may be lost")
                        .formatted(here.name());
        LOG.error("{}", text);
        var url = Urls.of("cluster", "members", here.name());
        warnings.raise(WarningSubject.of(WarningType.RESTORED_MEMBER, here.id(), url), text);
    }
}
