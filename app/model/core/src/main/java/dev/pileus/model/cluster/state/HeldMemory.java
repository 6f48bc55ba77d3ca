package dev.pileus.model.cluster.state;

import dev.pileus.api.Instance;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Timeouts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.MemberImage.MemberLoad;
import dev.pileus.model.cluster.ParallelReads;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The bytes that containers hold, and that a move therefore frees. Unlike [MeasuredUsage] it
/// leaves out the page cache. It comes from the members' metrics, which are costly and read only on
/// demand.
public record HeldMemory(Map<InstanceKey, Long> containers) {
    private static final Logger LOG = LoggerFactory.getLogger(HeldMemory.class);
    private static final int AT_ONCE = 8;
    private static final Duration METRICS_TIMEOUT = Duration.ofSeconds(20);
    private static final Pattern LINE =
            Pattern.compile(
                    "(?m)^(?:incus|lxd)_memory_(MemTotal|MemFree|Cached|Shmem)_bytes"
                            + "\\{.*\\bname=\"([^\"]*)\".*\\bproject=\"([^\"]*)\".*}"
                            + " (\\d+(?:\\.\\d+)?(?:e\\+\\d+)?)$");

    public HeldMemory {
        containers = Map.copyOf(containers);
    }

    /// Returns what an instance holds: nothing if it is stopped, and its size if it is a virtual
    /// machine. Empty for a running container that was not measured.
    public static OptionalLong of(ClusterImage image, Instance instance) {
        if (!instance.isUp()) {
            return OptionalLong.of(0);
        }
        if (instance.isVirtualMachine()) {
            var load = image.member(instance.location()).flatMap(MemberImage::load);
            long total = load.map(MemberLoad::memoryTotal).orElse(0L);
            return OptionalLong.of(InstanceMemory.machineSize(instance, total));
        }
        return image.observations()
                .get(HeldMemory.class)
                .map(held -> held.containers.get(InstanceKey.of(instance)))
                .map(OptionalLong::of)
                .orElse(OptionalLong.empty());
    }

    /// Returns what those of a member's instances hold for which [#of] tells. Virtual machines
    /// together hold no more than the member's shared memory, since they may not have used their
    /// size.
    public static Map<InstanceKey, Long> on(
            ClusterImage image, String member, List<Instance> residents) {
        double share =
                image.member(member)
                        .flatMap(MemberImage::load)
                        .map(load -> usedShare(load, residents))
                        .orElse(1.0);
        var held = new HashMap<InstanceKey, Long>();
        for (var instance : residents) {
            double scale = InstanceMemory.usesSharedMemory(instance) ? share : 1;
            of(image, instance)
                    .ifPresent(bytes -> held.put(InstanceKey.of(instance), (long) (bytes * scale)));
        }
        return held;
    }

    /// Returns 1 if the member does not report its shared memory.
    private static double usedShare(MemberLoad load, List<Instance> residents) {
        long sizes = InstanceMemory.sharedByMachines(residents, load.memoryTotal());
        long shared = load.report().state().map(state -> state.sysinfo().sharedRam()).orElse(0L);
        return shared > 0 && shared < sizes ? (double) shared / sizes : 1;
    }

    /// Returns the image with its containers measured; blocks for one request per member that runs
    /// any. The containers of a member that fails or refuses stay unmeasured.
    public static ClusterImage measure(ServerApi api, ClusterImage image)
            throws InterruptedException {
        var members =
                image.instances().stream()
                        .filter(instance -> instance.isUp() && !instance.isVirtualMachine())
                        .map(Instance::location)
                        .filter(name -> image.member(name).filter(MemberImage::answers).isPresent())
                        .collect(Collectors.toSet());
        var direct =
                api.only(api.firstEndpoint())
                        .within(new Timeouts(METRICS_TIMEOUT, METRICS_TIMEOUT, METRICS_TIMEOUT));
        var containers = new ConcurrentHashMap<InstanceKey, Long>();
        ParallelReads.forEach(members, AT_ONCE, member -> containers.putAll(read(direct, member)));
        return image.withObservation(new HeldMemory(containers));
    }

    private static Map<InstanceKey, Long> read(ServerApi api, String member) {
        try {
            return parse(api.server().metrics(member, ""));
        } catch (ClientException failed) {
            LOG.debug("Cannot read the metrics of {}: {}", member, failed.getMessage());
            return Map.of();
        }
    }

    static Map<InstanceKey, Long> parse(String metrics) {
        var gauges = new HashMap<InstanceKey, Map<String, Double>>();
        for (var line : LINE.matcher(metrics).results().toList()) {
            gauges.computeIfAbsent(
                            new InstanceKey(line.group(3), line.group(2)), _ -> new HashMap<>())
                    .put(line.group(1), Double.valueOf(line.group(4)));
        }
        var held = new HashMap<InstanceKey, Long>();
        gauges.forEach(
                (key, values) -> withoutCache(values).ifPresent(bytes -> held.put(key, bytes)));
        return held;
    }

    /// Returns empty for the gaps and zeros of a server that cannot read the control group.
    private static OptionalLong withoutCache(Map<String, Double> gauges) {
        var total = gauges.get("MemTotal");
        var free = gauges.get("MemFree");
        var cached = gauges.get("Cached");
        if (total == null || free == null || cached == null || free >= total) {
            return OptionalLong.empty();
        }
        // The kernel counts shared memory and tmpfs as cached, but cannot drop them.
        double droppable = cached - gauges.getOrDefault("Shmem", 0.0);
        return OptionalLong.of((long) Math.max(0, total - free - droppable));
    }
}
