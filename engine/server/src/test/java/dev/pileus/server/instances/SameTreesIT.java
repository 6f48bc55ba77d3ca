package dev.pileus.server.instances;

import static dev.pileus.testkit.GeneratedTree.census;
import static dev.pileus.testkit.GeneratedTree.shell;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.GeneratedTree;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Export and import, move and copy each give the same tree, on `dir` and `btrfs`. The environment
/// variable `PILEUS_TREE_SEEDS` selects other generated trees, such as `7,8,9`.
@RealPileus
@RealContainers
@RealBtrfs
class SameTreesIT {
    private static final String DIR = "default";
    private static final List<String> SNAPSHOTS = List.of("s0", "s1");
    private static final String LAYERS =
            """
            btrfs subvolume create base; head -c 6M /dev/urandom > base/data
            for i in 1 2 3 4; do btrfs subvolume snapshot base layer$i; done
            """;

    private static PileusCluster cluster;
    @TempDir Path folder;

    /// The census of each source, with and without its subvolumes.
    private final Map<Map.Entry<Place, Boolean>, List<String>> expected = new HashMap<>();

    @BeforeAll
    static void start() {
        cluster = PileusCluster.start(ClusterOptions.size(2));
        for (var pool : List.of("cow", "cow2")) {
            incus("storage create %s btrfs size=4GiB --target m1", pool);
            incus("storage create %s btrfs size=4GiB --target m2", pool);
            incus("storage create %s btrfs", pool);
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    static Stream<Arguments> trees() {
        return Stream.of(System.getenv().getOrDefault("PILEUS_TREE_SEEDS", "1").split(","))
                .flatMap(seed ->
                        Stream.of(DIR, "cow").map(pool -> Arguments.of(pool, Long.valueOf(seed))));
    }

    @ParameterizedTest(name = "{0}, seed {1}")
    @MethodSource("trees")
    void aVolumeKeepsItsTree(String pool, long seed) {
        var name = pool + seed;
        var source = volume("m1", pool, name);
        incus("storage volume create %s %s --target m1", pool, name);
        var tree = new GeneratedTree(source.files(), seed);
        var copy = "storage volume copy %s/%s %s/%s --target m1 --destination-target %s";
        for (var snapshot : SNAPSHOTS) {
            tree.change();
            incus("storage volume snapshot create %s %s %s", pool, name, snapshot);
            incus(copy + " --refresh", pool, name, "cow2", name + "r", "m2");
        }
        tree.change();
        if (!pool.equals(DIR)) {
            incus("storage volume set %s %s size=24MiB", pool, name);
        }
        incus(copy + " --refresh", pool, name, "cow2", name + "r", "m2");
        assertSame(source, volume("m2", "cow2", name + "r"), SNAPSHOTS);
        incus("storage volume export %s %s %s", pool, name, archive());

        for (var to : List.of(DIR, "cow2")) {
            incus("storage volume import %s %s %si --target m2", to, archive(), name);
            assertSame(source, volume("m2", to, name + "i"), SNAPSHOTS);
            for (var member : List.of("m1", "m2")) {
                incus(copy, pool, name, to, name + member, member);
                assertSame(source, volume(member, to, name + member), SNAPSHOTS);
                incus(copy + " --volume-only", pool, name, to, name + member + "o", member);
                assertSame(source, volume(member, to, name + member + "o"), List.of());
            }
        }
        incus(copy, pool, name, pool, name + "c", "m1");
        assertSame(source, volume("m1", pool, name + "c"), SNAPSHOTS);
        incus(copy, pool, name + "/s0", "cow2", name + "s", "m2");
        assertSame(source.snapshot("s0"), volume("m2", "cow2", name + "s"), List.of());
        incus(
                "storage volume move %s/%sc cow2/%sv --target m1 --destination-target m2",
                pool, name, name);
        assertSame(source, volume("m2", "cow2", name + "v"), SNAPSHOTS);
        if (!pool.equals(DIR)) {
            for (var suffix : List.of("i", "m2", "m2o", "v")) {
                assertLimited(volume("m2", "cow2", name + suffix), 24);
            }
        }
    }

    @ParameterizedTest(name = "{0}, seed {1}")
    @MethodSource("trees")
    void anInstanceKeepsItsTree(String pool, long seed) {
        var name = pool + seed;
        var source = instance("m1", pool, name);
        incus("create --empty %s -s %s --target m1", name, pool);
        var tree = new GeneratedTree(source.files(), -seed);
        for (var snapshot : SNAPSHOTS) {
            tree.change();
            incus("snapshot create %s %s", name, snapshot);
        }
        tree.change();
        incus("export %s %s", name, archive());

        for (var to : List.of(DIR, "cow2")) {
            var copy = name + to;
            incus("import %s %si -s %s", archive(), copy, to);
            assertSame(source, instance("m1", to, copy + "i"), SNAPSHOTS);
            incus("copy %s/s1 %ss -s %s --target m1", name, copy, to);
            assertSame(source.snapshot("s1"), instance("m1", to, copy + "s"), List.of());
            incus("copy %s %so -s %s --instance-only --target m2", name, copy, to);
            assertSame(source, instance("m2", to, copy + "o"), List.of());
        }
        incus("copy %s %sm --target m1", name, name);
        incus("move %sm --target m2", name);
        assertSame(source, instance("m2", pool, name + "m"), SNAPSHOTS);
        incus("move %sm -s cow2", name);
        assertSame(source, instance("m2", "cow2", name + "m"), SNAPSHOTS);
    }

    @Test
    void aContainerWithLayersCanWriteAfterAMoveAndAnImport() {
        incus("create %s layers -s cow -d root,size=16MiB --target m1", PileusCluster.IMAGE);
        shell(instance("m1", "cow", "layers").files(), LAYERS);

        incus("move layers --target m2");
        incus("export layers %s --compression none", archive());
        incus("import %s restored", archive());

        for (var name : List.of("layers", "restored")) {
            incus("start %s", name);
            incus("exec %s -- /bin/busybox touch /new", name);
        }
        assertLimited(instance("m2", "cow", "layers"), 16);
        assertLimited(instance("m1", "cow", "restored"), 16);
    }

    @Test
    void refusesAMoveAfterWhichTheFilesWouldExceedTheQuota() {
        incus("create --empty clones -s cow -d root,size=20MiB --target m1");
        incus("storage volume create cow clones size=20MiB --target m1");
        var places = List.of(instance("m1", "cow", "clones"), volume("m1", "cow", "clones"));
        for (var place : places) {
            shell(
                    place.files(),
                    "head -c 8M /dev/urandom > a; for f in b c d; do cp --reflink a $f; done");
        }

        for (var move :
                List.of(
                        "move clones --target m2",
                        "move clones -s cow2",
                        "storage volume move cow/clones cow/moved --target m1 --destination-target m2")) {
            assertThatThrownBy(() -> incus(move)).hasMessageContaining("Raise the size");
        }
        places.forEach(place -> assertLimited(place, 20));
    }

    @Test
    void importsASnapshotBeyondTheSizeButNotBeyondTheProjectsLimit() {
        var source = volume("m1", "cow", "shrunk");
        incus("storage volume create cow shrunk --target m1");
        shell(source.files(), "head -c 40M /dev/urandom > data");
        incus("storage volume snapshot create cow shrunk s0");
        shell(source.files(), "rm data; sync -f .");
        incus("storage volume set cow shrunk size=20MiB");
        incus("storage volume export cow shrunk %s --compression none", archive());

        incus("storage volume import cow %s back", archive());

        assertSame(source, volume("m1", "cow", "back"), List.of("s0"));
        assertLimited(volume("m1", "cow", "back"), 20);
        assertThatThrownBy(() -> importWithLimit(30))
                .hasMessageContaining("disk limit of the project");
        importWithLimit(45);
    }

    @Test
    void importsAVolumeBeyondItsSizeOnlyWithoutAProjectLimit() {
        var source = volume("m1", "cow", "full");
        incus("storage volume create cow full --target m1");
        shell(source.files(), "head -c 20M /dev/urandom > data; sync -f .");
        incus("storage volume set cow full size=4MiB");
        incus("storage volume export cow full %s --compression none", archive());

        incus("storage volume import cow %s overfull", archive());

        assertSame(source, volume("m1", "cow", "overfull"), List.of());
        assertThatThrownBy(() -> importWithLimit(100))
                .hasMessageContaining("more than the volume's size");
        assertThatThrownBy(() -> importWithLimit(5)).hasMessageContaining("quota exceeded");
    }

    @Test
    void countsImportedSubvolumesAgainstTheProjectsLimit() {
        incus("storage volume create cow nested size=10MiB --target m1");
        shell(volume("m1", "cow", "nested").files(), LAYERS);
        incus("storage volume export cow nested %s --compression none", archive());

        assertThatThrownBy(() -> importWithLimit(20))
                .hasMessageContaining("disk limit of the project");
    }

    @Test
    @RealIncus
    void incusImportsNestedSubvolumesAsDirectories() {
        incus("storage volume create cow marked --target m1");
        var source = volume("m1", "cow", "marked").files();
        shell(source, "btrfs subvolume create a; echo text > a/f; btrfs subvolume snapshot -r a b");
        incus("storage volume export cow marked %s", archive());

        try (var stock = IncusCluster.start(ClusterOptions.size(1))) {
            stock.client("storage", "volume", "import", DIR, archive().toString());

            var copy =
                    stock.member("m1")
                            .stateDir()
                            .resolve("storage-pools/default/custom/default_marked");
            assertThat(census(copy.resolve("b"), false))
                    .isEqualTo(census(source.resolve("b"), false));
        }
    }

    private void importWithLimit(int mebibytes) {
        incus("project create p%d -c limits.disk=%dMiB", mebibytes, mebibytes);
        incus("storage volume import cow %s --project p%d", archive(), mebibytes);
    }

    private void assertSame(Place source, Place copy, List<String> snapshots) {
        var withSubvolumes = !source.pool().endsWith(DIR) && !copy.pool().endsWith(DIR);
        var wanted =
                expected.computeIfAbsent(
                        Map.entry(source, withSubvolumes),
                        _ -> census(source.files(), withSubvolumes));
        var found = census(copy.files(), withSubvolumes);
        assertThat(found)
                .as(
                        "%s lacks %s",
                        copy.files(),
                        wanted.stream().filter(line -> !found.contains(line)).toList())
                .isEqualTo(wanted);
        snapshots.forEach(
                name -> assertSame(source.snapshot(name), copy.snapshot(name), List.of()));
    }

    /// Checks that a volume takes a small file, and none of its whole size.
    private static void assertLimited(Place place, int mebibytes) {
        shell(place.files(), "head -c 1M /dev/zero > small");
        assertThatThrownBy(
                        () -> shell(place.files(), "fallocate -l %dM large".formatted(mebibytes)))
                .hasMessageContaining("quota");
    }

    private record Place(Path pool, String kind, String name, String inside) {
        Path files() {
            return pool.resolve(kind, name, inside);
        }

        Place snapshot(String snapshot) {
            return new Place(pool, kind + "-snapshots", name + "/" + snapshot, inside);
        }
    }

    private static Place volume(String member, String pool, String name) {
        return new Place(pool(member, pool), "custom", "default_" + name, "");
    }

    private static Place instance(String member, String pool, String name) {
        return new Place(pool(member, pool), "containers", name, "rootfs");
    }

    private static Path pool(String member, String pool) {
        return cluster.member(member).stateDir().resolve("storage-pools", pool);
    }

    private Path archive() {
        return folder.resolve("archive");
    }

    @SuppressWarnings("AnnotateFormatMethod") // some command lines are variables
    private static void incus(String line, Object... values) {
        cluster.client(line.formatted(values).split(" ", -1));
    }
}
