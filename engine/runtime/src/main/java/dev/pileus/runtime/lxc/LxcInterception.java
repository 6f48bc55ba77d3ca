package dev.pileus.runtime.lxc;

import dev.pileus.api.ApiException;
import dev.pileus.domain.instances.ContainerSpec;
import dev.pileus.runtime.seccomp.SeccompServer;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes the seccomp policies of containers with intercepted system calls, and runs the server for
/// those calls once a container needs it.
final class LxcInterception implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LxcInterception.class);

    /// Selects character devices, except the whiteout 0:0, which the kernel allows by itself.
    private static final String MKNOD =
            """
            mknod notify [1,8192,SCMP_CMP_MASKED_EQ,61440] [2,0,SCMP_CMP_NE]
            mknodat notify [2,8192,SCMP_CMP_MASKED_EQ,61440] [3,0,SCMP_CMP_NE]
            """;

    /// Selects values of one byte, since a filter cannot read the attribute's name.
    private static final String SETXATTR =
            """
            setxattr notify [3,1,SCMP_CMP_EQ]
            lsetxattr notify [3,1,SCMP_CMP_EQ]
            fsetxattr notify [3,1,SCMP_CMP_EQ]
            """;

    private final LxcFolders folders;
    private final SeccompServer server;

    LxcInterception(LxcFolders folders) {
        this.folders = folders;
        server = new SeccompServer(folders.seccompSocket());
    }

    /// Prepares the start of a container.
    void prepare(ContainerSpec launch) {
        var policy = folders.seccompPolicy(launch.handle());
        var grants = launch.grants();
        try {
            Files.deleteIfExists(policy);
            if (grants.intercepts()) {
                var common =
                        Files.isReadable(LxcConfig.SECCOMP)
                                ? Files.readString(LxcConfig.SECCOMP).strip()
                                : "2\ndenylist";
                folders.make(launch.handle());
                Files.writeString(
                        policy,
                        common
                                + "\n[all]\n"
                                + (grants.mknod() ? MKNOD : "")
                                + (grants.setxattr() ? SETXATTR : ""));
                server.listen();
            }
        } catch (IOException e) {
            throw new ApiException(500, "Cannot intercept system calls: " + e.getMessage());
        }
    }

    /// Serves the containers that an earlier daemon started.
    void resume(List<String> handles) {
        try {
            if (handles.stream().map(folders::seccompPolicy).anyMatch(Files::exists)) {
                server.listen();
            }
        } catch (IOException e) {
            LOG.error("Intercepted system calls of running containers fail: {}", e.getMessage());
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
