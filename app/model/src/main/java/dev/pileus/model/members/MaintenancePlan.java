package dev.pileus.model.members;

import dev.pileus.model.change.DataIdentity;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlanSheet;
import dev.pileus.model.change.PlanSheet.State;
import dev.pileus.model.change.PlannedChange;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.forecast.maintenance.Plan;
import dev.pileus.model.forecast.maintenance.ReleasedForecasts;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The evacuation or restore of a member, with one row per instance. The server runs it as a single
/// operation, which the activity pane already shows.
///
/// @param domain the member's new failure domain; empty to keep the current one
/// @param ceph whether the member is evacuated while its Ceph daemons keep running
public record MaintenancePlan(Plan plan, StockCommands commands, String domain, boolean ceph)
        implements PlannedChange {
    public MaintenancePlan(Plan plan, StockCommands commands, String domain) {
        this(plan, commands, domain, false);
    }

    public MaintenancePlan(Plan plan, StockCommands commands) {
        this(plan, commands, "");
    }

    @Override
    public PlanSheet sheet(Messages messages) {
        return decoded().sheet(messages);
    }

    @Override
    public List<Remark> verdicts() {
        return decoded().verdicts();
    }

    @Override
    public List<Remark> cautions() {
        return decoded().cautions();
    }

    @Override
    public List<Effect> effects(ClusterImage image) {
        return decoded().effects(image);
    }

    @Override
    public List<Remark> obstacles() {
        return decoded().obstacles();
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return decoded().acknowledgement();
    }

    @Override
    public List<DataIdentity> destroys(ClusterImage image) {
        return decoded().destroys(image);
    }

    @Override
    public boolean isDestructive() {
        return decoded().isDestructive();
    }

    @Override
    public boolean isNoticed() {
        return true;
    }

    @Override
    public Map<Object, State> states(ClusterImage now) {
        return decoded().states(now);
    }

    @Override
    public Outcome run(StepContext context, Progress progress) {
        return decoded().run(context, progress);
    }

    private MemberMaintenance decoded() {
        return new MemberMaintenance(ReleasedForecasts.decode(plan), commands, domain, ceph);
    }
}
