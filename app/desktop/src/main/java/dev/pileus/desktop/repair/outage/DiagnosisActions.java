package dev.pileus.desktop.repair.outage;

import dev.pileus.desktop.actions.Action;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.cluster.ClusterStatus;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.desktop.repair.DaemonActions;
import dev.pileus.desktop.repair.RepairActions;
import dev.pileus.desktop.shell.Shell;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.repair.diagnosis.ClusterDiagnosis;
import dev.pileus.model.repair.diagnosis.DiagnosisService;
import dev.pileus.model.repair.diagnosis.MemberDiagnosis;
import dev.pileus.model.repair.evidence.HostReading;
import dev.pileus.model.repair.outage.ClusterOutage;
import dev.pileus.model.repair.outage.OutageMap;
import dev.pileus.model.repair.wayout.WayOut;
import dev.pileus.model.text.Phrase;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;

/// Offers the diagnosis of the cluster and of its members, and proposes the ways out. FX thread
/// only.
final class DiagnosisActions implements DiagnosisDialog.Commands {
    private final ClusterContext context;
    private final Shell shell;
    private final DiagnosisSession session;
    private final ObservableValue<Optional<OutageMap>> outage;
    private Lifetime planning = new Lifetime();

    DiagnosisActions(
            ClusterContext context,
            DiagnosisSession session,
            ObservableValue<Optional<OutageMap>> outage) {
        this.context = context;
        this.shell = context.shell();
        this.session = session;
        this.outage = outage;
    }

    void offer() {
        context.offer(
                Action.of(
                                ClusterStatus.DIAGNOSE,
                                Phrase.of("outage.diagnose"),
                                MaterialDesignH.HEART_PULSE,
                                subject ->
                                        subject instanceof Entity.Console
                                                && Quorum.of(context.image()).state()
                                                        != Quorum.State.STANDALONE,
                                _ -> open(""))
                        .needs(Right.NONE));
        context.offer(
                Action.of(
                                ClusterStatus.DIAGNOSE_MEMBER,
                                Phrase.of("outage.why"),
                                MaterialDesignH.HEART_PULSE,
                                subject ->
                                        subject instanceof Entity.Member
                                                && mayBeDown(subject.name()),
                                member -> open(member.name()))
                        .in(Action.Section.OPEN));
    }

    private boolean mayBeDown(String name) {
        return outage.getValue().isPresent()
                || context.image().member(name).filter(ClusterOutage::isDown).isPresent();
    }

    /// Asks afresh, except during an outage, when the diagnosis is kept recent anyway.
    private void open(String member) {
        if (outage.getValue().isEmpty()) {
            session.clear();
            session.askAbout(member);
        }
        explain(
                outage.getValue()
                        .flatMap(map -> map.diagnosed(member))
                        .map(MemberDiagnosis::name)
                        .orElse(member));
    }

    @Override
    public void explain(String member) {
        session.state()
                .getValue()
                .diagnosis()
                .filter(ClusterDiagnosis::complete)
                .flatMap(known -> known.member(member))
                .filter(asked -> asked.reading().host().equals(HostReading.UNASKED))
                .ifPresent(_ -> session.askAbout(member));
        shell.dialog().set(Optional.of(new DiagnosisDialog(shell, session, member, this)));
    }

    @Override
    public void visit(String action) {
        var origin = shell.dialog().get();
        context.visit(
                action,
                () -> {
                    shell.dialog().set(origin);
                    session.ask();
                });
    }

    @Override
    public void take(WayOut way) {
        if (context.plans().refuseIfReadOnly()) {
            return;
        }
        if (way.kind() == WayOut.Kind.RESTART) {
            // As a request, it is refused while other work holds the member.
            new DaemonActions(context).restart(way.members().getFirst());
            return;
        }
        var diagnosis = session.state().getValue().diagnosis().orElseThrow();
        var sources = context.plans().sources();
        planning.close();
        planning = context.lifetime().child();
        planning.atEnd(shell.await(Phrase.of("outage.planning"))::close);
        context.tasks()
                .start(
                        "plan a way out",
                        planning,
                        () -> way.plan(DiagnosisService.of(sources), diagnosis),
                        plan -> {
                            planning.close();
                            RepairActions.propose(plan, context);
                        },
                        failure -> {
                            planning.close();
                            context.report(failure);
                        });
    }
}
