package dev.pileus.server;

import dev.pileus.api.ApiException;
import dev.pileus.base.ThisSystem;
import dev.pileus.client.ThisProgram;
import dev.pileus.domain.Interrupts;
import dev.pileus.domain.members.Architecture;
import dev.pileus.runtime.HostProgram;
import dev.pileus.server.http.ServerFacts;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;

/// Reads the host's name, kernel, architectures, OS release, LXC version and firewall.
final class HostFacts {
    private static final Path OS_RELEASE = Path.of("/etc/os-release");
    private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

    private HostFacts() {}

    static ServerFacts read(String lxcVersion) throws IOException {
        var release = release();
        return new ServerFacts(
                ThisProgram.VERSION,
                ThisSystem.isLinux() ? Files.readString(HOST_NAME).strip() : "localhost",
                System.getProperty("os.name", ""),
                System.getProperty("os.version", ""),
                architectures(System.getProperty("os.arch", "")),
                release.getProperty("NAME", "").replace("\"", ""),
                release.getProperty("VERSION_ID", "").replace("\"", ""),
                lxcVersion,
                HostProgram.find("nft").isPresent() ? "nftables" : "",
                ProcessHandle.current().pid());
    }

    /// Runs a program to find the version of LXC; empty if it is not installed.
    static String lxcVersion() {
        var program = HostProgram.of("lxc-start", "--version");
        try {
            return Interrupts.call("lxc-start", () -> program.run(Duration.ofSeconds(10)))
                    .output()
                    .strip();
        } catch (ApiException missing) {
            return "";
        }
    }

    private static List<String> architectures(String java) {
        // Maps Java's "arm", which stands for every 32-bit ARM host, to armv7l; in image metadata
        // "arm" means ARMv6.
        var known = Architecture.named(java.equals("arm") ? "armv7l" : java).runnable();
        return known.isEmpty() ? List.of(java) : known;
    }

    private static Properties release() throws IOException {
        var release = new Properties();
        if (Files.isReadable(OS_RELEASE)) {
            release.load(new StringReader(Files.readString(OS_RELEASE)));
        }
        return release;
    }
}
