package dev.pileus.desktop.members;

import dev.pileus.api.Instance;
import dev.pileus.api.InstanceState;
import dev.pileus.api.InstanceState.InstanceStateChange;
import dev.pileus.api.MemberStatus;
import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.desktop.i18n.Messages;
import dev.pileus.desktop.i18n.Phrase;
import dev.pileus.desktop.plan.Remark;
import dev.pileus.desktop.plan.StepPlan;
import dev.pileus.desktop.shell.Notice;
import dev.pileus.desktop.theme.Tone;
import dev.pileus.model.plan.StockCommands;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.InstanceKey;
import dev.pileus.model.store.MemberImage;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Moves instances to another member: live where that can be, else they stop meanwhile. Can be
/// taken back.
///
/// @param targets where they go: one member, or several when they go back to where they were
/// @param hindrances why it cannot be done; empty when it can
/// @param undone the moves that it takes back; empty when it takes back none
record InstanceMove(
        List<Move> moves,
        List<String> targets,
        List<Hindrance> hindrances,
        StockCommands commands,
        List<Move> undone)
        implements StepPlan {
    private static final String STATEFUL = "migration.stateful";

    InstanceMove {
        moves = List.copyOf(moves);
        targets = List.copyOf(targets);
        hindrances = List.copyOf(hindrances);
        undone = List.copyOf(undone);
    }

    enum Manner {
        /// It was stopped and stays so.
        STOPPED,
        LIVE,
        /// It stops, moves and starts again.
        RESTARTS;

        private Phrase text() {
            return Phrase.of("members.move.manner." + InstanceTexts.word(this));
        }
    }

    /// One instance, where it is now and where it goes.
    ///
    /// @param disk bytes that it uses, as far as the server tells; else 0
    record Move(InstanceKey instance, String from, String target, Manner manner, long disk) {
        /// Over a network of 1 Gbit/s.
        private static final long BYTES_PER_SECOND = 100_000_000;

        private static final Duration RESTART = Duration.ofSeconds(10);

        static Move of(Instance instance, String target) {
            var disk =
                    Optional.ofNullable(instance.state()).map(InstanceState::disk).stream()
                            .flatMap(disks -> disks.values().stream())
                            .mapToLong(InstanceState.Disk::usage)
                            .filter(usage -> usage > 0)
                            .sum();
            return new Move(
                    new InstanceKey(instance.project(), instance.name()),
                    instance.location(),
                    target,
                    InstanceMove.manner(instance),
                    disk);
        }

        /// The way back; empty when the instance has gone elsewhere since, or when the member that
        /// it came from has left the cluster.
        Optional<Move> back(ClusterImage image) {
            return image.instance(instance)
                    .filter(now -> now.location().equals(target))
                    .filter(_ -> image.member(from).isPresent())
                    .map(now -> of(now, from));
        }

        /// What is seen of it from outside.
        Phrase pause() {
            return manner == Manner.RESTARTS && disk > 0
                    ? Phrase.of(
                            "members.move.pause",
                            RESTART.plusSeconds(disk / BYTES_PER_SECOND),
                            new Phrase.Bytes(disk))
                    : manner.text();
        }
    }

    /// Names a text, and the member or instance that it is about.
    record Hindrance(String kind, String subject) {
        private static final String EPHEMERAL = "ephemeral";

        /// Whether it holds for every target.
        boolean isOfInstance() {
            return kind.equals(EPHEMERAL);
        }

        Phrase text() {
            return Phrase.of("members.move." + kind, subject);
        }
    }

    static InstanceMove of(
            ClusterImage image,
            List<InstanceKey> instances,
            String target,
            StockCommands commands) {
        var moves =
                instances.stream()
                        .flatMap(key -> image.instance(key).stream())
                        .filter(instance -> !instance.location().equals(target))
                        .map(instance -> Move.of(instance, target))
                        .toList();
        return of(image, moves, List.of(target), commands, List.of());
    }

    /// The members to which a move of these instances is possible, without a whole plan for each.
    static List<MemberImage> candidates(
            ClusterImage image, List<InstanceKey> instances, StockCommands commands) {
        // one instance stands for its member, and two members for all: one of them is not the
        // target
        var free = new HashMap<String, InstanceKey>();
        var hindered = new HashMap<String, InstanceKey>();
        for (var move : of(image, instances, "", commands).moves()) {
            var alone = of(image, List.of(move), List.of(), commands, List.of());
            (alone.isPossible() ? free : hindered).putIfAbsent(move.from(), move.instance());
        }
        var sample =
                Stream.of(free, hindered).flatMap(each -> each.values().stream().limit(2)).toList();
        return image.members().stream()
                .filter(member -> of(image, sample, member.name(), commands).isPossible())
                .toList();
    }

    /// Each instance goes back to where it came from.
    private static InstanceMove back(
            ClusterImage image, List<Move> undone, StockCommands commands) {
        var moves = undone.stream().flatMap(move -> move.back(image).stream()).toList();
        var targets =
                moves.isEmpty()
                        ? undone.stream().map(Move::from)
                        : moves.stream().map(Move::target);
        return of(image, moves, targets.distinct().toList(), commands, undone);
    }

    private static InstanceMove of(
            ClusterImage image,
            List<Move> moves,
            List<String> targets,
            StockCommands commands,
            List<Move> undone) {
        var hindrances = new LinkedHashSet<Hindrance>();
        for (var move : moves) {
            if (move.manner() == Manner.RESTARTS
                    && image.instance(move.instance()).filter(Instance::ephemeral).isPresent()) {
                hindrances.add(new Hindrance(Hindrance.EPHEMERAL, move.instance().title()));
            }
            if (isSilent(image, move.from())) {
                hindrances.add(new Hindrance("silent", move.from()));
            }
        }
        for (var target : targets) {
            if (isSilent(image, target)) {
                hindrances.add(new Hindrance("silent", target));
            } else if (image.member(target)
                    .filter(member -> member.condition().inMaintenance())
                    .isPresent()) {
                hindrances.add(new Hindrance("maintenance", target));
            }
        }
        return new InstanceMove(moves, targets, List.copyOf(hindrances), commands, undone);
    }

    private static boolean isSilent(ClusterImage image, String member) {
        return image.member(member)
                .filter(one -> one.condition() != MemberStatus.OFFLINE)
                .isEmpty();
    }

    private static Manner manner(Instance instance) {
        if (!instance.isUp()) {
            return Manner.STOPPED;
        }
        return instance.isVirtualMachine() && instance.setting(STATEFUL).equals("true")
                ? Manner.LIVE
                : Manner.RESTARTS;
    }

    boolean isPossible() {
        return !moves.isEmpty() && hindrances.isEmpty();
    }

    /// What a drop does, in a few words.
    Phrase summary() {
        if (moves.isEmpty()) {
            return Phrase.of("members.move.summary", destination());
        }
        return hindrances.isEmpty()
                ? new Phrase.Joined(
                        " · ",
                        List.of(
                                Phrase.of("members.move.summary", destination()),
                                moves.getFirst().pause()))
                : hindrances.getFirst().text();
    }

    private String destination() {
        return String.join(", ", targets);
    }

    /// What cannot be done, or takes back only a part, is shown before as well. Right after a move
    /// the image may still have an instance where it was, or stopped; the dialog follows the next.
    @Override
    public boolean isNoticed() {
        return !hindrances.isEmpty()
                || moves.size() < undone.size()
                || Stream.concat(moves.stream(), undone.stream())
                        .anyMatch(move -> move.manner() == Manner.RESTARTS);
    }

    @Override
    public String key() {
        return "members.move.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(
                moves.size() == 1 ? moves.getFirst().instance().title() : "",
                moves.size(),
                destination());
    }

    @Override
    public boolean goesOnAfterFailure() {
        return true;
    }

    @Override
    public List<Remark> obstacles(Messages messages) {
        return hindrances.stream().map(one -> new Remark(Tone.DANGER, one.text())).toList();
    }

    @Override
    public Optional<FollowUp> followUp() {
        return undone.isEmpty()
                ? Optional.of(new FollowUp(Notice.UNDO, image -> back(image, moves, commands)))
                : Optional.empty();
    }

    /// What could not move is where it was, and is left out by itself.
    @Override
    public Optional<FollowUp> followUp(Set<Step> done) {
        return done.isEmpty() ? Optional.empty() : followUp();
    }

    @Override
    public List<Step> steps() {
        return moves.stream()
                .map(move ->
                        new Step(
                                move.instance().title(),
                                Phrase.of("members.move.step", move.from(), move.target()),
                                move.pause(),
                                command(move),
                                new Carry(move)))
                .toList();
    }

    private String command(Move move) {
        var carry = commands.move(move.instance(), move.target());
        var name = move.instance().name();
        var project = move.instance().project();
        return move.manner() == Manner.RESTARTS
                ? String.join(
                        "\n",
                        commands.of("stop", name, project),
                        carry,
                        commands.of("start", name, project))
                : carry;
    }

    /// Stops a running instance only as long as it moves, also when it could not move.
    private record Carry(Move move) implements Task {
        private static final Duration TIMEOUT = Duration.ofHours(6);
        private static final int SECONDS_TO_STOP = 30;

        @Override
        public void run(ServerApi server) {
            if (move.manner() != Manner.RESTARTS) {
                move(server);
                return;
            }
            stop(server);
            try {
                move(server);
            } catch (ClientException | FailedException failure) {
                throw startedAgain(server, failure);
            }
            try {
                start(server);
            } catch (ClientException | FailedException failure) {
                throw new FailedException(
                        Phrase.of(
                                "members.move.notStarted", move.instance().title(), move.target()),
                        FailedException.wordsOf(failure));
            }
        }

        /// Also when the user wants to stop: it would be left stopped.
        private void start(ServerApi server) {
            ScopedValue.where(STOPPED, () -> false).run(() -> change(server, "start", false));
        }

        /// What could not move goes on where it was; if it does not, that has to be said.
        private RuntimeException startedAgain(ServerApi server, RuntimeException failure) {
            try {
                start(server);
                return failure;
            } catch (ClientException | FailedException stopped) {
                stopped.addSuppressed(failure);
                return new FailedException(
                        Phrase.of(
                                "members.move.leftStopped",
                                move.instance().title(),
                                FailedException.wordsOf(failure)));
            }
        }

        private void move(ServerApi server) {
            var instance = move.instance();
            var accepted =
                    server.instances()
                            .move(
                                    instance.project(),
                                    instance.name(),
                                    move.target(),
                                    move.manner() == Manner.LIVE);
            Task.finish(server, accepted, TIMEOUT);
        }

        /// As an evacuation does it: what does not stop in time is stopped by force.
        private void stop(ServerApi server) {
            try {
                change(server, "stop", false);
            } catch (ClientException | FailedException stubborn) {
                if (Task.isStopped()) {
                    throw stubborn;
                }
                change(server, "stop", true);
            }
        }

        private void change(ServerApi server, String action, boolean force) {
            var instance = move.instance();
            var change = new InstanceStateChange(action, SECONDS_TO_STOP, force, false);
            var accepted = server.instances().change(instance.project(), instance.name(), change);
            Task.finish(server, accepted, TIMEOUT);
        }
    }
}
