package dev.pileus.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The container of the data tests, or a restored or moved copy of it.
///
/// It is unprivileged with an isolated ID map, and has the custom volume [#volume] attached. Root
/// and volume each have a quota, a snapshot [#SNAPSHOT] and a still tree with hard links, sparse
/// files, ACLs, capabilities and other extended attributes. A writer changes a SQLite database,
/// counts on both and renames a file, up to ten times a second. It does not start at boot, so a
/// copy stays as it arrived. All checks need a running container.
public record DataWorkload(RealCluster cluster, String project, String name) {
    /// The program in the container. With the argument `check` it fails on a corrupt database.
    public static final String PROGRAM = "/usr/bin/workload";

    public static final String DATABASE = "/srv/data/app.db";
    public static final String ROOT_TREE = "/srv/tree";
    public static final String VOLUME_TREE = "/mnt/volume/tree";
    public static final String SNAPSHOT = "snap0";

    /// The size of the root and of the volume. The engine's `dir` pools have no quotas.
    public static final String QUOTA = "256MiB";

    /// Copies the host's `sqlite3` with its libraries to below the working directory.
    private static final String INSTALL_SQLITE =
            """
            program=$(command -v sqlite3) || { echo 'No sqlite3: apt-get install sqlite3' >&2; exit 1; }
            cp "$program" usr/bin
            for library in $(ldd "$program" | grep -o '/[^ ]*'); do
                mkdir -p ".${library%/*}"; cp -L "$library" ".$library"
            done
            """;

    /// One file of each kind under a known name; the generated tree adds more.
    private static final String NAMED_FILES =
            """
            for f in linked owned acl capable attributed ntacl; do echo $f > $f; done
            ln linked linked.twin; ln -s linked symbolic; chown -h 1001 symbolic
            echo start > holes; truncate -s 4M holes; echo end >> holes
            chown 1001:1002 owned; chmod 6750 owned
            setfattr -n system.posix_acl_access -v %s acl
            setfattr -n security.capability -v 0x0100000200200000000000000000000000000000 capable
            setfattr -n user.note -v kept attributed
            """
                    .formatted(GeneratedTree.ACL);

    /// The rounds that the database, the two counters and the renamed files have reached.
    public record Moment(long database, long root, long volume, List<Long> renamed) {
        public Moment {
            renamed = List.copyOf(renamed);
        }

        /// Returns whether the writer passed through this state: there is one renamed file, and the
        /// four differ by at most one unfinished round, in the order of writing.
        public boolean isOne() {
            return renamed.size() == 1
                    && database >= root
                    && root >= volume
                    && volume >= renamed.getFirst()
                    && renamed.getFirst() >= database - 1;
        }
    }

    /// Names a container of the default project, without creating it.
    public static DataWorkload of(RealCluster cluster, String name) {
        return new DataWorkload(cluster, "default", name);
    }

    public DataWorkload inProject(String other) {
        return new DataWorkload(cluster, other, name);
    }

    /// Returns the name of the volume that [#create] attaches.
    public String volume() {
        return name + "-data";
    }

    /// Creates and starts the container on the first member. It does not write yet.
    public DataWorkload create(String pool) {
        return create(pool, cluster.members().getFirst().name());
    }

    /// Creates and starts the container, with its root and its volume in `pool`.
    public DataWorkload create(String pool, String member) {
        client(
                "init %s %s -s %s --target %s -c security.privileged=false -c security.idmap.isolated=true"
                        .formatted(RealCluster.IMAGE, name, pool, member));
        var size = "";
        if (hasQuotas(pool)) {
            size = " size=" + QUOTA;
            client("config device set " + name + " root" + size);
        }
        client("storage volume create %s %s%s --target %s".formatted(pool, volume(), size, member));
        client(
                "config device add %s data disk pool=%s source=%s path=/mnt/volume"
                        .formatted(name, pool, volume()));
        start();
        var install = INSTALL_SQLITE + "cat > .%1$s; chmod 755 .%1$s".formatted(PROGRAM);
        containerRoot().command("", install).reading(program()).output();
        exec(PROGRAM, "create");
        plantTree(ROOT_TREE, 1);
        plantTree(VOLUME_TREE, 2);
        snapshot("/1.0/instances/%s/snapshots?project=%s".formatted(name, project));
        snapshot(
                "/1.0/storage-pools/%s/volumes/custom/%s/snapshots?project=%s&target=%s"
                        .formatted(pool, volume(), project, member));
        return this;
    }

    private boolean hasQuotas(String pool) {
        return !(cluster instanceof PileusCluster)
                || !query("/1.0/storage-pools/" + pool).path("driver").asString().equals("dir");
    }

    private void plantTree(String folder, long seed) {
        var root = containerRoot();
        root.run("", "mkdir ." + folder);
        root.run(folder, NAMED_FILES);
        new GeneratedTree(script -> root.run(folder, script), seed, true).change();
        // Only the host's root can set this attribute, which holds Samba's Windows ACLs.
        Command.of(
                        "setfattr",
                        "-n",
                        "security.NTACL",
                        "-v",
                        "0x0400ff00",
                        root.path(folder + "/ntacl"))
                .output();
        // LXD rounds times to seconds.
        root.run(folder, "find . -exec touch -h -d @1700000000 {} +");
    }

    private void snapshot(String path) {
        cluster.client(
                "query", "--wait", "-X", "POST", "-d", "{\"name\":\"" + SNAPSHOT + "\"}", path);
    }

    /// Starts the container unless it runs.
    public DataWorkload start() {
        if (!state().path("status").asString().equals("Running")) {
            client("start " + name);
        }
        return this;
    }

    /// Puts the database's journal on the volume, until the container restarts. The writer must not
    /// be running.
    public DataWorkload withJournalOnVolume() {
        exec(PROGRAM, "split");
        return this;
    }

    /// Starts the writer unless it runs, and waits for a round. A restart of the container ends it.
    public DataWorkload startWriting() {
        exec(PROGRAM, "start");
        return this;
    }

    /// Waits for the writer's next round, and fails if there is no writer.
    public void awaitWrite() {
        exec(PROGRAM, "advance");
    }

    /// Ends the writer after its current round.
    public void stopWriting() {
        exec(PROGRAM, "stop");
    }

    /// Returns what `PRAGMA integrity_check` says: `ok`, or the faults.
    public String integrity() {
        return exec("sh", "-c", PROGRAM + " check || true");
    }

    /// Reads the rounds. The writer must not be running.
    public Moment moment() {
        var rounds =
                exec(PROGRAM, "moment").lines().map(line -> Long.valueOf(line.strip())).toList();
        return new Moment(
                rounds.get(0), rounds.get(1), rounds.get(2), rounds.subList(3, rounds.size()));
    }

    /// Describes both still trees as the container sees them: types, modes, owners, link counts,
    /// times, contents and extended attributes. Each line begins with `root` or `volume`. The space
    /// that files occupy is left out, since Incus and LXD fill holes on import.
    public List<String> tree() {
        var root = containerRoot();
        var lines = new ArrayList<String>();
        for (var tree : List.of(Map.entry("root ", ROOT_TREE), Map.entry("volume ", VOLUME_TREE))) {
            GeneratedTree.census(script -> root.run(tree.getValue(), script), false).stream()
                    .filter(line -> !line.startsWith("space "))
                    .forEach(line -> lines.add(tree.getKey() + line));
        }
        return List.copyOf(lines);
    }

    /// Overwrites pages in the middle of the database, so that it opens but fails its check.
    public void corruptDatabase() {
        shell("dd if=/dev/zero of=.%s bs=4096 seek=100 count=4 conv=notrunc".formatted(DATABASE));
    }

    /// Runs a script with the host's tools, as the container's root and in its root directory.
    /// Paths in the container must be relative, as in `rm srv/tree/acl`.
    public String shell(String script) {
        return containerRoot().run("", script);
    }

    /// Runs a command in the container, and returns its output.
    public String exec(String... command) {
        var words = new ArrayList<>(List.of("exec", name, "--project", project, "--"));
        words.addAll(List.of(command));
        return cluster.client(words.toArray(String[]::new));
    }

    /// The files and the user namespace of a running container.
    private record ContainerRoot(long pid) {
        String path(String inside) {
            return "/proc/" + pid + "/root" + inside;
        }

        String run(String folder, String script) {
            return command(folder, script).output();
        }

        Command command(String folder, String script) {
            return Command.of(
                            "nsenter",
                            "--user",
                            "--target",
                            Long.toString(pid),
                            "sh",
                            "-ec",
                            "umask 022; cd \"$0\"\n" + script,
                            path(folder))
                    .in(Map.of("PATH", ProgramPaths.PATH));
        }
    }

    private ContainerRoot containerRoot() {
        long pid = state().path("pid").asLong(0);
        if (pid <= 1) {
            throw new IllegalStateException(name + " does not run");
        }
        return new ContainerRoot(pid);
    }

    private JsonNode state() {
        return query("/1.0/instances/%s/state?project=%s".formatted(name, project));
    }

    private JsonNode query(String path) {
        return JsonMapper.shared().readTree(cluster.client("query", path));
    }

    private void client(String line) {
        cluster.client((line + " --project " + project).split(" ", -1));
    }

    private static String program() {
        try (var script = DataWorkload.class.getResourceAsStream("workload/workload.sh")) {
            return new String(
                    Objects.requireNonNull(script).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
