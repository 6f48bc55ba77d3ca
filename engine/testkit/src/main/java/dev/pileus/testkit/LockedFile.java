package dev.pileus.testkit;

import tools.jackson.databind.json.JsonMapper;

/// A file in a running container whose ACL locks its group out, although its mode shows 0660. The
/// group can read any copy that has the mode without the ACL.
public record LockedFile(RealCluster cluster, String instance, String path) {
    /// `user::rw-,group::---,mask::rw-,other::---` as the value of an extended attribute.
    private static final String ACL =
            "0x0200000001000600ffffffff04000000ffffffff10000600ffffffff20000000ffffffff";

    private static final String GROUP = "50";

    /// Creates the file, with one line.
    public LockedFile create(String line) {
        var script = "echo \"$1\" > \"$0\"; busybox chown 0:" + GROUP + " \"$0\"";
        cluster.client("exec", instance, "--", "sh", "-ec", script, path, line);
        var state = cluster.client("query", "/1.0/instances/" + instance + "/state");
        var root = "/proc/" + JsonMapper.shared().readTree(state).path("pid").asLong() + "/root";
        Command.of("setfattr", "-n", "system.posix_acl_access", "-v", ACL, root + path).output();
        return this;
    }

    /// Returns what a member of its group reads: the content, or the error.
    public String readAsGroup() {
        return cluster.client(
                "exec",
                instance,
                "--user=51",
                "--group=" + GROUP,
                "--",
                "sh",
                "-c",
                "cat \"$0\" 2>&1; true",
                path);
    }
}
