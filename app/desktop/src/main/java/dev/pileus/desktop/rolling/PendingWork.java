package dev.pileus.desktop.rolling;

import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import java.util.List;

/// What some members wait for, with which the wizard of a rolling maintenance opens.
public record PendingWork(Kind kind, List<String> members) {
    public PendingWork {
        members = List.copyOf(members);
    }

    public enum Kind {
        REBOOT,
        /// Updates that leave the daemon as it is, so that the other members are not concerned.
        PACKAGES,
        /// Updates that include the daemon, which all members must get together.
        DAEMON
    }

    /// Chooses the job in a new wizard. Packages are upgraded by the command that an update runs
    /// before each reboot, where the package format has one.
    void fill(RollingWorkflow.Draft wizard) {
        wizard.job()
                .kind
                .set(
                        switch (kind) {
                            case REBOOT -> Job.REBOOT;
                            case PACKAGES -> Job.COMMAND;
                            case DAEMON -> Job.UPDATE_AND_REBOOT;
                        });
        if (kind == Kind.PACKAGES) {
            wizard.job().evacuate.set(true);
            wizard.hosts().template(Step.COMMAND).set(wizard.hosts().otherPackages.get());
        }
    }
}
