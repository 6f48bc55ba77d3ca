package dev.pileus.server.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.pileus.testkit.Command;
import dev.pileus.testkit.PileusCluster;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealContainers;
import dev.pileus.testkit.RealPileus;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Copies, refreshes and moves between members, projects, a `dir` pool and a btrfs pool, by the
/// stock client.
@RealPileus
@RealContainers
@RealBtrfs
class CopiesBetweenPoolsIT {
    private static final String FILL =
            "head -c 4M /dev/urandom >big; echo one >note; ln note link; chown 33:34 note; touch doomed";
    private static final String CHANGE =
            "echo two >note; rm doomed; mkdir new; setfattr -n user.a -v b new";

    /// Far less than the large file.
    private static final long LITTLE = 1 << 20;

    private final PileusCluster cluster;
    private final Guests guests;
    private final BtrfsPool pool;

    CopiesBetweenPoolsIT(PileusCluster cluster) {
        this.cluster = cluster;
        this.guests = new Guests(cluster);
        this.pool = new BtrfsPool(cluster);
    }

    @BeforeEach
    void prepare() {
        pool.create();
        run("project create blue -c features.images=false -c features.profiles=false");
    }

    @AfterEach
    void tidy() {
        cluster.tidy();
    }

    @Test
    void refreshesAndMovesAnInstance() {
        guests.create("c1", "m1");
        var source = guests.folder("m1", "c1");
        var copy = pool.path("m2").resolve("containers/blue_c2");
        var refresh = "copy c1 c2 --target m2 --target-project blue -s fast --refresh";
        change(source.resolve("rootfs"), FILL);
        run("snapshot create c1 a");
        run("snapshot create c1 b");
        run(refresh);
        assertThat(pool.exclusiveBytes("m2", "containers/blue_c2")).isLessThan(LITTLE);
        run("snapshot delete c2 a --project blue");
        run("snapshot create c2 own --project blue");
        change(copy.resolve("rootfs"), "echo ONE >note; touch stray");
        change(source.resolve("rootfs"), CHANGE);
        run("snapshot create c1 c");
        change(source.resolve("rootfs"), "echo three >note");

        run(refresh + " --refresh-exclude-older");

        assertThat(Guests.census(copy)).isEqualTo(Guests.census(source));
        assertThat(names("snapshot list c2 --project blue")).containsExactly("b", "c");
        assertThat(Guests.census(pool.path("m2").resolve("containers-snapshots/blue_c2/c")))
                .isEqualTo(Guests.census(guests.snapshots("m1", "c1").resolve("c")));
        assertThat(pool.exclusiveBytes("m2", "containers/blue_c2")).isLessThan(LITTLE);
        run(refresh);
        assertThat(names("snapshot list c2 --project blue"))
                .containsExactlyInAnyOrder("a", "b", "c");
        assertRefused("copy c1 c1 --refresh", "from itself");
        assertRefused(refresh.replace("m2", "m3"), "is on member \"m2\"");
        run("start c2 --project blue");
        assertRefused(refresh, "must be stopped to be refreshed");

        run(
                "copy c2 c1 --project blue --target-project default -s default --refresh --instance-only");
        run("stop c2 --project blue --force");
        var files = Guests.census(source);
        run("move c1 -s fast");
        assertThat(pool.exclusiveBytes("m1", "containers/c1")).isLessThan(LITTLE);
        run("move c1 c3 -s default --target-project blue --target m3");
        assertThat(Guests.census(guests.folder("m3", "blue_c3"))).isEqualTo(files);
        assertThat(names("snapshot list c3 --project blue")).containsExactly("a", "b", "c");
        assertThat(pool.path("m1").resolve("containers")).isEmptyDirectory();
        assertThat(pool.path("m2").resolve("containers").toFile().list())
                .containsExactly("blue_c2");
    }

    @Test
    void refreshesAndMovesACustomVolume() {
        var source = volume("m1", "default", "default_v1");
        var copy = volume("m2", "fast", "blue_v2");
        var refresh =
                "storage volume copy default/v1 fast/v2 --target m1 --destination-target m2 --target-project blue --refresh";
        run("storage volume create default v1 --target m1");
        change(source, FILL);
        run("storage volume snapshot create default v1 a");
        run("storage volume snapshot create default v1 b");
        run(refresh);
        assertThat(pool.exclusiveBytes("m2", "custom/blue_v2")).isLessThan(LITTLE);
        run("storage volume snapshot delete fast v2 a --project blue");
        run("storage volume snapshot create fast v2 own --project blue");
        change(source, CHANGE);
        run("storage volume snapshot create default v1 c");
        change(source, "echo three >note");

        run(refresh + " --refresh-exclude-older");

        var files = Guests.census(source);
        assertThat(Guests.census(copy)).isEqualTo(files);
        assertThat(names("storage volume snapshot list fast v2 --project blue"))
                .containsExactly("b", "c");
        run("storage volume snapshot restore fast v2 c --project blue");
        assertThat(copy.resolve("link")).hasContent("two");
        run(refresh + " --volume-only");
        assertThat(Guests.census(copy)).isEqualTo(files);
        assertRefused(
                "storage volume copy default/v1 default/v1 --target m1 --destination-target m1 --refresh",
                "from itself");

        run("storage volume move default/v1 fast/v1 --target m1 --destination-target m1");
        assertThat(pool.exclusiveBytes("m1", "custom/default_v1")).isLessThan(LITTLE);
        run(
                "storage volume move fast/v1 default/v3 --target m1 --destination-target m3 --target-project blue");
        assertThat(Guests.census(volume("m3", "default", "blue_v3"))).isEqualTo(files);
        assertThat(names("storage volume snapshot list default v3 --project blue"))
                .containsExactly("a", "b", "c");
        assertThat(pool.path("m1").resolve("custom")).isEmptyDirectory();
    }

    private Path volume(String member, String inPool, String name) {
        return pool.path(member).resolveSibling(inPool).resolve("custom").resolve(name);
    }

    private static void change(Path folder, String script) {
        Command.of("sh", "-ec", "cd \"$0\"; " + script, folder.toString()).output();
    }

    private List<String> names(String listing) {
        return run(listing + " -f csv")
                .lines()
                .map(line -> line.substring(0, line.indexOf(',')))
                .toList();
    }

    private void assertRefused(String command, String text) {
        assertThatThrownBy(() -> run(command)).hasMessageContaining(text);
    }

    private String run(String command) {
        return cluster.client(command.split(" ", -1));
    }
}
