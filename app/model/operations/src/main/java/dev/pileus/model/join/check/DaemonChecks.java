package dev.pileus.model.join.check;

import dev.pileus.client.HostAddress;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.hosts.HostView;
import dev.pileus.model.hosts.HostView.Need;
import dev.pileus.model.join.check.JoinCheck.Topic;
import dev.pileus.model.join.server.ServerSurvey;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Checks the conditions under which a joining server's daemon runs, and the services that the
/// cluster's settings make it contact during the join.
public record DaemonChecks(ClusterImage cluster, ServerSurvey server) {
    /// The file that makes a daemon present another certificate than its own.
    public static final String CLUSTER_CERTIFICATE = "cluster.crt";

    private static final Topic DAEMON = Topic.of("daemon");
    private static final Pattern SERVICE =
            Pattern.compile(
                    "(authorization\\.)?openfga\\.api\\.url|maas\\.api\\.url|storage\\.linstor\\.controller_connection");

    public List<JoinCheck> all() {
        var host = server.host();
        var checks = new ArrayList<JoinCheck>();
        var proxied =
                AddressChecks.peers(cluster).stream()
                        .filter(host.proxy()::appliesTo)
                        .map(HostAddress::host)
                        .toList();
        if (!proxied.isEmpty() && server.image().capabilities().cluster().joinsThroughProxy()) {
            checks.add(DAEMON.obstacle("proxied", host.proxy().url(), JoinCheck.some(proxied)));
        }
        for (var directory : host.directory().stream().toList()) {
            if (host.at(CLUSTER_CERTIFICATE).content() == HostView.Content.FILES) {
                checks.add(DAEMON.obstacle("formerCluster", directory));
            }
            if (host.lacks(Need.ROOM)) {
                checks.add(DAEMON.obstacle("noRoom", directory));
            }
            checks.add(host.lacks(Need.ID_RANGE) ? DAEMON.warning("noIdRange") : DAEMON.fine());
        }
        cluster.server().config().keySet().stream()
                .filter(SERVICE.asMatchPredicate())
                .forEach(key -> checks.add(DAEMON.unchecked("service", key)));
        return checks;
    }
}
