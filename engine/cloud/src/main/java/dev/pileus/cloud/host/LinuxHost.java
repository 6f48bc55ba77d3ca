package dev.pileus.cloud.host;

import dev.pileus.client.ThisProgram;
import dev.pileus.cloud.CloudException;
import dev.pileus.cloud.CloudSpec;
import dev.pileus.cloud.DiskChoice;
import dev.pileus.cloud.HostReport;
import dev.pileus.cloud.HostSetup;
import dev.pileus.cloud.Notice;
import dev.pileus.cloud.os.Programs;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Inspects and prepares this computer for a cluster set-up. Calls that touch disks or the set-up
/// record run one at a time, since probing a disk would make its erase fail.
public final class LinuxHost implements HostSetup {
    private static final Pattern ROOT_USER = Pattern.compile("(?m)^Uid:\\s+\\d+\\s+0\\s");
    private static final Pattern MEMORY = Pattern.compile("MemTotal:\\s+(\\d+) kB");

    private final Supplier<DaemonInventory> daemon;
    private final Programs programs;
    private final SystemFiles files;
    private final InstantSource clock;
    private final DiskInventory disks;
    private final SetupFile store;
    private final PortProbes ports = new PortProbes(InetSocketAddress::new, Duration.ofMinutes(1));

    /// Creates a host that reaches the system only through the given daemon inventory, programs and
    /// files.
    ///
    /// @param isHeld tells by its path whether a device is opened exclusively
    LinuxHost(
            Supplier<DaemonInventory> daemon,
            Programs programs,
            SystemFiles files,
            Predicate<String> isHeld,
            InstantSource clock) {
        this.daemon = daemon;
        this.programs = programs;
        this.files = files;
        this.clock = clock;
        disks = new DiskInventory(programs, files, isHeld);
        store = new SetupFile(files);
    }

    /// Returns the set-up operations for this computer, without reading anything from the system
    /// yet.
    ///
    /// @param daemonSocket as [DaemonSocket#find] returns it
    public static HostSetup of(Path daemonSocket, Programs programs, InstantSource clock) {
        return new LinuxHost(
                () -> DaemonInventory.read(daemonSocket),
                programs,
                new SystemFiles(Path.of("/")),
                ExclusiveOpen::isRefused,
                clock);
    }

    @Override
    public synchronized HostReport inspect() {
        var problems = new ArrayList<Notice>();
        var root = ROOT_USER.matcher(files.text("/proc/self/status")).find();
        if (!root) {
            problems.add(Notice.error("host.notRoot"));
        }
        Optional<SetupRecord> setup =
                root ? attempt(store::read, problems).flatMap(read -> read) : Optional.empty();
        var unfinished = setup.filter(one -> !one.finished());
        var claims = unfinished.map(SetupRecord::claims).orElse(List.of());
        var ownsCeph = unfinished.filter(SetupRecord::ownsCeph).isPresent();
        var answer = attempt(daemon, problems);
        var features =
                answer.flatMap(one ->
                        attempt(
                                () -> new HostFeatures(programs, files, one).report(ownsCeph),
                                problems));
        var found = list(() -> disks.report(claims), problems, "lsblk", "wipefs");
        var name = files.text("/proc/sys/kernel/hostname").replaceFirst("\\..*", "");
        return new HostReport(
                name,
                ThisProgram.VERSION,
                Runtime.getRuntime().availableProcessors(),
                memory(),
                freeSpace(),
                answer.map(DaemonInventory::daemon),
                found,
                list(new NicInventory(programs, files)::report, problems, "ip"),
                features.orElseGet(() -> HostFeatures.none(Notice.error("host.needs.daemon"))),
                problems,
                unfinished.map(one -> one.spec().withCurrentPaths(name, found)));
    }

    private <T> List<T> list(Supplier<List<T>> inventory, List<Notice> problems, String... needed) {
        var absent = Stream.of(needed).filter(program -> !programs.has(program)).toList();
        Distribution.of(files).missing(absent).ifPresent(problems::add);
        return absent.isEmpty() ? attempt(inventory, problems).orElse(List.of()) : List.of();
    }

    private static <T> Optional<T> attempt(Supplier<T> part, List<Notice> problems) {
        try {
            return Optional.of(part.get());
        } catch (CloudException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            problems.add(e.notice());
            return Optional.empty();
        }
    }

    private long memory() {
        var total = MEMORY.matcher(files.text("/proc/meminfo"));
        return total.find() ? Long.parseLong(total.group(1)) * 1024 : 0;
    }

    private long freeSpace() {
        var folder = files.exists("/var/lib/ceph") ? "/var/lib/ceph" : "/var/lib";
        return files.path(folder).toFile().getUsableSpace();
    }

    @Override
    public Instant clock() {
        return clock.instant();
    }

    @Override
    public List<Integer> listen(List<Integer> numbers) {
        return ports.listen(numbers);
    }

    @Override
    public void stopListening() {
        ports.stop();
    }

    @Override
    public Map<String, List<Integer>> probe(List<String> addresses, List<Integer> numbers) {
        return PortProbes.probe(addresses, numbers);
    }

    @Override
    public synchronized void begin(CloudSpec spec) {
        var earlier = store.read().filter(setup -> setup.spec().id().equals(spec.id()));
        var ownsCeph =
                earlier.filter(SetupRecord::ownsCeph).isPresent()
                        || (spec.ceph().isPresent() && HostFeatures.traceOfCeph(files).isEmpty());
        var claims = earlier.map(SetupRecord::claims).orElse(List.of());
        store.write(new SetupRecord(spec, claims, ownsCeph, false));
    }

    @Override
    public synchronized String claimDisk(String setupId, DiskChoice disk) {
        return disk.isLoopFile()
                ? ""
                : new DiskClaims(disks, store, programs, files).claim(setupId, disk);
    }

    @Override
    public synchronized void finish(String setupId) {
        store.write(store.require(setupId).asFinished());
    }
}
