package dev.pileus.model.cluster.work;

import dev.pileus.base.LimitedInput;
import dev.pileus.base.ProcessVariables;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A window or a command, as the marks in a cluster name it.
///
/// @param owner `user@host`
/// @param system names the boot and the process namespace in which the ID is valid, since clones
///   and containers may share a host's name; empty outside Linux
public record ConsoleProcess(String owner, long pid, String system) {
    private static final String SYSTEM = readSystem();

    private static final class Current {
        static final ConsoleProcess PROCESS =
                new ConsoleProcess(
                        System.getProperty("user.name") + "@" + hostName(),
                        ProcessHandle.current().pid());
    }

    public ConsoleProcess {
        Stream.of(owner, system).forEach(Objects::requireNonNull);
    }

    /// Creates the process of a mark that names no system.
    public ConsoleProcess(String owner, long pid) {
        this(owner, pid, SYSTEM);
    }

    public static ConsoleProcess current() {
        return Current.PROCESS;
    }

    /// Returns whether the process is known to have ended: it was on this system, which lacks it.
    public boolean hasEnded() {
        return owner.equals(current().owner)
                && system.equals(SYSTEM)
                && ProcessHandle.of(pid).isEmpty();
    }

    private static String readSystem() {
        try {
            return LimitedInput.smallText(Path.of("/proc/sys/kernel/random/boot_id")).strip()
                    + " "
                    + Files.readSymbolicLink(Path.of("/proc/self/ns/pid"));
        } catch (IOException otherSystem) {
            return "";
        }
    }

    /// Asks the resolver last, since that can take seconds.
    private static String hostName() {
        return Stream.of("COMPUTERNAME", "HOSTNAME")
                .map(ProcessVariables.ofThisProcess()::get)
                .filter(Objects::nonNull)
                .findFirst()
                .or(ConsoleProcess::hostNameInFile)
                .map(String::strip)
                .filter(Predicate.not(String::isEmpty))
                .orElseGet(ConsoleProcess::resolvedHostName);
    }

    private static Optional<String> hostNameInFile() {
        try {
            return Optional.of(LimitedInput.smallText(Path.of("/etc/hostname")));
        } catch (IOException absent) {
            return Optional.empty();
        }
    }

    private static String resolvedHostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException nameless) {
            return "pileus";
        }
    }
}
