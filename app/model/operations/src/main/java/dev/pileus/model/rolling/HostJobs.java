package dev.pileus.model.rolling;

import dev.pileus.model.hosts.HostReply;
import dev.pileus.model.hosts.Hosts;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RunState;
import dev.pileus.model.text.Phrase;

/// Runs the steps of a rolling maintenance as background jobs on the members' hosts. Every call
/// blocks for a limited time.
interface HostJobs {

    /// One attempt of a step on one host.
    record HostJob(RunState run, MemberRun member, Step step) {
        int attempt() {
            return member.state(step).attempt();
        }
    }

    /// The state of a background command, as recorded on its host.
    sealed interface JobState {
        record Absent() implements JobState {}

        record Running() implements JobState {}

        /// The command has ended; the output is only its last lines.
        record Ended(int exitCode, String output) implements JobState {}

        record Unreachable(Phrase why) implements JobState {}
    }

    /// Returns the hosts, as the request's access reaches them.
    Hosts hosts(RollingRequest request);

    /// Reads a text that changes with each boot of a member's host.
    HostReply bootId(RollingRequest request, MemberRun member);

    /// Starts a command in the background, detached from the SSH connection, unless the host has
    /// already started this attempt.
    JobState start(HostJob job);

    JobState poll(HostJob job);
}
