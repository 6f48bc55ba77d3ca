package dev.pileus.model.hosts;

import dev.pileus.api.Product;
import dev.pileus.base.ShellWords;
import java.nio.file.Path;
import java.util.Set;

/// Builds the shell commands that inspect and repair the database on a member.
///
/// @param admin the program with the low-level commands, e.g. `incus admin`
/// @param stateDirectory the directory that contains the member's database
/// @param stop the command that stops the daemon and waits until it has stopped
/// @param start the command that starts the daemon without waiting for readiness, which a member
///   without a quorum may never reach
public record AdminCommands(
        Product product, String admin, String stateDirectory, String stop, String start) {
    private static final String INCUS_DIRECTORY = "/var/lib/incus";
    private static final Set<String> INCUS_RUN_DIRECTORIES = Set.of("/run/incus", "/var/run/incus");

    /// The command that starts Incus, and also `incus-startup.service`, which systemd stops
    /// together with the socket. A host shutdown stops the instances cleanly only while that
    /// service is active. A host may lack that unit and the socket, or have them masked.
    private static final String INCUS_START =
            "systemctl start --no-block incus.socket incus-startup.service 2> /dev/null; "
                    + "systemctl start --no-block incus.service";

    /// Returns the commands and the state directory of the product's standard package.
    public static AdminCommands usual(Product product) {
        return switch (product) {
            case INCUS, UNKNOWN ->
                    new AdminCommands(
                            product,
                            "incus admin",
                            INCUS_DIRECTORY,
                            "systemctl stop incus.socket incus.service",
                            INCUS_START);
            case LXD ->
                    new AdminCommands(
                            product,
                            "lxd",
                            "/var/snap/lxd/common/lxd",
                            "snap stop lxd",
                            "snap start lxd");
            case PILEUS ->
                    new AdminCommands(
                            product,
                            "pileus-engine",
                            "/var/lib/pileus/engine",
                            "systemctl stop pileus-engine",
                            "systemctl start pileus-engine");
        };
    }

    /// Returns a copy that uses another state directory.
    public AdminCommands in(String directory) {
        return new AdminCommands(product, admin, directory, stop, start);
    }

    /// Returns a copy that uses the state directory of the daemon that listens on a socket. Some
    /// packages of Incus keep the socket in `/run/incus`, apart from the database.
    public AdminCommands behind(Path socket) {
        var folder = socket.getParent();
        if (folder == null) {
            return this;
        }
        // The path is the member's, so it has slashes on Windows too.
        var directory = folder.toString().replace(folder.getFileSystem().getSeparator(), "/");
        return in(INCUS_RUN_DIRECTORIES.contains(directory) ? INCUS_DIRECTORY : directory);
    }

    /// Returns whether the product's packages stop the instances together with the daemon.
    public boolean stopsInstances() {
        return product != Product.PILEUS;
    }

    /// Returns the path of a file in the state directory, as one word for a shell.
    public String file(String name) {
        return ShellWords.quotedIfNeeded(stateDirectory + "/" + name);
    }

    /// Returns the command that prints the database members as YAML.
    public String show() {
        return cluster("show");
    }

    /// Returns the command that prints the parts of the Raft log that the daemon has set aside.
    public String findCorruptLogs() {
        return "find %s -maxdepth 1 -name 'corrupt-*' 2> /dev/null; true"
                .formatted(file("database/global"));
    }

    /// Returns the command that archives the database of a stopped member and verifies the archive.
    /// It keeps an existing archive: after a repair has failed halfway, that is the intact one.
    ///
    /// @param name the file name of the archive, in the state directory
    public String backUp(String name) {
        return backUp(name, "");
    }

    /// Returns the backup command for a running member. It tolerates the exit status 1 of `tar`,
    /// which means that Raft wrote to a file meanwhile.
    public String backUpRunning(String name) {
        return backUp(name, " || [ $? -eq 1 ]");
    }

    private String backUp(String name, String orElse) {
        return """
        cd %s && copy=%s && {
          [ -e $copy ] || ( umask 077
            { tar -czf $copy.new database%s; } && tar -tzf $copy.new > /dev/null && mv $copy.new $copy )
        } && ls -l $copy\
        """
                .formatted(
                        ShellWords.quotedIfNeeded(stateDirectory),
                        ShellWords.quotedIfNeeded(name),
                        orElse);
    }

    /// Returns the command that makes this member the only database member.
    public String recover() {
        return confirmed(cluster("recover-from-quorum-loss"));
    }

    /// Returns the command that removes a Raft node that is no longer a cluster member.
    public String removeRaftNode(String address) {
        return confirmed(cluster("remove-raft-node " + ShellWords.quotedIfNeeded(address)));
    }

    /// Returns the command that opens the member list in an editor, to change addresses. All
    /// members must be stopped.
    public String edit() {
        return cluster("edit");
    }

    /// Returns the command that replaces the member list, to change addresses. All members must be
    /// stopped.
    ///
    /// @param members the YAML returned by `RaftMembers#moved`
    public String edit(String members) {
        return "printf %%s %s | %s".formatted(ShellWords.quotedIfNeeded(members), cluster("edit"));
    }

    /// Answers the confirmation prompt on standard input: the stock client consumes `-q` instead of
    /// passing it to the daemon, which still prompts.
    private static String confirmed(String command) {
        return "echo yes | " + command;
    }

    /// Returns the command that succeeds if the daemon has finished starting.
    public String ready() {
        return tool("waitready --timeout 2");
    }

    /// Returns the command that runs a statement on the cluster's database.
    public String sql(String statement) {
        return tool("sql global " + ShellWords.quotedIfNeeded(statement));
    }

    private String cluster(String words) {
        return tool("cluster " + words);
    }

    private String tool(String words) {
        var directory = ShellWords.quotedIfNeeded(stateDirectory);
        return switch (product) {
            // Unsets INCUS_DIR for the default directory: with it set, the tool does not look for
            // the socket in /run/incus.
            case INCUS, UNKNOWN ->
                    stateDirectory.replaceFirst("/+$", "").equals(INCUS_DIRECTORY)
                            ? "env -u INCUS_DIR %s %s".formatted(admin, words)
                            : "INCUS_DIR=%s %s %s".formatted(directory, admin, words);
            case LXD -> "LXD_DIR=%s %s %s".formatted(directory, admin, words);
            case PILEUS -> "%s %s --state-dir %s".formatted(admin, words, directory);
        };
    }
}
