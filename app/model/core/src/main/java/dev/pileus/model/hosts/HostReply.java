package dev.pileus.model.hosts;

import dev.pileus.model.text.Phrase;
import java.util.regex.Pattern;

/// The result of a command for a host. Each output holds standard output and standard error.
public sealed interface HostReply {

    int MAX_SHOWN_CHARACTERS = 1500;

    /// Returns the reply of a command that has run to its end.
    static HostReply of(int exitCode, String output) {
        return exitCode == 0 ? new Succeeded(output) : new Exited(exitCode, output);
    }

    /// Returns the end of an output, without the control characters that a terminal would
    /// interpret.
    static String shortened(String output) {
        var plain = output.replaceAll("[\\p{Cc}&&[^\\n\\t]]", "").strip();
        return plain.substring(Math.max(0, plain.length() - MAX_SHOWN_CHARACTERS));
    }

    private static String lastLine(String output) {
        return output.lines().reduce((_, later) -> later).orElse("");
    }

    record Succeeded(String output) implements HostReply {}

    /// Any reply but success.
    sealed interface Failure extends HostReply {

        /// Returns the cause, with the end of the output.
        Phrase reason();

        /// Returns the cause in one line, for a place that already names the member.
        default Phrase summary() {
            return reason();
        }
    }

    /// The command has ended with a code other than 0.
    record Exited(int exitCode, String output) implements Failure {

        @Override
        public Phrase reason() {
            return Phrase.of("rollingrun.host.exit", exitCode, shortened(output));
        }

        @Override
        public Phrase summary() {
            return Phrase.of("rollingrun.host.exit", exitCode, lastLine(output));
        }
    }

    /// `ssh` has failed, rather than the command.
    record NotConnected(String destination, String output) implements Failure {

        private static final Pattern REJECTION =
                Pattern.compile("Permission denied \\(|Too many authentication failures");

        /// Matches the messages after which `ssh` prints others that only tell the consequence.
        private static final Pattern CAUSE =
                Pattern.compile(
                        REJECTION.pattern()
                                + "|Host key for .* has changed|Host key verification failed|open failed: "
                                + "|ssh: connect to host|Could not resolve hostname|Bad configuration option");

        /// Returns whether a host has rejected the user or the key. Repeating that can get the user
        /// banned.
        public boolean isRejection() {
            return REJECTION.matcher(output).find();
        }

        @Override
        public Phrase reason() {
            return Phrase.of("rollingrun.host.ssh", destination, shortened(output));
        }

        @Override
        public Phrase summary() {
            var cause = output.lines().filter(CAUSE.asPredicate()).findFirst();
            return Phrase.of(
                    "diagnosis.host.ssh", shortened(cause.orElseGet(() -> lastLine(output))));
        }
    }

    /// The login has worked, but the command was not run: the account has no shell, or `sudo` has
    /// refused.
    record Refused(Phrase reason) implements Failure {}

    /// The program `ssh` cannot be started on this computer.
    record SshMissing() implements Failure {

        @Override
        public Phrase reason() {
            return Phrase.of("services.sshMissing");
        }
    }

    /// The member is handled by hand, or has no usable destination.
    record NoAccess(String member) implements Failure {

        @Override
        public Phrase reason() {
            return Phrase.of("rollingrun.obstacle.destination", member);
        }

        @Override
        public Phrase summary() {
            return Phrase.of("diagnosis.host.noAccess");
        }
    }

    /// The host responds, but has no database that tells to which member it belongs.
    record Unidentified(String stateDirectory) implements Failure {

        @Override
        public Phrase reason() {
            return Phrase.of("rollingrun.host.unidentified", stateDirectory);
        }
    }

    /// The host cannot be used for another reason: it lies off the route, has not answered in time,
    /// or belongs to another member.
    record Unusable(Phrase reason) implements Failure {}
}
