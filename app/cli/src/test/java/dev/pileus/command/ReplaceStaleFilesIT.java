package dev.pileus.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.pileus.api.MemberStatus;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Incus6Cluster;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.LxdCluster;
import dev.pileus.testkit.RealBtrfs;
import dev.pileus.testkit.RealIncus;
import dev.pileus.testkit.RealIncus6;
import dev.pileus.testkit.RealLxd;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Replaces a member whose disks are whole, but hold instances with an outdated or damaged
/// `backup.yaml`, and whose new host lacks a folder.
@RealBtrfs
class ReplaceStaleFilesIT {
    private static final ClusterOptions OPTIONS = ClusterOptions.size(2).inNamespaces();

    @TempDir Path home;

    @Test
    @RealIncus
    void onIncus() throws IOException {
        try (var cluster = IncusCluster.start(OPTIONS)) {
            bringsAllBack(new JoinSite(cluster, home));
        }
    }

    @Test
    @RealIncus6
    void onIncus6() throws IOException {
        try (var cluster = Incus6Cluster.start(OPTIONS)) {
            bringsAllBack(new JoinSite(cluster, home));
        }
    }

    @Test
    @RealLxd
    void onLxd() throws IOException {
        try (var cluster = LxdCluster.start(OPTIONS)) {
            bringsAllBack(new JoinSite(cluster, home));
        }
    }

    private void bringsAllBack(JoinSite site) throws IOException {
        var share = Path.of(site.folder("share"));
        createInstances(site, share);
        var before = settings(site);
        site.cluster().reinstall("m2");
        site.cluster().awaitStatus("m2", MemberStatus.OFFLINE);
        var containers = Path.of(site.folder("m2"), "containers");
        // LXD 6 does not name an empty file, and so gets what its refusal advises.
        var damaged = isCurrentLxd(site) ? "note: damaged" : "";
        Files.writeString(containers.resolve("team_cut/backup.yaml"), damaged);
        Files.writeString(
                Files.createDirectory(containers.resolve("stray")).resolve("backup.yaml"), damaged);
        Files.delete(share);

        var request = "replace m2 --server " + site.socket("m2");
        registerPoolsIfAsked(site, site.plan(4, request));
        assertThat(site.plan(4, request))
                .containsAnyOf("The server has no " + share, "backup.yaml of stray");
        Files.move(containers.resolve("stray"), containers.resolveSibling("stray"));
        assertThat(site.plan(4, request))
                .contains("The server has no %s, which is attached to db".formatted(share));
        Files.createDirectory(share);
        assertThat(site.plan(0, request))
                .contains("is outdated or damaged", "come back as they were");

        // A run that has failed at its first step is simply applied again.
        assertThat(failsAtFirstStep(site)).contains("Another console is joining");
        assertThat(failsAtFirstStep(site)).contains("Another console is joining");
        stopsAtANamesake(site, request, containers.resolve("db/backup.yaml"));
        site.plan(0, request);
        site.apply(0);

        assertThat(settings(site)).isEqualTo(before);
        assertThat(site.client("exec db -- busybox cat /note")).isEqualTo("ours");
        site.client("start spare");
        site.client("start cut --project team");
        assertThat(site.client("list --all-projects -f csv -c nsL").lines())
                .contains("db,RUNNING,m2", "spare,RUNNING,m2", "cut,RUNNING,m2");
    }

    /// LXD 6.7 and later read no pool that they lack.
    private static void registerPoolsIfAsked(JoinSite site, String refusal) {
        Pattern.compile("“lxc (storage create [^”]+)”")
                .matcher(refusal)
                .results()
                .map(command -> command.group(1))
                .distinct()
                .forEach(command -> site.clientAt("m2", command));
    }

    /// Makes `db` look like another server's instance, whose pool had another name.
    private static void stopsAtANamesake(JoinSite site, String request, Path file)
            throws IOException {
        var own = Files.readString(file);
        var foreign =
                own.replaceAll("volatile.uuid: .*", "volatile.uuid: other")
                        .replace(": files", ": theirs");
        Files.writeString(file, foreign);
        site.plan(0, request);
        assertThat(site.apply(1)).contains("another instance named db");
        assertThat(file).hasContent(foreign);
        Files.writeString(file, own);
    }

    private static boolean isCurrentLxd(JoinSite site) {
        return site.cluster().hasExtension("storage_source_recover");
    }

    private static String failsAtFirstStep(JoinSite site) {
        site.clientAt("m2", "profile create pileus-joining");
        var told = site.apply(1);
        site.clientAt("m2", "profile delete pileus-joining");
        return told;
    }

    private void createInstances(JoinSite site, Path share) {
        site.createPools();
        site.client("profile create shared");
        site.client("profile device add shared data disk path=/data source=" + share);
        site.cluster()
                .launch(
                        "db",
                        "m2",
                        "-s",
                        "files",
                        "-p",
                        "default",
                        "-p",
                        "shared",
                        "-c",
                        "user.note=a;b 'c'");
        site.cluster().client("exec", "db", "--", "sh", "-c", "echo ours > /note");
        site.client(
                site.cluster() instanceof LxdCluster
                        ? "snapshot db monday"
                        : "snapshot create db monday");
        site.client("export db %s --instance-only".formatted(home.resolve("db.tar.gz")));
        site.client("init busybox original -s fast --target m1 -c limits.memory=64MiB");
        site.client("config set original user.edited=yes");
        // LXD 6 takes a copy for its original, and so needs one whose file it has rewritten.
        site.client("copy original spare --target m2");
        if (isCurrentLxd(site)) {
            site.client("config set spare user.rewritten=yes");
        }
        site.client("project create team -c features.images=false -c features.profiles=false");
        site.client("init busybox cut -s files --target m2 --project team -c limits.cpu=1");
    }

    private static List<String> settings(JoinSite site) {
        var shown = new ArrayList<String>();
        for (var name : List.of("db", "db/monday", "spare", "cut --project team")) {
            shown.add(
                    site.client("config show " + name)
                            .replaceAll(
                                    "(?m)^ *(volatile\\.(?!uuid:)|created_at|expires_at).*\n", ""));
        }
        return shown;
    }
}
