package dev.pileus.model.cluster.work;

import dev.pileus.base.LimitedInput;
import dev.pileus.base.ProcessVariables;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A window or a command, as the marks in a cluster name it.
///
/// @param owner `user@host`
public record ConsoleProcess(String owner, long pid) {
    private static final class Current {
        static final ConsoleProcess PROCESS =
                new ConsoleProcess(
                        System.getProperty("user.name") + "@" + hostName(),
                        ProcessHandle.current().pid());
    }

    public static ConsoleProcess current() {
        return Current.PROCESS;
    }

    /// Returns whether the process was on this computer, and has ended.
    public boolean hasEnded() {
        return owner.equals(current().owner) && ProcessHandle.of(pid).isEmpty();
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
