package dev.pileus.model.rolling;

import dev.pileus.base.ShellWords;

/// The shell scripts that wrap the administrator's commands on a member's host.
///
/// A job runs in the background and writes to a folder on its host. It starts only if it can create
/// that folder, so a job that is sent twice runs once. If the connection breaks, the job continues
/// and its result can be polled.
final class JobScripts {
    /// The prefix that distinguishes a script's own output lines from login banners and warnings.
    static final String MARK = "pileus-rolling:";

    private JobScripts() {}

    /// Returns the script that starts a job unless its folder exists, and then reports on it.
    static String start(String folder, String command) {
        return """
        job=%1$s
        before=$(umask); umask 077
        mkdir -p "${job%%/*}" || { echo %3$sended 126; exit 0; }
        if mkdir "$job"; then
          sync "$job" "${job%%/*}" "${job%%/*/*}" "${job%%/*/*/*}" 2> /dev/null || sync
          touch "$job/output"; umask "$before"
          nohup sh -c 'sh -c "$1" > "$2/output" 2>&1; echo $? > "$2/status.new" && mv "$2/status.new" "$2/status"' \\
            sh %2$s "$job" < /dev/null > /dev/null 2>&1 &
        elif [ ! -d "$job" ]; then echo %3$sended 126; exit 0; fi
        """
                        .formatted(ShellWords.quoted(folder), ShellWords.quoted(command), MARK)
                + report(folder);
    }

    /// Returns the script that prints `absent`, `running`, or `ended CODE` and the output's end.
    static String report(String folder) {
        return """
        job=%1$s
        if [ -s "$job/status" ]; then echo "%2$sended $(cat "$job/status")"; tail -n 12 "$job/output" | tail -c 1500
        elif [ -d "$job" ]; then echo %2$srunning
        else echo %2$sabsent; fi\
        """
                .formatted(ShellWords.quoted(folder), MARK);
    }

    /// Wraps the backup command so that its output is stored in the file only if it is a complete
    /// SQL dump.
    static String backup(String file, String command) {
        return """
        umask 077; dump=%s
        (
        %s
        ) > "$dump.new" || exit
        grep -q 'CREATE TABLE' "$dump.new" && tail -n 3 "$dump.new" | grep -q 'COMMIT;' ||
          { echo 'The output is not a complete SQL dump'; exit 1; }
        mv "$dump.new" "$dump" && { sync "$dump" 2> /dev/null || sync; }\
        """
                .formatted(ShellWords.quoted(file), command);
    }

    /// Returns the script that reports like a job, with code 0 only if the file ends as a dump
    /// does.
    static String verifyBackup(String file) {
        return """
        if tail -n 3 %1$s | grep -q 'COMMIT;'; then echo %2$sended 0
        else echo %2$sended 1; echo 'No complete SQL dump in' %1$s; fi\
        """
                .formatted(ShellWords.quoted(file), MARK);
    }

    /// Returns the script that reads the boot id twice and prints it only if both readings match,
    /// since output that varies by itself would falsely prove a reboot.
    static String bootId(String command) {
        return """
        one=$(sh -c %1$s) && two=$(sh -c %1$s) || exit
        [ "$one" != "$two" ] || printf '\\n%2$s%%s\\n' "$(printf %%s "$one" | tr '\\n' ' ')"\
        """
                .formatted(ShellWords.quoted(command), MARK);
    }
}
