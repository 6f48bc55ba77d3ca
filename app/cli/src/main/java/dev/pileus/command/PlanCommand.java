package dev.pileus.command;

import dev.pileus.api.Project;
import dev.pileus.model.balance.BalanceLimits;
import dev.pileus.model.balance.Balancer;
import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.cluster.state.HeldMemory;
import dev.pileus.model.cluster.work.WorkRecords;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.forecast.RestoreMode;
import dev.pileus.model.forecast.move.MoveMark;
import dev.pileus.model.instances.InstanceRequest;
import dev.pileus.model.instances.mover.FinishMoveRequest;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.members.ReleaseWorkRequest;
import dev.pileus.model.repair.wayout.DaemonRestartRequest;
import dev.pileus.model.rolling.report.RunWords;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/// `pileus plan`: the changes that can be planned on the command line.
@Command(
        name = "plan",
        description =
                "Prints what a change would do, or saves it for pileus apply. Changes nothing.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            PlanCommand.Evacuate.class,
            PlanCommand.Restore.class,
            PlanMembershipCommand.Join.class,
            PlanMembershipCommand.Replace.class,
            PlanCommand.Remove.class,
            PlanCommand.RestartDaemon.class,
            PlanCommand.Move.class,
            PlanCommand.FinishMove.class,
            PlanCommand.Release.class,
            PlanCommand.Balance.class,
            PlanPowerCommand.Shutdown.class,
            PlanPowerCommand.Startup.class,
            PlanCertificateCommand.class,
            PlanMemberCertificateCommand.class,
            PlanAcmeCommand.class
        })
final class PlanCommand {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "print this text, and exit")
    boolean help;

    /// The base of the commands that plan the maintenance of one member or several.
    abstract static class MembersCommand extends PlanningCommand {
        @Parameters(paramLabel = "MEMBER", arity = "0..*", description = "the members")
        List<String> names = new ArrayList<>();

        @Option(
                names = "--domain",
                paramLabel = "NAME",
                description = "the members of a failure domain; may be repeated")
        List<String> domains = new ArrayList<>();

        @Override
        void prepare(ConnectOptions options, Invocation invocation) {
            if (names.isEmpty() && domains.isEmpty()) {
                throw new CommandFailure(
                        Phrase.of("command.plan.whichMembers"), CommandFailure.USAGE);
            }
        }

        List<String> members(ClusterImage image) {
            var members = new LinkedHashSet<String>();
            names.forEach(name -> members.add(known(name, image)));
            domains.forEach(domain -> members.addAll(MemberSelection.ofDomain(domain, image)));
            return List.copyOf(members);
        }
    }

    @Command(
            name = "evacuate",
            description = "Plans moving or stopping the instances of members for maintenance.")
    static final class Evacuate extends MembersCommand {
        @Option(
                names = "--mode",
                paramLabel = "MODE",
                converter = Modes.class,
                completionCandidates = Modes.class,
                description = "what to do with all instances: ${COMPLETION-CANDIDATES}")
        EvacuationMode mode = EvacuationMode.AUTOMATIC;

        @Option(
                names = "--leave",
                paramLabel = "[PROJECT/]INSTANCE",
                description =
                        "leave this instance stopped, instead of copying its local volumes; repeatable")
        List<String> staying = new ArrayList<>();

        @Override
        PlanRequest request(ConnectedCluster cluster, ClusterImage image) {
            var members = members(image);
            var keys = staying.stream().map(typed -> resident(typed, members, image)).toList();
            return MemberRequest.evacuation(members, mode, keys);
        }

        private static InstanceKey resident(
                String typed, List<String> members, ClusterImage image) {
            var parts = typed.split("/", 2);
            var key =
                    parts.length == 2
                            ? new InstanceKey(parts[0], parts[1])
                            : new InstanceKey(Project.DEFAULT, typed);
            if (image.instance(key).filter(found -> members.contains(found.location())).isEmpty()) {
                throw new CommandFailure(
                        Phrase.of(
                                "command.plan.notOnMember",
                                key.title(),
                                String.join(", ", members)));
            }
            return key;
        }
    }

    @Command(name = "restore", description = "Plans the end of the maintenance of members.")
    static final class Restore extends MembersCommand {
        @Option(
                names = "--mode",
                paramLabel = "everything|skip",
                description = "bring the instances back, or leave them where they are (everything)")
        RestoreMode mode = RestoreMode.EVERYTHING;

        @Override
        PlanRequest request(ConnectedCluster cluster, ClusterImage image) {
            return MemberRequest.restore(members(image), mode);
        }
    }

    @Command(
            name = "remove",
            description = "Plans removing a member; by force if it does not answer.")
    static final class Remove extends PlanningCommand {
        @Parameters(paramLabel = "MEMBER", description = "the member to remove")
        String member = "";

        @Override
        PlanRequest request(ConnectedCluster cluster, ClusterImage image) {
            return new MemberRequest.Remove(known(member, image));
        }
    }

    @Command(
            name = "restart-daemon",
            description =
                    "Plans restarting a member's daemon, also one that hangs. Needs host access.")
    static final class RestartDaemon extends PlanningCommand {

        @Parameters(paramLabel = "MEMBER", description = "the member whose daemon is restarted")
        String member = "";

        @Override
        PlanRequest request(ConnectedCluster cluster, ClusterImage image) {
            return new DaemonRestartRequest(known(member, image));
        }
    }

    @Command(name = "move", description = "Plans moving instances to a member.")
    static final class Move extends PlanningCommand {
        @Parameters(paramLabel = "INSTANCE", arity = "1..*", description = "the instances to move")
        List<String> instances = new ArrayList<>();

        @Option(
                names = {"--to", "--target"},
                paramLabel = "MEMBER",
                required = true,
                description = "the member that gets them")
        String member = "";

        @Mixin private final ProjectOption project = new ProjectOption();

        @Override
        PlanRequest request(ConnectedCluster cluster, ClusterImage image) {
            var chosen = project.of(cluster);
            ClusterReading.require(image, Part.INSTANCES);
            var keys =
                    instances.stream()
                            .distinct()
                            .map(name -> new InstanceKey(chosen, name))
                            .toList();
            for (var key : keys) {
                if (image.instance(key).isEmpty()) {
                    throw new CommandFailure(
                            Phrase.of("command.plan.noInstance", key.name(), chosen));
                }
            }
            return new InstanceRequest.Move(keys, known(member, image));
        }
    }

    @Command(
            name = "finish-move",
            description = "Plans completing or taking back a move that has not ended.")
    static final class FinishMove extends PlanningCommand {
        @Parameters(paramLabel = "INSTANCE", description = "the instance that was being moved")
        String instance = "";

        @Mixin private final ProjectOption project = new ProjectOption();

        @Override
        PlanRequest request(ConnectedCluster cluster, ClusterImage image) {
            ClusterReading.require(image, Part.INSTANCES);
            var key = new InstanceKey(project.of(cluster), instance);
            if (MoveMark.all(image.instances()).stream()
                    .noneMatch(mark -> mark.fellows().contains(key))) {
                throw new CommandFailure(Phrase.of("command.plan.noMove", key.title()));
            }
            return new FinishMoveRequest(key);
        }
    }

    @Command(
            name = "release",
            description =
                    "Plans releasing the work of another console, which holds other work back.")
    static final class Release extends PlanningCommand {
        @Parameters(
                paramLabel = "ID",
                description = "the work, as a refusal or pileus check names it")
        String id = "";

        @Override
        PlanRequest request(ConnectedCluster cluster, ClusterImage image) {
            ClusterReading.require(image, Part.PROFILES);
            if (WorkRecords.in(image).stream().noneMatch(work -> work.id().equals(id))) {
                throw new CommandFailure(Phrase.of("command.plan.noWork", id));
            }
            return new ReleaseWorkRequest(id);
        }
    }

    static final class ProjectOption {
        @Option(
                names = "--project",
                paramLabel = "PROJECT",
                description =
                        "the project of the instances (else: that of the connection, or default)")
        String project = "";

        String of(ConnectedCluster cluster) {
            return Stream.of(project, cluster.connection().connection().project())
                    .filter(name -> !name.isEmpty())
                    .findFirst()
                    .orElse(Project.DEFAULT);
        }
    }

    @Command(
            name = "balance",
            description =
                    "Plans the moves that keep replicas apart, leave room for an evacuation and"
                            + " even out memory.")
    static final class Balance extends ConsoleCommand {
        @Mixin private final ConnectOptions connect = new ConnectOptions();
        @Mixin private final PlanOutput output = new PlanOutput();

        @Option(
                names = "--max-moves",
                paramLabel = "N",
                converter = MoveCount.class,
                description = "move at most this many instances")
        int maxMoves = BalanceLimits.DEFAULT.maxMoves();

        @Option(names = "--live-only", description = "restart no instance")
        boolean liveOnly;

        @Override
        protected int run(Invocation invocation) throws InterruptedException {
            try (var cluster = connect.openToRead(invocation)) {
                var read = ClusterReading.fresh(cluster, invocation);
                var image = ClusterReading.withIdRoom(cluster, invocation, read);
                var measured = HeldMemory.measure(cluster.connection().api(), image);
                var proposal = Balancer.propose(measured, new BalanceLimits(maxMoves, liveOnly));
                var summary =
                        new Phrase.Joined(" ", List.of(proposal.headline(), proposal.detail()));
                if (proposal.moves().isEmpty()) {
                    throw new CommandFailure(summary, ApplyCommand.REFUSED);
                }
                if (!output.isPiped()) {
                    invocation.println(summary);
                    invocation.println("");
                }
                var facts = PlanFacts.of(image, cluster.sources(invocation).remote());
                return output.save(proposal.request(), facts, cluster, invocation);
            }
        }
    }

    static final class MoveCount implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String typed) {
            if (!typed.matches("[1-9][0-9]{0,8}")) {
                throw new TypeConversionException(
                        "'" + typed + "' is not a number from 1 to 999999999");
            }
            return Integer.valueOf(typed);
        }
    }

    /// Returns the member name, or fails if it is unknown: the planner would treat a mistyped name
    /// as a member that has left.
    static String known(String member, ClusterImage image) {
        if (image.members().isEmpty()) {
            throw new CommandFailure(Phrase.of("command.plan.standalone"));
        }
        if (image.member(member).isEmpty()) {
            var names = image.members().stream().map(one -> one.name()).toList();
            throw new CommandFailure(
                    Phrase.of("command.plan.noMember", member, Phrase.firstOf(names, 10, ", ")));
        }
        return member;
    }

    /// Parses and lists the evacuation modes, spelled as in the `incus` and `lxc` clients.
    static final class Modes implements ITypeConverter<EvacuationMode>, Iterable<String> {
        @Override
        public EvacuationMode convert(String typed) {
            return Stream.of(EvacuationMode.values())
                    .filter(mode -> RunWords.word(mode).equals(typed))
                    .findFirst()
                    .orElseThrow(() ->
                            new TypeConversionException(
                                    "'" + typed + "' is not one of " + String.join(", ", this)));
        }

        @Override
        public Iterator<String> iterator() {
            return Stream.of(EvacuationMode.values()).map(RunWords::word).iterator();
        }
    }
}
