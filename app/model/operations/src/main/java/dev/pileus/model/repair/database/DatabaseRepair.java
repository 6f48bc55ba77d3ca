package dev.pileus.model.repair.database;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.Product;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.hosts.AdminCommands;
import dev.pileus.model.repair.AnsweringMembers;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.repair.AnsweringMembers.Probes;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Recovers from the loss of quorum: makes the member that was inspected last the only voter, while
/// the daemons of all [SurvivingMembers] are stopped.
///
/// @param copy the file name of the database backup
/// @param prober probes the members before the daemons are stopped, and before the recovery
public record DatabaseRepair(
        Diagnosis diagnosis, String copy, Function<List<DatabaseMember>, Probes> prober)
        implements StepPlan {
    /// The default prober, which a run replaces by one that takes its connection's route.
    private static final Function<List<DatabaseMember>, Probes> NETWORK = AnsweringMembers::probe;

    public DatabaseRepair {
        if (diagnosis.latest().isEmpty()) {
            throw new IllegalArgumentException("A recovery needs an inspected member");
        }
    }

    public DatabaseRepair(Diagnosis diagnosis, String copy) {
        this(diagnosis, copy, NETWORK);
    }

    @Override
    public boolean changesHosts() {
        return true;
    }

    @Override
    public String key() {
        return "repair.survivor.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(name(), commands().stateDirectory() + "/" + copy);
    }

    @Override
    public boolean isDestructive() {
        return true;
    }

    @Override
    public List<Remark> obstacles() {
        if (diagnosis.recipes().contains(new Recipe.Recover(name()))) {
            return List.of();
        }
        return List.of(
                new Remark(
                        Tone.DANGER,
                        survivor().hasCopy()
                                ? Phrase.of("repair.notLost")
                                : Phrase.of("repair.advice.noCopy", name())));
    }

    @Override
    public List<Remark> cautions() {
        var cautions = new ArrayList<>(RepairSteps.unverified(survivor()));
        diagnosis.alternative().ifPresent(cautions::addFirst);
        var advice = SurvivorAdvice.of(diagnosis);
        if (advice.hasDoubtsAbout(name())) {
            cautions.add(advice.remark(name()));
        }
        var survivors = survivors();
        cautions.addAll(
                RepairSteps.instancesStop(
                        commands(), Phrase.verbatim(String.join(", ", survivors.names()))));
        survivors
                .stopByHand()
                .ifPresent(byHand -> {
                    cautions.add(byHand);
                    cautions.addAll(diagnosis.failedInspections());
                });
        if (commands().product() == Product.LXD && survivors.names().size() > 1) {
            cautions.add(Remark.caution("repair.others.lxd"));
        }
        return cautions;
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        var lost = lostMembers();
        return Optional.of(
                lost.isEmpty()
                        ? Phrase.of("repair.survivor.acknowledgement.none")
                        : Phrase.of("repair.survivor.acknowledgement", String.join(", ", lost)));
    }

    /// Returns the names of the members that must be replaced or removed after the repair.
    public List<String> lostMembers() {
        return diagnosis.othersWithCopy(false);
    }

    /// Returns the names of the members whose daemons are stopped during the repair.
    public List<String> interruptedMembers() {
        return survivors().names();
    }

    @Override
    public List<Step> steps() {
        var reached = survivors().reached();
        var steps =
                new ArrayList<>(
                        List.of(
                                check(),
                                RepairSteps.onAll(reached, "stop", AdminCommands::stop),
                                RepairSteps.onAll(reached, "backUp", own -> own.backUp(copy)),
                                RepairSteps.step(
                                        RepairSteps.names(reached),
                                        "stopped",
                                        "",
                                        new StillLost(this, true)),
                                recover(),
                                start(),
                                verify(List.of())));
        var others = survivors().others();
        if (!others.isEmpty()) {
            steps.add(startOthers());
            steps.add(verify(others));
        }
        return List.copyOf(steps);
    }

    /// Runs the recovery. If a failure or a cancellation ends it while daemons are stopped, starts
    /// them again. The outcome says which run, and how to start the others.
    @Override
    public Outcome run(StepContext context, Progress progress) {
        var outcome = StepPlan.super.run(context, new RepairProgress(progress, recover()));
        if (outcome.isDone()) {
            return recovered(outcome, context.server());
        }
        if (!RepairProgress.isDone(outcome, check())) {
            return outcome;
        }
        var survivors = survivors();
        var state = new ArrayList<Phrase>();
        if (!RepairProgress.isDone(outcome, start())) {
            boolean startFailed = outcome.states().containsKey(start()) && !progress.isStopped();
            state.addAll(
                    startFailed
                            ? List.of(SurvivingMembers.leftStopped(List.of(survivor())))
                            : SurvivingMembers.startAgain(List.of(survivor())));
        }
        if (!RepairProgress.isDone(outcome, startOthers())) {
            state.addAll(SurvivingMembers.startAgain(survivors.others()));
        }
        survivors.startByHand().ifPresent(state::add);
        if (RepairProgress.isDone(outcome, recover())) {
            state.add(Phrase.of("repair.recovered", name()));
            state.add(RepairSteps.aftermath(lostMembers()).sentences());
            markLost(context.server()).ifPresent(state::add);
        }
        return RepairProgress.saying(outcome, state);
    }

    /// Reports success as a caution of one line, followed by the list of what is left to do.
    private Outcome recovered(Outcome outcome, ServerApi server) {
        var survivors = survivors();
        var tasks = new ArrayList<Remark>();
        if (RepairSteps.isUnreachable(server)) {
            tasks.add(Remark.caution("repair.reconnect", name()));
        }
        survivors.startByHand().ifPresent(start -> tasks.add(new Remark(Tone.CAUTION, start)));
        tasks.add(RepairSteps.aftermath(lostMembers()));
        if (commands().stopsInstances()) {
            tasks.add(Remark.caution("repair.runAgain", RepairSteps.names(survivors.reached())));
        }
        var remarks = new ArrayList<>(tasks);
        var left = Phrase.of("repair.survivor.left", tasks.size());
        remarks.addFirst(new Remark(Tone.CAUTION, text("done"), left));
        markLost(server).ifPresent(unmarked -> remarks.add(new Remark(Tone.NEUTRAL, unmarked)));
        remarks.add(new Remark(Tone.NEUTRAL, text("backup")));
        return new Outcome(true, remarks, outcome.states(), outcome.followUp());
    }

    private Optional<Phrase> markLost(ServerApi server) {
        return LeftOutMarks.write(server, diagnosis.othersWithCopy(false), survivor());
    }

    private Step check() {
        return RepairSteps.step(
                RepairSteps.names(survivors().reached()),
                "stillLost",
                "",
                new StillLost(this, false));
    }

    private Step recover() {
        return RepairSteps.on(survivor(), "recover", commands().recover());
    }

    private Step start() {
        return RepairSteps.on(survivor(), "start", commands().start());
    }

    private Step startOthers() {
        return RepairSteps.onAll(survivors().others(), "start", AdminCommands::start);
    }

    private Step verify(List<Inspection> returning) {
        return RepairSteps.step(
                returning.isEmpty() ? name() : RepairSteps.names(returning),
                returning.isEmpty() ? "verify" : "return",
                "",
                new RepairSteps.Verify(List.of(), diagnosis.latest(), returning));
    }

    private SurvivingMembers survivors() {
        return SurvivingMembers.of(diagnosis);
    }

    private Inspection survivor() {
        return diagnosis.inspections().getLast();
    }

    private String name() {
        return survivor().member();
    }

    private AdminCommands commands() {
        return survivor().commands();
    }

    /// Checks that the quorum is still lost, since members may have been started after planning.
    /// Fails if a majority answers or may answer, or if a daemon answers that must not run.
    ///
    /// @param afterStop false before the daemons are stopped, when it also asks the cluster for a
    ///   leader and identifies the hosts
    private record StillLost(DatabaseRepair plan, boolean afterStop) implements Task {

        @Override
        public List<Effect> effects(ClusterImage image) {
            return afterStop
                    ? List.of()
                    : RepairEffects.ofRecovery(plan.diagnosis, plan.survivors());
        }

        @Override
        public void run(StepContext context) {
            var server = context.server();
            var diagnosis = plan.diagnosis;
            var members = diagnosis.counted();
            var probes =
                    plan.prober.equals(NETWORK)
                            ? AnsweringMembers.probeOver(server.route(), members)
                            : plan.prober.apply(members);
            var answering = probes.certificates();
            if (diagnosis.configurations().stream()
                    .anyMatch(nodes -> AnsweringMembers.quorum(nodes, answering).holds())) {
                throw new FailedException(Phrase.of("repair.answersAgain"));
            }
            if (!members.stream().map(DatabaseMember::name).allMatch(probes.probed()::contains)) {
                throw new FailedException(Phrase.of("repair.proxyFails"));
            }
            requireSilence(plan.lostMembers(), probes, "repair.lostAnswers");
            var survivors = plan.survivors();
            requireSilence(survivors.byHand(), probes, "repair.stillRuns");
            if (afterStop) {
                requireSilence(
                        survivors.others().stream().map(Inspection::member).toList(),
                        probes,
                        "repair.stillRuns");
            } else if (hasLeader(server)) {
                throw new FailedException(Phrase.of("repair.hasLeader"));
            } else {
                RepairSteps.onEach(
                        survivors.reached(),
                        member ->
                                RepairSteps.naming(
                                        member.member(), () -> member.requireSameHost(members)));
            }
        }

        private void requireSilence(List<String> members, Probes probes, String key) {
            var answering = members.stream().filter(probes::answers).toList();
            if (!answering.isEmpty()) {
                throw new FailedException(
                        Phrase.of(key, String.join(", ", answering), plan.commands().stop()));
            }
        }

        private static boolean hasLeader(ServerApi server) {
            try {
                return server.within(AnsweringMembers.SHORT).members().list().stream()
                        .anyMatch(ClusterMember::isLeader);
            } catch (ClientException unreadable) {
                return false;
            }
        }
    }
}
