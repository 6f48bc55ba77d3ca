package dev.pileus.model.change.expected;

import dev.pileus.api.Instance;
import dev.pileus.api.StatusCode;
import dev.pileus.model.change.expected.InstanceGoal.Power;
import dev.pileus.model.change.expected.InstanceResult.Verdict;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.change.readback.Reading;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Expects an instance on its planned member and in its planned power state. One that runs must
/// still run a moment later, and keep an address and the published ports that it had.
public final class ExpectedInstance implements Postcondition {
    /// Stands for the listen addresses of all proxy devices when asking what a plan has announced.
    public static final String PROXIES = "proxy";

    /// How long an instance must run after its start, since an init that fails exits at once.
    static final Duration SETTLING = Duration.ofSeconds(1);

    private static final Duration SILENCE = Duration.ofSeconds(10);
    private static final Duration CONTAINER_BOOT = Duration.ofSeconds(45);
    private static final Duration MACHINE_BOOT = Duration.ofMinutes(3);

    private final InstanceGoal goal;
    private final Terms terms;
    private final @Nullable Connectivity before;

    /// How strictly a result is judged.
    ///
    /// @param forecast whether the server chooses target and action, so that others are only noted
    /// @param listed whether to read the list of all instances rather than this one
    /// @param announced whether the plan has announced the loss of a listen address
    /// @param judged receives each comparison with the goal
    record Terms(
            boolean forecast,
            boolean listed,
            Supplier<Duration> settling,
            Predicate<String> announced,
            Consumer<InstanceResult> judged) {}

    ExpectedInstance(InstanceGoal goal, Terms terms, @Nullable Connectivity before) {
        this.goal = goal;
        this.terms = terms;
        this.before = before;
    }

    /// Expects that an instance runs, on any member.
    ///
    /// @param ranBefore whether to compare its addresses and ports with those before the change
    public static Postcondition running(InstanceKey key, boolean ranBefore) {
        return moved(new InstanceGoal(key, "", Set.of(), ranBefore, Power.UP), _ -> false);
    }

    /// Expects the result of a move to a given member.
    ///
    /// @param announced whether the plan has announced the loss of a listen address
    public static Postcondition moved(InstanceGoal goal, Predicate<String> announced) {
        return new ExpectedInstance(
                goal, new Terms(false, false, () -> SETTLING, announced, _ -> {}), null);
    }

    @Override
    public Phrase expected() {
        var kind =
                switch (goal.power()) {
                    case UP -> goal.to().isEmpty() ? "runs" : "runsOn";
                    case DOWN -> goal.to().isEmpty() ? "stopped" : "stoppedOn";
                    case ANY -> "handled";
                };
        return Phrase.of("readback.expect." + kind, title(), targets(), goal.from());
    }

    public static ResultFinding leftStopped(InstanceKey key) {
        return ResultFinding.differs(
                        Phrase.of("readback.leftStopped", key.title()),
                        Phrase.of("readback.leftStopped.remedy"))
                .about(key.project(), key.name())
                .downIf(true);
    }

    @Override
    public ResultFinding attribute(ResultFinding finding) {
        var key = goal.key();
        return finding.about(key.project(), key.name()).inRow(key);
    }

    @Override
    public Duration settling() {
        return goal.power() == Power.DOWN ? Duration.ZERO : terms.settling().get();
    }

    @Override
    public Duration timeout() {
        return before != null && before.instance().isVirtualMachine()
                ? MACHINE_BOOT
                : CONTAINER_BOOT;
    }

    @Override
    public Postcondition withBaseline(Reading reading) {
        if (!goal.upBefore()) {
            return this;
        }
        // A list gives Error for a member that has missed its request; a single read fails instead.
        var key = goal.key();
        return read(reading)
                .map(one ->
                        one.statusCode() == StatusCode.ERROR
                                ? reading.server()
                                        .instances()
                                        .get(key.project(), key.name())
                                        .value()
                                : one)
                .filter(Instance::isUp)
                .map(one -> new ExpectedInstance(goal, terms, Connectivity.read(one, reading)))
                .orElse(this);
    }

    @Override
    public ResultFinding check(Reading now) {
        var found = read(now);
        if (found.isEmpty()) {
            terms.judged().accept(InstanceResult.gone(goal.key()));
            var gone = Phrase.of("plan.result.gone", title(), 1);
            return goal.power() == Power.ANY && before != null && before.instance().ephemeral()
                    ? ResultFinding.noted(gone)
                    : ResultFinding.differs(gone, Phrase.of("readback.gone.remedy"))
                            .downIf(goal.power() == Power.UP);
        }
        var instance = found.get();
        if (instance.statusCode() == StatusCode.ERROR) {
            var unknown = ExpectedStatus.unknown(instance);
            return now.sinceChange().compareTo(SILENCE) < 0 ? unknown.soFar() : unknown;
        }
        var placed = placement(instance);
        if (placed.isProblem() || !instance.isUp()) {
            return placed;
        }
        if (!instance.isRunning() && instance.statusCode() != StatusCode.FROZEN) {
            return ExpectedStatus.differs(instance, expected())
                    .downIf(goal.power() == Power.UP)
                    .soFar();
        }
        if (now.sinceChange().compareTo(settling()) < 0 || hasLostInit(instance, now)) {
            return ResultFinding.unchecked(expected(), Phrase.of("readback.reading")).soFar();
        }
        return before == null ? placed : connectivity(before, instance, placed, now);
    }

    /// Incus reports Running while it cleans up after an init that has exited; the process ID is
    /// then -1. The clean-up may also have ended since the instance was read.
    private boolean hasLostInit(Instance instance, Reading now) {
        return !instance.isVirtualMachine()
                && Reads.ifFound(() -> new InstanceReads(now).state(goal.key()))
                        .filter(state ->
                                state.pid() < 0 || state.statusCode() == StatusCode.STOPPED)
                        .isPresent();
    }

    private Optional<Instance> read(Reading reading) {
        var reads = new InstanceReads(reading);
        return terms.listed()
                ? Optional.ofNullable(reads.all().get(goal.key()))
                : reads.instance(goal.key());
    }

    private ResultFinding placement(Instance instance) {
        var at = instance.location();
        var elsewhere = Phrase.of("readback.elsewhere", title(), at, targets());
        var result = goal.compare(instance, true, at.equals(goal.from()));
        terms.judged().accept(result);
        return switch (result.verdict()) {
            case GONE -> throw new IllegalStateException("Found, yet gone: " + title());
            case AS_PLANNED -> ResultFinding.holds();
            case LEFT_STOPPED -> leftStopped(goal.key());
            case STILL_RUNS -> ResultFinding.noted(Phrase.of("readback.stillRuns", title(), at));
            case ELSEWHERE, NOT_MOVED -> {
                boolean stays = result.verdict() == Verdict.NOT_MOVED;
                var text = stays ? Phrase.of("readback.notMoved", title(), at) : elsewhere;
                boolean harmless = terms.forecast() && !(stays && instance.isUp());
                yield harmless
                        ? ResultFinding.noted(text)
                        : ResultFinding.differs(text, Phrase.of("readback.notMoved.remedy"));
            }
        };
    }

    private ResultFinding connectivity(
            Connectivity had, Instance instance, ResultFinding placed, Reading now) {
        if (had.addresses().isEmpty() && had.ports().isEmpty()) {
            return placed;
        }
        var has = Connectivity.read(instance, now);
        return has.loss(had, terms.announced(), now)
                .or(() -> Optional.of(placed).filter(one -> one.kind() == ResultFinding.Kind.NOTED))
                .or(() -> has.movedProxies(had, terms.announced()))
                .orElseGet(() ->
                        ResultFinding.holds(
                                Phrase.of(
                                        "readback.holds.reached",
                                        expected(),
                                        has.addresses().isEmpty() ? 0 : 1,
                                        has.ports().size())));
    }

    private String title() {
        return goal.key().title();
    }

    private String targets() {
        return String.join(" / ", new TreeSet<>(goal.to()));
    }
}
