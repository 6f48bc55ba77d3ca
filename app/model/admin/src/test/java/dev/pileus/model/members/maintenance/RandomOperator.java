package dev.pileus.model.members.maintenance;

import static org.awaitility.Awaitility.await;

import dev.pileus.api.MemberRole;
import dev.pileus.api.MemberStatus;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.RealCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Chooses what happens to a cluster next, among the steps that the console allows.
public final class RandomOperator {
    static final String PROJECT = "limited";
    private static final int MOST_INSTANCES = 7;
    private static final String BTRFS = "fast";
    private static final List<String> AUTOSTART = List.of("-c", "boot.autostart=true");
    private static final List<List<String>> KINDS =
            List.of(
                    List.of(),
                    List.of(),
                    List.of("--ephemeral"),
                    List.of("-c", "cluster.evacuate=stop"),
                    List.of("-p", "default", "-p", "tied"),
                    List.of("--project", PROJECT),
                    List.of("-p", "default", "-p", BridgedGuests.PROFILE));

    private final RealCluster cluster;
    private final ForecastTrial trial;
    private final RandomGenerator random;
    private final List<List<String>> kinds = new ArrayList<>(KINDS);
    private int launched;

    RandomOperator(RealCluster cluster, ForecastTrial trial, RandomGenerator random) {
        this.cluster = cluster;
        this.trial = trial;
        this.random = random;
        BridgedGuests.prepare(cluster);
        cluster.client("profile", "create", "tied");
        cluster.client(
                "profile",
                "device",
                "add",
                "tied",
                "share",
                "disk",
                "source=/usr/share",
                "path=/mnt");
        createProject(cluster);
        for (var member : cluster.members()) {
            cluster.client(
                    "storage", "create", BTRFS, "btrfs", "size=1GiB", "--target", member.name());
        }
        cluster.client("storage", "create", BTRFS, "btrfs");
        if (cluster instanceof LxdCluster) {
            addKindsOfLxd();
        }
        for (int i = 0; i < 4; i++) {
            launch();
        }
    }

    /// Creates a project that is restricted to the cluster group `g`.
    static void createProject(RealCluster cluster) {
        cluster.client(
                "project",
                "create",
                PROJECT,
                "-c",
                "features.images=false",
                "-c",
                "restricted=true",
                "-c",
                "restricted.containers.privilege=allow",
                "-c",
                "restricted.cluster.target=allow",
                "-c",
                "restricted.backups=allow",
                "-c",
                "restricted.cluster.groups=g");
        cluster.client(
                "profile",
                "device",
                "add",
                "default",
                "root",
                "disk",
                "pool=default",
                "path=/",
                "--project",
                PROJECT);
        cluster.client(
                "profile", "set", "default", "security.privileged=true", "--project", PROJECT);
    }

    private void addKindsOfLxd() {
        // A container that has only just started may miss the request to shut down.
        cluster.client("profile", "set", "default", "boot.host_shutdown_timeout=2");
        // The console moves the bridged ones itself, and reports a stop by force as a difference.
        cluster.client("profile", "set", BridgedGuests.PROFILE, "boot.host_shutdown_timeout=30");
        kinds.add(AUTOSTART);
        if (cluster.hasExtension("clustering_restore_skip_mode")) {
            kinds.add(List.of("-c", "volatile.cluster.group=g"));
        } else {
            // LXD 5.0 fails at a restricted project, which LxdEvacuationIT covers.
            kinds.removeIf(kind -> kind.contains(PROJECT));
        }
        if (cluster.hasExtension("instance_placement_groups")) {
            for (var rigor : List.of("strict", "permissive")) {
                cluster.client(
                        "placement-group", "create", rigor, "policy=spread", "rigor=" + rigor);
                kinds.add(List.of("-c", "placement.group=" + rigor));
            }
        }
    }

    static ClusterOptions options(RandomGenerator random) {
        var options =
                ClusterOptions.size(random.nextInt(4, 6))
                        .inNamespaces()
                        .failureDomain("m2", "rack2")
                        .config("cluster.max_voters", random.nextInt(3) == 0 ? "5" : "3")
                        .config("cluster.images_minimal_replica", "-1");
        return random.nextBoolean() ? options.group("g", "m2") : options.group("g", "m2", "m3");
    }

    /// Takes one step, and returns its description.
    String step() {
        if (trial.settledImage().instances().size() < MOST_INSTANCES && random.nextBoolean()) {
            launch();
        }
        while (true) {
            var image = trial.settledImage();
            var member = pick(image.members());
            var done = member.isSilent() ? onSilent(member.name()) : onAnswering(image, member);
            if (done.isPresent()) {
                return done.get() + " " + member.name();
            }
        }
    }

    private Optional<String> onSilent(String name) {
        return switch (random.nextInt(6)) {
            case 0 -> remove(name);
            case 1, 2 -> Optional.empty();
            default -> {
                trial.start(name);
                yield Optional.of("start");
            }
        };
    }

    private Optional<String> onAnswering(ClusterImage image, MemberImage member) {
        var name = member.name();
        boolean evacuated = member.condition() == MemberStatus.EVACUATED;
        return switch (random.nextInt(18)) {
            case 0 -> trial.switchOff(name) ? Optional.of("switch off") : Optional.empty();
            case 1 -> {
                trial.kill(name);
                yield Optional.of("kill");
            }
            case 2 ->
                    evacuated && trial.switchOff(name)
                            ? Optional.of("switch off")
                            : Optional.empty();
            case 3 -> random.nextBoolean() ? remove(name) : Optional.empty();
            case 4, 5, 6 -> changeRole(image, member);
            case 7, 8 -> evacuated ? Optional.empty() : setMemberKey(name);
            case 9, 10 -> moveTo(image, name);
            default ->
                    evacuated
                            ? Optional.of("restore").filter(_ -> trial.restore(name))
                            : Optional.of("evacuate")
                                    .filter(_ ->
                                            !image.instancesOn(name).isEmpty()
                                                    && trial.evacuate(name));
        };
    }

    /// Lets a member listen on its own address or on the bridge's, or changes its scheduling.
    private Optional<String> setMemberKey(String name) {
        if (random.nextInt(3) == 0) {
            var setting = "scheduler.instance=" + pick(List.of("manual", "all"));
            cluster.client("cluster", "set", name, setting);
            return Optional.of("set " + setting + " on");
        }
        var host =
                random.nextBoolean()
                        ? BridgedGuests.GATEWAY
                        : cluster.member(name).address().getHost();
        trial.listen(name, host);
        return Optional.of("serve metrics at " + host + " on");
    }

    private Optional<String> moveTo(ClusterImage image, String target) {
        var bridged =
                image.instances().stream()
                        .filter(one -> one.isUp() && one.profiles().contains(BridgedGuests.PROFILE))
                        .filter(one -> !one.location().equals(target))
                        .map(InstanceKey::of)
                        .toList();
        return Optional.of(bridged)
                .filter(all -> !all.isEmpty())
                .map(this::pick)
                .filter(one -> trial.move(one, target))
                .map(one -> "move " + one.name() + " to");
    }

    private Optional<String> remove(String name) {
        return Optional.of("remove")
                .filter(_ -> trial.image().members().size() > 3 && trial.remove(name));
    }

    /// Keeps a member out of the database, or lets it in again, where the server has that role.
    private Optional<String> changeRole(ClusterImage image, MemberImage member) {
        if (image.server().has("clustering_control_plane")) {
            return changeControlPlane(image, member);
        }
        if (!(cluster instanceof IncusCluster)
                || cluster instanceof Incus6Cluster
                || !canSpare(image, member)) {
            return Optional.empty();
        }
        var verb = member.member().roles().contains(MemberRole.DATABASE_CLIENT) ? "remove" : "add";
        cluster.client("cluster", "role", verb, member.name(), MemberRole.DATABASE_CLIENT);
        trial.awaitRoles();
        return Optional.of(verb + " database-client on");
    }

    /// Takes the role `control-plane` from a member, or gives it to that member and the voters.
    private Optional<String> changeControlPlane(ClusterImage image, MemberImage member) {
        boolean holds = member.member().roles().contains(MemberRole.CONTROL_PLANE);
        var verb = holds ? "remove" : "add";
        image.members().stream()
                .filter(one -> one.equals(member) || (!holds && one.member().isVoter()))
                .filter(one ->
                        one.answers()
                                && one.member().roles().contains(MemberRole.CONTROL_PLANE) == holds)
                .forEach(one -> sendControlPlane(verb, one.name()));
        trial.awaitRoles();
        return Optional.of(verb + " control-plane on");
    }

    /// Repeats the change while it meets the votes that an earlier one has set in motion.
    private void sendControlPlane(String verb, String member) {
        await(verb + " control-plane")
                .atMost(Duration.ofMinutes(1))
                .ignoreExceptionsMatching(e -> String.valueOf(e.getMessage()).contains("ETag"))
                .untilAsserted(() ->
                        cluster.client("cluster", "role", verb, member, MemberRole.CONTROL_PLANE));
    }

    private static boolean canSpare(ClusterImage image, MemberImage member) {
        long others =
                image.members().stream()
                        .filter(one -> !one.equals(member) && one.answers())
                        .filter(one -> !one.member().roles().contains(MemberRole.DATABASE_CLIENT))
                        .count();
        return !member.member().isVoter()
                || (!member.member().isLeader() && others >= 3 && Quorum.of(image).survives() > 0);
    }

    private void launch() {
        var kind = pick(kinds);
        var members =
                trial.image().members().stream()
                        .filter(one -> one.answers() && one.condition() == MemberStatus.ONLINE)
                        .filter(one ->
                                !kind.contains(PROJECT) || one.member().groups().contains("g"))
                        .toList();
        if (members.isEmpty()) {
            return;
        }
        var name = "c" + ++launched;
        var member = pick(members).name();
        if (launched % 3 == 1) {
            var address = "10.77.0." + (10 + launched);
            cluster.launch(name, member, BridgedGuests.withAddress(address));
            trial.publish(new ForwardLedger.Entry(member, "192.0.2." + launched, name), address);
            return;
        }
        if (launched % 3 == 2 && random.nextInt(3) > 0) {
            launchWithData(name, member);
            return;
        }
        cluster.launch(name, member, kind.toArray(String[]::new));
        if (kind.equals(AUTOSTART) || (kind.isEmpty() && random.nextInt(3) == 0)) {
            cluster.client("stop", "--force", name);
        }
    }

    /// Launches a container that is copied first, goes as an archive, or takes a volume along.
    private void launchWithData(String name, String member) {
        var pool = pick(List.of(BTRFS, "default"));
        cluster.launch(name, member, "-s", pool);
        if (random.nextBoolean()) {
            cluster.client("storage", "volume", "create", pool, name, "--target", member);
            cluster.client(
                    "config",
                    "device",
                    "add",
                    name,
                    "data",
                    "disk",
                    "pool=" + pool,
                    "source=" + name,
                    "path=/data");
        }
        var data =
                pool.equals(BTRFS)
                        ? "busybox head -c 70000000 /dev/zero >/bulk"
                        : "echo >/a; busybox ln /a /b";
        cluster.client("exec", name, "--", "sh", "-ec", data);
    }

    private <T> T pick(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }
}
