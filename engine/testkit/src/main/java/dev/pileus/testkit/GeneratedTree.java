package dev.pileus.testkit;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// Changes a directory tree at random and describes trees, with the host's own tools.
public final class GeneratedTree {
    /// The ends of names, as shell words.
    private static final List<String> ENDINGS =
            List.of("", "", "' a,b\\c'", "日本", "$(printf '\\377\\nx')", "x".repeat(120));

    /// An ACL that lets user 1001 read, as the value of an extended attribute.
    public static final String ACL =
            "0x0200000001000700ffffffff02000400e903000004000500ffffffff10000500ffffffff20000500ffffffff";

    /// Shell commands with `$d` as an existing directory, `$f` as an existing file, `$p` as a new
    /// path and `$n` as a number from 1 to 999.
    private static final List<String> CHANGES =
            List.of(
                    "seq $n $((n * 70)) > $p",
                    ": > $p; touch -d @-$n $p",
                    "for i in $(seq 12); do truncate -s +$((n + 200))K $p.sparse; echo $i >> $p.sparse; done",
                    "echo $n > $p.sparse; truncate -s $((n % 9 + 2))G $p.sparse; echo $n >> $p.sparse",
                    "truncate -s $((n + 64))M $p.sparse",
                    "{ seq $n; head -c 2M /dev/zero; seq $((n % 2)); } > $p",
                    "ln -f $f $f.$n",
                    "ln -s ./$n $p; chown -h $n $p; ln $p $p.twin",
                    "mkfifo $p; mknod $p.null c 1 3",
                    "seq $n | dd of=$f bs=100 seek=$n conv=notrunc status=none",
                    "chown $((n * 9000)):$n $f $d; chmod 6755 $f; chmod 3775 $d",
                    "setfattr -n user.a=%$n -v 0x0a00ff $f $d; setfattr -n trusted.empty $f",
                    "setfattr -n security.capability -v 0x0100000200200000000000000000000000000000 $f",
                    "setfattr -n system.posix_acl_access -v " + ACL + " $f",
                    "setfattr -n system.posix_acl_default -v " + ACL + " $d",
                    "subvolume $p; seq $n > $p/f; layer $p $p.layer; subvolume $p/inner; protect $p true");

    /// Matches the changes that need the host's root, and what the exports of Incus cannot hold: a
    /// hard link to a symbolic link, and large holes.
    private static final Pattern HOST_ONLY =
            Pattern.compile("mknod|ln -s|n \\* 9000|trusted\\.|\\)\\)[GM] ");

    private static final String NO_SUBVOLUMES =
            "IFS=; subvolume() { mkdir $1; }; layer() { cp -a $1 $2; }; protect() { :; }";

    private static final String SUBVOLUMES =
            """
            if [ $(stat -f -c %T .) = btrfs ]; then
                subvolume() { btrfs -q subvolume create $1; }
                layer() { btrfs -q subvolume snapshot $1 $2; }
                protect() { btrfs property set -ts $1 ro $2; }
            fi
            """;

    /// Changes the type and the read-only flag of the same names, one step in each round.
    private static final List<String> ROUNDS =
            List.of(
                    "mkdir a; subvolume b; subvolume c; subvolume e; touch b/f; protect b true; protect c true; setfattr -n user.early .",
                    "protect b false; rm -r a b; subvolume a; mkdir b; protect c false; touch c/f; protect c true; protect e true",
                    "rm -r a; touch a; protect e false; protect c false; rm -r c; setfattr -x user.early .");

    private final UnaryOperator<String> shell;
    private final boolean inContainer;
    private final Random random;
    private final List<String> directories = new ArrayList<>(List.of("."));
    private final List<String> files = new ArrayList<>();
    private int names;
    private int round;

    public GeneratedTree(Path root, long seed) {
        this(script -> shell(root, script), seed, false);
    }

    /// Creates a tree in the working directory of `shell`, which runs a script.
    ///
    /// @param inContainer limits the changes to what an unprivileged container can hold
    GeneratedTree(UnaryOperator<String> shell, long seed, boolean inContainer) {
        this.shell = shell;
        this.inContainer = inContainer;
        this.random = new Random(seed);
    }

    /// Makes every kind of change once, at random places. Can be called three times.
    public void change() {
        var script =
                new ArrayList<>(
                        List.of(NO_SUBVOLUMES, inContainer ? "" : SUBVOLUMES, ROUNDS.get(round++)));
        for (var command : List.of("mkdir ", "subvolume ", "mkdir ")) {
            directories.add(newPath());
            files.add(newPath());
            script.add(command + directories.getLast() + "; seq 50000 > " + files.getLast());
        }
        var changes = new ArrayList<>(CHANGES);
        changes.removeIf(change -> inContainer && HOST_ONLY.matcher(change).find());
        Collections.shuffle(changes, random);
        for (var change : changes) {
            script.add(
                    "d=%s f=%s p=%s n=%d; %s"
                            .formatted(
                                    any(directories),
                                    any(files),
                                    newPath(),
                                    random.nextInt(1, 1000),
                                    change));
        }
        script.add("rm " + files.remove(random.nextInt(files.size())));
        var _ = shell.apply(String.join("\n", script));
    }

    private String newPath() {
        return any(directories) + "/" + ++names + any(ENDINGS);
    }

    private String any(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /// Lists metadata, contents, attributes and the space of sparse files. Of a huge file, only the
    /// ends are read: its space shows that the rest is a hole.
    public static List<String> census(Path folder, boolean withSubvolumes) {
        return census(script -> shell(folder, script), withSubvolumes);
    }

    static List<String> census(UnaryOperator<String> shell, boolean withSubvolumes) {
        var script =
                """
                export LC_ALL=C
                { find . -type d -printf '%P %m %U:%G %T@\\n' -o -printf '%P %y %m %U:%G %s %n %l %T@\\n'
                  find . -type f -size -64M -exec cksum {} +
                  find . -type f ! -size -64M -exec sh -c \\
                      'for f; do printf "%s " "$f"; { head -c 1M "$f"; tail -c 1M "$f"; } | cksum; done' sh {} +
                  find . -name '*.sparse' -printf '%k\\n' | awk '{ print "space", int($1 / 200) }'
                  find . -exec getfattr -hd -m - -e hex {} + | awk '/^#/ { f = $0; next } /./ { print f, $0 }'
                  SUBVOLUMES
                } | sort | cat -v
                """;
        var subvolumes =
                "find . -mindepth 1 -inum 256 -printf '%P ' -exec btrfs property get -ts {} ro ';'";
        return shell.apply(script.replace("SUBVOLUMES", withSubvolumes ? subvolumes : ""))
                .lines()
                .toList();
    }

    /// Runs a script in a folder, and returns its output.
    public static String shell(Path folder, String script) {
        return Command.of("sh", "-ec", "cd \"$0\"\n" + script, folder.toString()).output();
    }
}
