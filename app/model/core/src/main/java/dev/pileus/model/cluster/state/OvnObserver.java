package dev.pileus.model.cluster.state;

import dev.pileus.api.Project;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Timeouts;
import dev.pileus.model.cluster.ApiObserver;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.ParallelReads;
import dev.pileus.model.cluster.UnreadPart;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the [OvnStates], from a sample of the networks and gateways if there are many.
public final class OvnObserver implements ApiObserver {
    /// Incus names a dead database only after it has waited 30 seconds for it.
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    private static final int SAMPLE = 32;
    private static final int AT_ONCE = 8;

    /// The words of Incus, and those of `ovn-nbctl` and `ovn-sbctl`, which LXD passes on.
    private static final Pattern DATABASE_DOWN =
            Pattern.compile(
                    "(?i)database unavailable|database connection failed|connect to OVN|not connected|alarm clock");

    private static final Pattern NO_CHASSIS =
            Pattern.compile("(?i)no chassis found|no row .* in table Chassis");

    @Override
    public Set<UnreadPart.Part> needs() {
        return Set.of(UnreadPart.Part.NETWORKS);
    }

    @Override
    public Record observe(ServerApi api, ClusterImage image, InstantSource time)
            throws InterruptedException {
        if (OvnStates.networks(image).isEmpty()) {
            return OvnStates.NONE;
        }
        var byUplink = OvnStates.byUplink(image);
        var sample =
                Stream.concat(
                                byUplink.values().stream().map(List::getFirst),
                                OvnStates.networks(image).stream())
                        .distinct()
                        .limit(SAMPLE)
                        .toList();
        var patient = api.within(Timeouts.DEFAULT.patient(PATIENCE));
        var withoutChassis = new HashSet<String>();
        var failure = Optional.<String>empty();
        for (var network : sample) {
            try {
                patient.networks().state(network.project(), network.name(), "");
            } catch (ClientException failed) {
                if (NO_CHASSIS.matcher(failed.reason()).find()) {
                    withoutChassis.add(OvnStates.title(network));
                } else if (!failed.isNotFound()) {
                    failure = Optional.of(failed.reason());
                    break;
                }
            }
        }
        var uplinks = new HashMap<String, Map<String, Boolean>>();
        for (var uplink : byUplink.keySet()) {
            uplinks.put(uplink, connected(api, image, uplink));
        }
        return new OvnStates(
                failure,
                failure.filter(DATABASE_DOWN.asPredicate()).isPresent(),
                withoutChassis,
                uplinks,
                time.instant());
    }

    private static Map<String, Boolean> connected(ServerApi api, ClusterImage image, String uplink)
            throws InterruptedException {
        var members =
                Stream.concat(OvnStates.chassis(image, Map.of()).stream(), image.members().stream())
                        .filter(one -> !one.reachability().hasFailed())
                        .map(MemberImage::name)
                        .distinct()
                        .limit(SAMPLE)
                        .toList();
        var connected = new ConcurrentHashMap<String, Boolean>();
        ParallelReads.forEach(
                members,
                AT_ONCE,
                member -> {
                    try {
                        var network = api.networks().getAt(Project.DEFAULT, member, uplink);
                        connected.put(
                                member,
                                network.status().equals("Created")
                                        && !"none".equals(network.config().get("parent")));
                    } catch (ClientException unread) {
                        // Stays absent, so that the member does not count as a gateway that takes
                        // over.
                    }
                });
        return Map.copyOf(connected);
    }
}
