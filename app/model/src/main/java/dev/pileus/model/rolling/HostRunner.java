package dev.pileus.model.rolling;

import dev.pileus.model.rolling.MemberRun.Step;
import dev.pileus.model.text.Phrase;

/// What a run does on the members' hosts. Every call blocks for a limited time.
interface HostRunner {

    /// One attempt of a step on one host.
    record HostJob(RunState run, MemberRun member, Step step) {
        int attempt() {
            return member.state(step).attempt();
        }
    }

    /// What a host has answered.
    sealed interface Reply {
        /// The host is the member's; the text is its boot id where that was asked for.
        record Fine(String text) implements Reply {}

        /// The host cannot be asked, has failed, or is another member's.
        record Trouble(Phrase why) implements Reply {}

        /// The host answers, but does not show whose it is.
        record Unidentified(Phrase why) implements Reply {}
    }

    /// How far a job has come, by the host's own record.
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

    /// Starts a job apart from the connection, unless the host has started it before.
    JobState start(HostJob job);

    JobState poll(HostJob job);
}
