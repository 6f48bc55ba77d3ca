package dev.pileus.cli.cloud;

import dev.pileus.base.Retry;
import dev.pileus.cli.base.CommandException;
import dev.pileus.cloud.session.MemberService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `cloud serve`: offers this member's Ceph to the clients that its daemon trusts, and keeps its
/// list of monitors current.
@Command(
        name = "serve",
        description = "Answers the cluster's questions about Ceph; pileus-cloud.service runs it.",
        mixinStandardHelpOptions = true)
final class ServeCommand implements Runnable {
    private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(1);
    private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

    @Mixin private final DaemonOption daemon = new DaemonOption();

    @Override
    public void run() {
        var local = new LocalDaemon(daemon.socketAtBoot());
        try (var host = local.openHost();
                var service =
                        MemberService.start(local.serviceSettings(hostName()), host.api(), host)) {
            var refresher =
                    Thread.startVirtualThread(() -> {
                        do {
                            host.ceph().refreshMonitors();
                        } while (Retry.pause(REFRESH_INTERVAL));
                    });
            try {
                service.await();
            } finally {
                refresher.interrupt();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException("interrupted", e);
        }
    }

    /// Returns the short host name. Reads it from `/proc`, since the JDK would query a name
    /// resolver.
    private static String hostName() {
        try {
            return Files.readString(HOST_NAME).strip().replaceFirst("\\..*", "");
        } catch (IOException e) {
            throw new CommandException("cannot read " + HOST_NAME, e);
        }
    }
}
