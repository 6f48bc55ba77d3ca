package dev.pileus.server.instances;

import dev.pileus.testkit.Command;
import dev.pileus.testkit.PileusCluster;
import java.nio.file.Path;

/// A btrfs pool in a loop file on each member, and what lies in it.
record BtrfsPool(PileusCluster cluster) {
    static final String NAME = "fast";

    void create() {
        cluster.members()
                .forEach(member ->
                        cluster.client(
                                "storage",
                                "create",
                                NAME,
                                "btrfs",
                                "size=1GiB",
                                "--target",
                                member.name()));
        cluster.client("storage", "create", NAME, "btrfs");
    }

    Path path(String member) {
        return cluster.member(member).stateDir().resolve("storage-pools/" + NAME);
    }

    /// Returns the bytes of file data in a directory of the pool that nothing else shares.
    long exclusiveBytes(String member, String folder) {
        var table =
                Command.of(
                                "btrfs",
                                "filesystem",
                                "du",
                                "--summarize",
                                "--raw",
                                path(member).resolve(folder).toString())
                        .output();
        return Long.parseLong(table.lines().toList().getLast().strip().split(" +", -1)[1]);
    }
}
