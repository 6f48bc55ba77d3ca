package dev.pileus.model.compare;

import dev.pileus.base.Deadline;
import dev.pileus.base.PackagedText;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.start.IdRoom;
import dev.pileus.model.hosts.HostRound;
import dev.pileus.model.hosts.HostTarget;
import dev.pileus.model.hosts.Hosts;
import dev.pileus.model.hosts.SavedHosts;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// What the members' hosts have reported. As an observation of the image, it lets the health checks
/// see the ID ranges.
///
/// @param byMember the hosts that were read
/// @param failures why a host was not read; one that is handled by hand is in neither map
public record HostReadings(Map<String, HostTraits> byMember, Map<String, Phrase> failures) {
    public static final HostReadings NONE = new HostReadings(Map.of(), Map.of());

    private static final String FUNCTIONS = PackagedText.read(HostReadings.class, "host-traits.sh");

    /// The limits that a host with many instances reaches first, and the switches without which
    /// some cannot start.
    private static final List<String> SYSCTLS =
            List.of(
                    "fs.aio-max-nr",
                    "fs.inotify.max_user_instances",
                    "fs.inotify.max_user_watches",
                    "kernel.keys.maxkeys",
                    "kernel.keys.maxbytes",
                    "kernel.unprivileged_userns_clone",
                    "net.ipv4.neigh.default.gc_thresh3",
                    "net.ipv6.conf.default.disable_ipv6",
                    "vm.max_map_count");

    /// Limits one host, and outlasts the 40 seconds that the script gives apt.
    private static final Duration HOST_TIMEOUT = Duration.ofSeconds(60);

    /// No login begins later than this after the first.
    private static final Duration ROUND_TIMEOUT = Duration.ofMinutes(3);

    /// Limits both one host and the start of logins, when only the ID ranges are read.
    private static final Duration ID_RANGES_TIMEOUT = Duration.ofSeconds(15);

    public HostReadings {
        byMember = Map.copyOf(byMember);
        failures = Map.copyOf(failures);
    }

    /// Reads the host of each member that is not known to be unreachable. Blocks.
    public static HostReadings read(Hosts hosts, ClusterImage image) throws InterruptedException {
        var script =
                FUNCTIONS + "id_ranges; kernels; packages; sysctls " + String.join(" ", SYSCTLS);
        return read(
                new HostRound(hosts, script, HOST_TIMEOUT, Deadline.in(ROUND_TIMEOUT)),
                hosts,
                image);
    }

    /// Returns whether plans and Health need the ID ranges, as they do with isolated containers.
    public static boolean needsIdRanges(ClusterImage image) {
        return image.members().size() > 1
                && image.instances().stream().anyMatch(IdRoom::isIsolated);
    }

    /// Reads only the ID ranges, which takes no longer than a login. Blocks.
    public static HostReadings readIdRanges(Hosts hosts, ClusterImage image)
            throws InterruptedException {
        var end = Deadline.in(ID_RANGES_TIMEOUT);
        return read(
                new HostRound(hosts, FUNCTIONS + "id_ranges", ID_RANGES_TIMEOUT, end),
                hosts,
                image);
    }

    /// Reads the ID ranges for a plan, if it needs them and host access is saved. Blocks.
    public static IdRoom readIdRoom(SavedHosts saved, ClusterImage image)
            throws InterruptedException {
        return needsIdRanges(image) ? readIdRanges(saved.hosts(), image).idRoom() : IdRoom.UNKNOWN;
    }

    private static HostReadings read(HostRound round, Hosts hosts, ClusterImage image)
            throws InterruptedException {
        var members =
                image.members().stream()
                        .filter(member -> !member.reachability().hasFailed())
                        .map(member -> new HostTarget(member.name(), member.member().url()))
                        .toList();
        boolean usesIdRanges = !hosts.stateDirectory().startsWith("/var/snap/");
        var read = new ConcurrentHashMap<String, HostTraits>();
        var failures = new ConcurrentHashMap<String, Phrase>();
        round.run(
                members,
                (member, answer) -> {
                    switch (answer) {
                        case HostRound.Answer.Printed(var output) ->
                                read.put(member.name(), HostTraits.parse(output, usesIdRanges));
                        case HostRound.Answer.Failed(var failure) ->
                                failures.put(member.name(), failure.summary());
                        case HostRound.Unasked.SPARED ->
                                failures.put(member.name(), Phrase.of("compare.gap.spared"));
                        case HostRound.Unasked.LATE ->
                                failures.put(member.name(), Phrase.of("compare.gap.late"));
                        case HostRound.Unasked.BY_HAND -> {}
                    }
                });
        return new HostReadings(read, failures);
    }

    /// Returns the readings in an image; none if the hosts were not read.
    public static HostReadings in(ClusterImage image) {
        return image.observations().get(HostReadings.class).orElse(NONE);
    }

    public IdRoom idRoom() {
        var sizes = new HashMap<String, Long>();
        byMember.forEach((member, host) ->
                IdRanges.size(host.values().getOrDefault(new Trait(Trait.Kind.ID_RANGE), ""))
                        .ifPresent(size -> sizes.put(member, size)));
        return new IdRoom(sizes);
    }

    MemberTraits of(String member) {
        var host = byMember.get(member);
        return host == null ? MemberTraits.NONE : MemberTraits.of(host.values());
    }
}
