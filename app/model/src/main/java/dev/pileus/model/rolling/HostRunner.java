package dev.pileus.model.rolling;

import dev.pileus.model.rolling.MemberRun.Step;
import dev.pileus.model.text.Phrase;

/// Runs the shell commands of a rolling maintenance on the members' hosts. Every call blocks for a
/// limited time.
interface HostRunner {

    /// One attempt of a step on one host.
    record HostJob(RunState run, MemberRun member, Step step) {
        int attempt() {
            return member.state(step).attempt();
        }
    }

    /// A host's reply to an identity check or a boot id query.
    sealed interface Reply {
        /// The query has succeeded on the member's host; the text is the boot id if that was
        /// requested.
        record Fine(String text) implements Reply {}

        /// The host cannot be queried (no SSH destination, no shell or no answer), the command has
        /// failed, or the host belongs to another member.
        record Trouble(Phrase why) implements Reply {}

        /// The host responds, but the member to which it belongs cannot be determined.
        record Unidentified(Phrase why) implements Reply {}
    }

    /// The state of a background command, as recorded on its host.
    sealed interface JobState {
        record Absent() implements JobState {}

        record Running() implements JobState {}

        /// The command has ended; the output is only its last lines.
        record Ended(int exitCode, String output) implements JobState {}

        record Unreachable(Phrase why) implements JobState {}
    }

    /// Checks that commands reach the host of this member, and no other.
    Reply identify(RollingRequest request, MemberRun member);

    Reply bootId(RollingRequest request, MemberRun member);

    /// Starts a command in the background, detached from the SSH connection, unless the host has
    /// already started this attempt.
    JobState start(HostJob job);

    JobState poll(HostJob job);

    /// Runs a script that changes nothing, and returns its output.
    Reply run(RollingRequest request, MemberRun member, String script);
}
