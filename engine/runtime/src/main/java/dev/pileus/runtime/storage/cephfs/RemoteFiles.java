package dev.pileus.runtime.storage.cephfs;

import dev.pileus.base.ProgramResult;
import dev.pileus.runtime.storage.StorageTool;
import dev.pileus.runtime.storage.ceph.CephHost;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// Accesses the files of a CephFS through child processes, which can time out when Ceph does not
/// answer. A thread of the daemon would hang in the kernel.
record RemoteFiles(CephHost host) {
    static final String SNAPSHOTS = ".snap";
    static final StorageTool GETFATTR = new StorageTool("getfattr", "attr");
    static final StorageTool SETFATTR = new StorageTool("setfattr", "attr");
    private static final StorageTool FIND = new StorageTool("find", "findutils");

    /// Runs a program of coreutils, and returns its output.
    String run(String program, Object... arguments) {
        var tool = new StorageTool(program, "coreutils");
        return CephHost.output(tool, attempt(tool, arguments));
    }

    /// Runs a program of coreutils, and returns whether it has succeeded.
    boolean succeeds(String program, Object... arguments) {
        return attempt(new StorageTool(program, "coreutils"), arguments).succeeded();
    }

    /// Runs a program with the long timeout, for work that grows with the number of files.
    String runLong(String program, Object... arguments) {
        var tool = new StorageTool(program, "coreutils");
        return CephHost.output(tool, host.attempt(tool, words(arguments), CephHost.LONG_WORK));
    }

    /// Returns the entries of directories. Those that do not exist have none.
    List<Path> list(List<Path> folders) {
        return folders.stream()
                .gather(Gatherers.windowFixed(200))
                .flatMap(some -> {
                    var arguments =
                            Stream.concat(
                                    some.stream(),
                                    Stream.of("-mindepth", "1", "-maxdepth", "1", "-print0"));
                    var ended = attempt(FIND, arguments.toArray());
                    return paths(
                            isOnlyMissing(ended) ? ended.output() : CephHost.output(FIND, ended));
                })
                .toList();
    }

    /// Returns the CephFS snapshots of directories, without those inherited from parent
    /// directories, whose names start with an underscore.
    List<Path> snapshots(List<Path> folders) {
        return list(folders.stream().map(folder -> folder.resolve(SNAPSHOTS)).toList()).stream()
                .filter(snapshot -> !String.valueOf(snapshot.getFileName()).startsWith("_"))
                .toList();
    }

    /// Returns a directory and all directories below it.
    List<Path> directories(Path folder) {
        return paths(runLong("find", folder, "-type", "d", "-print0")).toList();
    }

    boolean exists(Path path) {
        var ended = attempt(FIND, path, "-maxdepth", "0");
        return !isOnlyMissing(ended) && !CephHost.output(FIND, ended).isEmpty();
    }

    /// Returns the target of a symbolic link; empty if it does not exist.
    String target(Path link) {
        var ended = attempt(FIND, link, "-maxdepth", "0", "-printf", "%l");
        return isOnlyMissing(ended) ? "" : CephHost.output(FIND, ended);
    }

    /// Returns one of CephFS's virtual attributes; empty if it is not set.
    String attribute(Path path, String name) {
        var ended = attempt(GETFATTR, "--only-values", "--absolute-names", "--name=" + name, path);
        return ended.errors().contains("No such attribute")
                ? ""
                : CephHost.output(GETFATTR, ended).strip();
    }

    void setAttribute(Path path, String name, long value) {
        CephHost.output(SETFATTR, attempt(SETFATTR, "--name=" + name, "--value=" + value, path));
    }

    /// Syncs every file and directory of a tree individually, since FUSE passes on `fsync` but not
    /// `syncfs`.
    void flush(Path folder) {
        runLong(
                "find", folder, "(", "-type", "f", "-o", "-type", "d", ")", "-exec", "sync", "{}",
                "+");
    }

    ProgramResult attempt(StorageTool tool, Object... arguments) {
        return host.attempt(tool, words(arguments), host.patience().multipliedBy(3));
    }

    private static boolean isOnlyMissing(ProgramResult ended) {
        return !ended.succeeded()
                && !ended.errors().isBlank()
                && ended.errors()
                        .lines()
                        .allMatch(line -> line.endsWith("No such file or directory"));
    }

    private static Stream<Path> paths(String output) {
        return Stream.of(output.split("\0", -1)).filter(path -> !path.isEmpty()).map(Path::of);
    }

    private static List<String> words(Object[] arguments) {
        return Stream.of(arguments).map(Object::toString).toList();
    }
}
