package dev.pileus.model.rolling.plan;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.rolling.state.Gate;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RunBaseline;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Optional;

/// The preview of a rolling maintenance, computed from one reading of the cluster. The run checks
/// everything again from fresh data, and pauses for any caution that the preview did not show.
///
/// @param turns in the expected order; empty for an update without reboots
/// @param checks the current results of the first step's preconditions
/// @param obstacles why the run cannot start
/// @param cautions must be shown before the start
/// @param notes how the database is backed up, how a reboot is proven, which domains are split
/// @param acknowledgement a statement that must be ticked before the start
/// @param baseline the warnings that the administrator accepts by starting this plan
public record RollingPlan(
        RollingRequest request,
        List<Turn> turns,
        List<MemberRun> members,
        List<Gate> checks,
        List<Remark> obstacles,
        List<Remark> cautions,
        List<Remark> notes,
        Optional<Phrase> acknowledgement,
        RunBaseline baseline) {

    public RollingPlan {
        turns = List.copyOf(turns);
        members = List.copyOf(members);
        checks = List.copyOf(checks);
        obstacles = List.copyOf(obstacles);
        cautions = List.copyOf(cautions);
        notes = List.copyOf(notes);
    }

    /// Members that are out of service together.
    ///
    /// @param domain their failure domain
    /// @param split whether more members of the domain would go along if quorum and capacity
    ///   allowed it
    public record Turn(List<String> members, String domain, boolean split) {
        public Turn {
            members = List.copyOf(members);
        }
    }

    /// Computes a plan without asking a server. It forecasts the evacuations of the first members,
    /// so call it in the background. `RollingRunner#plan` does the same with fresh data.
    public static RollingPlan of(RollingRequest request, ClusterImage image) {
        return new RollingPlanner(request, RunSurvey.of(image)).plan();
    }

    public boolean canStart() {
        return obstacles.isEmpty();
    }
}
