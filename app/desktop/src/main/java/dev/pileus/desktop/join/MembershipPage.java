package dev.pileus.desktop.join;

import dev.pileus.desktop.change.Proposal;
import dev.pileus.model.join.MembershipPlan;

/// A page of the wizard for a checked join or a replacement, with what was read for it.
sealed interface MembershipPage {
    record NewServer() implements MembershipPage {}

    record OwnSettings(OwnKeyInputs.Offers offers) implements MembershipPage {}

    /// The results of the checks.
    ///
    /// @param proposal leads to the review of the same plan
    record Checks(MembershipPlan plan, Proposal proposal) implements MembershipPage {
        boolean havePassed() {
            return plan.obstacles().isEmpty();
        }
    }

    /// Where the instances and volumes of a replaced member come back from.
    record ItsData(Checks checks) implements MembershipPage {}
}
