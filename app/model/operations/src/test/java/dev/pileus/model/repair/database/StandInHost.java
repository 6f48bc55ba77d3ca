package dev.pileus.model.repair.database;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.pileus.api.Product;
import dev.pileus.client.ClientSettings;
import dev.pileus.client.ServerClient;
import dev.pileus.model.change.Consent;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanRunner;
import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.connections.SavedConnection.ConnectionMark;
import dev.pileus.model.hosts.AdminCommands;
import dev.pileus.model.hosts.CommandShell;
import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.text.Language;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;

/// A member's host in a folder, with a script in place of the daemon and its admin tool. Commands
/// run in that folder, so the relative state directory is another one on each host.
///
/// The script acts as LXD 5.21 does: an edit refuses a running daemon, a pending patch and a spare
/// that becomes a voter, and writes a patch and an archive; a start loads an archive, and fails if
/// there is a patch too. With the file `old` it writes no archive, like Incus and LXD 5.0.
public record StandInHost(Path folder) implements CommandShell {
    static final Messages ENGLISH = new Messages(Language.ENGLISH, Clock.systemUTC());

    private static final String SCRIPT =
            """
            echo "$*" >> calls
            [ ! -e "fail-${2:-$1}" ] || { echo "disk is full" >&2; exit 1; }
            cd state/database || exit 1
            archive=lxd_recovery_db.tar.gz
            fail() { echo "Error: $1" >&2; exit 1; }
            case "$*" in
              "cluster show")
                echo "# Latest dqlite segment ID: $(cat global/segment)"; echo; cat global/members;;
              "cluster edit")
                [ ! -e ../../running ] || fail "the daemon runs"
                [ -e ../../old ] || [ ! -e patch.global.sql ] || fail "a patch exists"
                cat > typed
                if [ -e patch.local.sql ]; then sed -i s/spare/stand-by/ global/members; rm patch.local.sql; fi
                grep -o 'role:.*' global/members > roles
                if grep -o 'role:.*' typed | paste roles - | grep -q 'spare.*voter'; then
                  fail "a spare cannot become a voter"
                fi
                mv typed global/members
                [ -e ../../old ] || tar -czf $archive -C global .
                touch patch.global.sql;;
              "cluster recover-from-quorum-loss")
                [ ! -e ../../running ] || fail "the daemon runs"
                read answer; [ "$answer" = yes ] || fail aborted;;
              "sql global "*) [ -e ../../running ];;
              waitready*) [ -e ../../running ];;
              stop) rm -f ../../running;;
              start)
                if [ -e $archive ]; then
                  [ ! -e patch.global.sql ] || fail "cannot load the archive: a patch exists"
                  rm -r global && mkdir global && tar -xzf $archive -C global && rm $archive || exit 1
                fi
                rm -f patch.global.sql; touch ../../running;;
              *) fail "unknown command";;
            esac
            """;

    /// Creates the host of a running member.
    static StandInHost of(Path folder, String address, int segment, String members) {
        return new StandInHost(folder)
                .write("tool", SCRIPT)
                .write("running", "")
                .write("calls", "")
                .write("state/database/global/segment", String.valueOf(segment))
                .write("state/database/global/members", members)
                .write("state/database/local.db", row(address));
    }

    /// Returns a row of the table `config` as SQLite stores it, followed by the start of another.
    static String row(String address) {
        return "\4\0"
                + "7"
                + (char) (2 * address.length() + 13)
                + "cluster.https_address"
                + address
                + "5\1\4\0";
    }

    static AdminCommands commands(Product product) {
        return new AdminCommands(product, "sh tool", "state", "sh tool stop", "sh tool start");
    }

    StandInHost write(String file, String text) {
        try {
            Files.createDirectories(folder.resolve(file).resolve("..").normalize());
            Files.writeString(folder.resolve(file), text, ISO_8859_1);
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    String read(String file) throws IOException {
        return Files.readString(folder.resolve(file));
    }

    boolean has(String file) {
        return Files.exists(folder.resolve(file));
    }

    @Override
    public String host() {
        return String.valueOf(folder.getFileName());
    }

    /// Prints a warning before the output, as `ssh` does.
    @Override
    public HostReply run(String command, String input) throws IOException, InterruptedException {
        write("input", input);
        var process =
                new ProcessBuilder("sh", "-c", "echo Warning: new host >&2; " + command)
                        .directory(folder.toFile())
                        .redirectInput(folder.resolve("input").toFile())
                        .redirectErrorStream(true)
                        .start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return HostReply.of(process.waitFor(), output.strip());
    }

    /// Runs a plan, and cancels it once a number of steps is done.
    ///
    /// @param before the row states of an earlier attempt
    static Outcome run(StepPlan plan, int steps, Map<Object, State> before, Path folder) {
        var last = plan.steps().get(steps - 1);
        var progress =
                new PlannedChange.Progress() {
                    private boolean stopped;

                    @Override
                    public void tell(Phrase what, double share) {
                        // only the rows matter here
                    }

                    @Override
                    public void tell(Object row, State state) {
                        stopped |= row.equals(last) && state.equals(State.DONE);
                    }

                    @Override
                    public boolean isStopped() {
                        return stopped;
                    }

                    @Override
                    public boolean isDone(Object row) {
                        return State.DONE.equals(before.get(row));
                    }
                };
        try (var server = ServerClient.open(ClientSettings.unix(folder.resolve("no.socket")))) {
            return new PlanRunner(server, () -> ConnectionMark.NONE)
                    .run(plan, Consent.to(plan), progress);
        }
    }
}
