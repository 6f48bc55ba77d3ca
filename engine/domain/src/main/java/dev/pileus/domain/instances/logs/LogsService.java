package dev.pileus.domain.instances.logs;

import dev.pileus.api.ApiException;
import dev.pileus.domain.Urls;
import dev.pileus.domain.events.EventHub;
import dev.pileus.domain.events.LifecycleEvent;
import dev.pileus.domain.instances.power.HostedInstance;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// Provides the log files and recorded exec output of the instances on this member. Thread-safe.
public final class LogsService {
    private static final String CONSOLE = "console.log";

    /// The logs that cannot be deleted, because they are written as long as the instance exists.
    private static final Set<String> KEPT = Set.of("lxc.log");

    private static final Pattern LOG = Pattern.compile("(lxc|console)\\.log(\\.old)?");
    private static final Pattern OUTPUT = Pattern.compile("exec_[0-9a-f-]{36}\\.(stdout|stderr)");

    private final LogFolders folders;
    private final EventHub events;

    public LogsService(LogFolders folders, EventHub events) {
        this.folders = folders;
        this.events = events;
    }

    /// Returns the URLs of the instance's log files.
    public List<String> logs(HostedInstance guest) {
        return folders.names(folders.logs(guest)).stream()
                .filter(file -> LOG.matcher(file).matches())
                .map(file -> Urls.in(guest.project(), "instances", guest.name(), "logs", file))
                .toList();
    }

    /// Returns the URLs of the recorded exec output files.
    public List<String> output(HostedInstance guest) {
        return folders.names(folders.output(guest)).stream()
                .filter(file -> OUTPUT.matcher(file).matches())
                .map(file ->
                        Urls.in(
                                guest.project(),
                                "instances",
                                guest.name(),
                                "logs",
                                "exec-output",
                                file))
                .toList();
    }

    /// Returns the path of a log file.
    ///
    /// @throws ApiException 400 if the name is invalid, 404 if the file does not exist
    public Path log(HostedInstance guest, String file) {
        return there(folders.logs(guest), checkLog(file));
    }

    /// Deletes a log file.
    ///
    /// @throws ApiException 400 if the name is invalid or `lxc.log`, 404 if the file does not exist
    public void removeLog(HostedInstance guest, String file) {
        if (KEPT.contains(checkLog(file))) {
            throw new ApiException(
                    400, "Only log files excluding qemu.log and lxc.log may be deleted");
        }
        folders.remove(there(folders.logs(guest), file));
        publish("instance-log-deleted", guest);
    }

    /// Returns the path of a recorded exec output file.
    ///
    /// @throws ApiException 400 if the name is invalid, 404 if the file does not exist
    public Path outputFile(HostedInstance guest, String file) {
        return there(folders.output(guest), checkOutput(file));
    }

    /// Deletes a recorded exec output file.
    ///
    /// @throws ApiException 400 if the name is invalid, 404 if the file does not exist
    public void removeOutput(HostedInstance guest, String file) {
        folders.remove(there(folders.output(guest), checkOutput(file)));
        publish("instance-log-deleted", guest);
    }

    /// Returns the path of the console log, which may not exist, and publishes the retrieval event.
    public Path console(HostedInstance guest) {
        publish("instance-console-retrieved", guest);
        return folders.logs(guest).resolve(CONSOLE);
    }

    /// Truncates the console log.
    ///
    /// @throws ApiException 404 if it does not exist
    public void emptyConsole(HostedInstance guest) {
        folders.empty(there(folders.logs(guest), CONSOLE));
        publish("instance-console-reset", guest);
    }

    private void publish(String action, HostedInstance guest) {
        events.publish(LifecycleEvent.of(action, guest.url()).in(guest.project()));
    }

    private static String checkLog(String file) {
        return check(LOG, file, "Log file name \"%s\" not valid");
    }

    private static String checkOutput(String file) {
        return check(OUTPUT, file, "Exec record-output file name \"%s\" not valid");
    }

    /// Rejects a file name that does not match the pattern, before it is used in a path.
    private static String check(Pattern shape, String file, String complaint) {
        if (!shape.matcher(file).matches()) {
            throw new ApiException(400, complaint.formatted(file.replaceAll("\\p{C}", "?")));
        }
        return file;
    }

    private Path there(Path folder, String file) {
        if (!folders.names(folder).contains(file)) {
            throw new ApiException(404, "Not Found");
        }
        return folder.resolve(file);
    }

    /// Accesses the log directories of the instances on this member.
    public interface LogFolders {
        /// Returns the sorted file names in a directory; empty if nothing was ever written.
        List<String> names(Path folder);

        /// Deletes a file.
        void remove(Path file);

        /// Truncates a file that may still be open for writing.
        void empty(Path file);

        /// Returns the instance's log directory.
        Path logs(HostedInstance guest);

        /// Returns the instance's directory for recorded exec output.
        Path output(HostedInstance guest);
    }
}
