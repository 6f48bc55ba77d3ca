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

/// Recovers from the loss of quorum: makes the member that was inspected last the only voter.
///
/// @param copy the file name of the database backup
/// @param prober probes the members once more before the daemon is stopped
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
        var purpose = new ArrayList<Phrase>(List.of(Phrase.of("repair.survivor.purpose", name())));
        diagnosis.alternative().map(Remark::headline).ifPresent(purpose::addFirst);
        return List.of(
                name(),
                aftermath(),
                commands().stateDirectory() + "/" + copy,
                new Phrase.Joined(" ", purpose));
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
        cautions.addAll(RepairSteps.instancesStop(commands(), Phrase.verbatim(name())));
        var others = diagnosis.othersWithCopy(true);
        if (!others.isEmpty() && commands().product() != Product.PILEUS) {
            cautions.add(
                    new Remark(
                            Tone.CAUTION,
                            Phrase.of("repair.others", String.join(", ", others)),
                            otherSurvivors(commands())));
        }
        return cautions;
    }

    /// Returns the product's advice on what to do with the other surviving database members when
    /// one member is recovered from a lost quorum, such as stopping their daemons first.
    static Phrase otherSurvivors(AdminCommands commands) {
        return Phrase.of(
                switch (commands.product()) {
                    case LXD -> "repair.others.lxd";
                    case INCUS, UNKNOWN -> "repair.others.incus";
                    case PILEUS -> "repair.others.pileus";
                });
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

    /// Returns the instruction for dealing with the lost members, which could otherwise elect a
    /// second leader.
    private Phrase aftermath() {
        var lost = lostMembers();
        return lost.isEmpty()
                ? Phrase.of("repair.lost.any")
                : Phrase.of("repair.lost", String.join(", ", lost));
    }

    @Override
    public List<Step> steps() {
        return List.of(
                check(),
                RepairSteps.on(survivor(), "stop", commands().stop()),
                RepairSteps.on(survivor(), "backUp", commands().backUp(copy)),
                recover(),
                start(),
                RepairSteps.step(
                        name(),
                        "verify",
                        "",
                        new RepairSteps.Verify(List.of(), diagnosis.latest())));
    }

    /// Runs the recovery. If a failure or a cancellation ends it while the daemon is stopped,
    /// starts the daemon again. The outcome says whether the daemon runs.
    @Override
    public Outcome run(StepContext context, Progress progress) {
        var outcome = StepPlan.super.run(context, new RepairProgress(progress, recover()));
        if (outcome.isDone()) {
            return recovered(outcome, context.server());
        }
        if (!RepairProgress.isDone(outcome, check())) {
            return outcome;
        }
        var state = new ArrayList<Phrase>();
        if (!RepairProgress.isDone(outcome, start())) {
            boolean startFailed = outcome.states().containsKey(start()) && !progress.isStopped();
            state.add(
                    !startFailed && RepairSteps.succeeds(survivor(), commands().start())
                            ? Phrase.of("repair.restarted", name())
                            : Phrase.of("repair.leftStopped", name(), commands().start()));
        }
        if (RepairProgress.isDone(outcome, recover())) {
            state.add(Phrase.of("repair.recovered", name()));
            state.add(aftermath());
            markLost(context.server()).ifPresent(state::add);
        }
        return RepairProgress.saying(outcome, state);
    }

    /// Reports success as a caution, because the lost members remain to be removed.
    private Outcome recovered(Outcome outcome, ServerApi server) {
        var next = new ArrayList<Phrase>();
        if (RepairSteps.isUnreachable(server)) {
            next.add(Phrase.of("repair.reconnect", name()));
        }
        markLost(server).ifPresent(next::add);
        return new Outcome(
                true,
                List.of(new Remark(Tone.CAUTION, text("done"), new Phrase.Joined(" ", next))),
                outcome.states(),
                outcome.followUp());
    }

    private Optional<Phrase> markLost(ServerApi server) {
        return LeftOutMarks.write(server, diagnosis.othersWithCopy(false), survivor());
    }

    private Step check() {
        return RepairSteps.step(
                name(),
                "stillLost",
                "",
                new StillLost(
                        diagnosis.counted(),
                        diagnosis.configurations(),
                        prober,
                        RepairEffects.ofRecovery(diagnosis, survivor())));
    }

    private Step recover() {
        return RepairSteps.on(survivor(), "recover", commands().recover());
    }

    private Step start() {
        return RepairSteps.on(survivor(), "start", commands().start());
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
    /// Fails if a majority answers or may answer, or if the cluster has a leader.
    private record StillLost(
            List<DatabaseMember> members,
            List<List<DatabaseMember>> configurations,
            Function<List<DatabaseMember>, Probes> prober,
            List<Effect> ofRepair)
            implements Task {
        @Override
        public List<Effect> effects(ClusterImage image) {
            return ofRepair;
        }

        @Override
        public void run(StepContext context) {
            var server = context.server();
            var probes =
                    prober.equals(NETWORK)
                            ? AnsweringMembers.probeOver(server.route(), members)
                            : prober.apply(members);
            var answering = probes.certificates();
            if (configurations.stream()
                    .anyMatch(nodes -> AnsweringMembers.quorum(nodes, answering).holds())) {
                throw new FailedException(Phrase.of("repair.answersAgain"));
            }
            if (!members.stream().map(DatabaseMember::name).allMatch(probes.probed()::contains)) {
                throw new FailedException(Phrase.of("repair.proxyFails"));
            }
            if (hasLeader(server)) {
                throw new FailedException(Phrase.of("repair.hasLeader"));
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
