package dev.pileus.model.repair.database;

import dev.pileus.api.Product;
import dev.pileus.client.HostAddress;
import dev.pileus.model.change.Effect;
import dev.pileus.model.change.MicroCloud;
import dev.pileus.model.change.Outcome;
import dev.pileus.model.change.PlannedChange.Progress;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.hosts.AdminCommands;
import dev.pileus.model.hosts.CommandShell;
import dev.pileus.model.hosts.OwnAddress;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Writes the new addresses of all members into the Raft configuration while all are stopped.
///
/// @param shells returns the shell of the member with a new address
/// @param copy the file name of the database backup made on each member
public record AddressChange(
        NewAddresses wanted,
        Function<HostAddress, CommandShell> shells,
        AdminCommands commands,
        String copy)
        implements StepPlan {

    @Override
    public boolean changesHosts() {
        return true;
    }

    @Override
    public String key() {
        return "repair.addresses.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(members().size(), commands.stateDirectory() + "/" + copy);
    }

    @Override
    public boolean isDestructive() {
        return true;
    }

    @Override
    public List<Remark> obstacles() {
        return wanted.problem().map(problem -> new Remark(Tone.DANGER, problem)).stream().toList();
    }

    @Override
    public Optional<Phrase> acknowledgement() {
        return Optional.of(text("acknowledgement"));
    }

    @Override
    public List<Step> steps() {
        var addresses = List.copyOf(wanted.addresses().values());
        return List.of(
                check(),
                stop(),
                backUp(),
                edit(),
                start(),
                RepairSteps.step(
                        names(),
                        "verify",
                        "",
                        new RepairSteps.Verify(addresses, Optional.empty())));
    }

    /// Runs the address change. After a failure no daemon is started, since some members may have
    /// the new addresses and others the old ones; the outcome reports this.
    @Override
    public Outcome run(StepContext context, Progress progress) {
        var outcome = StepPlan.super.run(context, new RepairProgress(progress, edit()));
        if (!RepairProgress.isDone(outcome, check()) || RepairProgress.isDone(outcome, start())) {
            return outcome;
        }
        String state;
        if (RepairProgress.isDone(outcome, edit())) {
            state = "repair.addresses.stopped.edited";
        } else if (RepairProgress.isDone(outcome, backUp())) {
            state = "repair.addresses.stopped.halfway";
        } else {
            state = "repair.addresses.stopped.unchanged";
        }
        return RepairProgress.saying(outcome, List.of(Phrase.of(state, names(), commands.start())));
    }

    private Step check() {
        return RepairSteps.step(names(), "reach", "", new Check(members(), commands, copy));
    }

    private Step stop() {
        var stop = commands.stop();
        var log = Optional.of(commands).filter(own -> own.product() == Product.LXD);
        return RepairSteps.step(names(), "stop", onAll(stop), new OnEach(members(), stop, log));
    }

    private Step backUp() {
        return onEach("backUp", commands.backUp(copy));
    }

    private Step edit() {
        var list = wanted.members();
        var task = new Reconfiguration(members(), commands, list, copy);
        return switch (commands.product()) {
            case PILEUS -> onEach("edit", commands.edit(list));
            case INCUS, UNKNOWN ->
                    RepairSteps.step(names(), "edit", onAll(commands.edit(list)), task);
            case LXD ->
                    RepairSteps.step(
                            names(), "editLxd", ManualCommands.lxdScript(commands, list), task);
        };
    }

    private Step start() {
        return onEach("start", commands.start());
    }

    private Step onEach(String action, String command) {
        return RepairSteps.step(
                names(), action, onAll(command), new OnEach(members(), command, Optional.empty()));
    }

    private String onAll(String command) {
        return "# %s\n%s".formatted(names(), command);
    }

    private List<MovingMember> members() {
        var addresses = wanted.addresses();
        return wanted.raft().holders().stream()
                .filter(holder -> addresses.containsKey(holder.label()))
                .map(holder -> {
                    var address = addresses.getOrDefault(holder.label(), holder.address());
                    return new MovingMember(
                            holder, address, shells.apply(HostAddress.parse(address)));
                })
                .toList();
    }

    private String names() {
        return members().stream().map(MovingMember::name).collect(Collectors.joining(", "));
    }

    /// Runs a command on all members.
    ///
    /// @param closedLog locates the Raft log, if the command has to leave it closed
    private record OnEach(
            List<MovingMember> members, String command, Optional<AdminCommands> closedLog)
            implements Task {
        @Override
        public void run(StepContext context) {
            RepairSteps.onEach(
                    members,
                    member -> {
                        member.run(command);
                        closedLog.ifPresent(own -> Reconfiguration.requireClosedLog(member, own));
                    });
        }
    }

    /// Fails before any daemon is stopped if a member cannot be reached, or if its new address
    /// leads to the database of another member.
    private record Check(List<MovingMember> members, AdminCommands commands, String copy)
            implements Task {
        @Override
        public List<Effect> effects(ClusterImage image) {
            var names = members.stream().map(MovingMember::name).toList();
            var effects = new ArrayList<>(RepairEffects.ofStop(commands, names));
            effects.addAll(
                    MicroCloud.ofRepair(image, commands.product(), "microcloud.repair.addresses"));
            return effects;
        }

        @Override
        public void run(StepContext context) {
            RepairSteps.onEach(members, this::check);
        }

        private void check(MovingMember member) {
            member.run("ls -d " + commands.file("database"));
            var own = OwnAddress.parse(member.run(OwnAddress.command(commands)));
            if (!own.isEmpty()
                    && !own.contains(HostAddress.parse(member.address()))
                    && own.stream().noneMatch(one -> member.before().isAt(one.toString()))) {
                throw member.failure(
                        Phrase.of("repair.move.otherMember", own.iterator().next().toString()));
            }
            if (commands.product() == Product.LXD
                    && Reconfiguration.isPending(
                            member.run(Reconfiguration.pendingEdit(commands, copy)))) {
                throw member.failure(Phrase.of("repair.move.pending"));
            }
        }
    }
}
