package dev.pileus.model.change.readback;

import dev.pileus.model.change.readback.Poller.Due;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Collects the expected results of one run of a plan, and reads them back. The context of the run
/// holds it, so that it reaches the plan through any wrapper. Thread-safe.
public final class ReadBack {

    private final Poller poller;
    private final Consumer<Phrase> activity;
    private final Map<Object, List<Postcondition>> completedSteps;
    private final AtomicLong spentNanos;
    private final Queue<Due> due;
    private final Queue<Postcondition> checked;
    private final Queue<ResultFinding> findings;
    private final @Nullable Object step;

    /// Creates the read-back of one run.
    ///
    /// @param activity is told when the reading starts, and what it waits for
    /// @param completedSteps the postconditions of the steps that earlier attempts have completed,
    ///   with the baselines of that time; this run adds its own
    public ReadBack(
            Poller poller,
            Consumer<Phrase> activity,
            Map<Object, List<Postcondition>> completedSteps) {
        this.poller = poller;
        this.activity = activity;
        this.completedSteps = completedSteps;
        this.spentNanos = new AtomicLong();
        this.due = new ConcurrentLinkedQueue<>();
        this.checked = new ConcurrentLinkedQueue<>();
        this.findings = new ConcurrentLinkedQueue<>();
        this.step = null;
    }

    /// Creates a read-back that belongs to no run.
    public ReadBack(Poller poller) {
        this(poller, _ -> {}, new HashMap<>());
    }

    private ReadBack(ReadBack run, Object step) {
        this.poller = run.poller;
        this.activity = run.activity;
        this.completedSteps = run.completedSteps;
        this.spentNanos = run.spentNanos;
        this.due = run.due;
        this.checked = run.checked;
        this.findings = run.findings;
        this.step = step;
    }

    /// Returns this read-back for one attempt at a step, and forgets the step's earlier attempts.
    public ReadBack attempt(Object step) {
        completedSteps.remove(step);
        return new ReadBack(this, step);
    }

    /// Returns an empty read-back with the same server and clock, whose findings stay out of this
    /// one.
    public ReadBack separate() {
        return new ReadBack(poller);
    }

    /// Reads the baselines, before a change; returns what to [#expect] after it. Blocks.
    public List<Postcondition> withBaselines(List<Postcondition> postconditions) {
        return timed(() -> poller.withBaselines(postconditions));
    }

    private <T> T timed(Supplier<T> reading) {
        var begun = poller.timer().now();
        var result = reading.get();
        spentNanos.addAndGet(poller.timer().now().minus(begun).toNanos());
        return result;
    }

    /// Returns how long the run has waited for the read-back so far.
    public Duration spent() {
        return Duration.ofNanos(spentNanos.get());
    }

    /// Reads the baselines of several steps in one round, and returns them by step. Blocks.
    public <S> IdentityHashMap<S, List<Postcondition>> withBaselines(
            List<S> steps, Function<S, List<Postcondition>> stated) {
        var lists = steps.stream().map(stated).toList();
        var all = withBaselines(lists.stream().flatMap(List::stream).toList());
        var byStep = new IdentityHashMap<S, List<Postcondition>>();
        for (int index = 0, from = 0; index < steps.size(); index++) {
            int to = from + lists.get(index).size();
            byStep.put(steps.get(index), all.subList(from, to));
            from = to;
        }
        return byStep;
    }

    /// Adds the expected results of a change that has just completed. Those of a step are kept for
    /// a retry.
    public void expect(List<? extends Postcondition> postconditions) {
        var now = poller.timer().now();
        var added = step == null ? postconditions : ofStep(step, postconditions);
        added.forEach(postcondition -> due.add(new Due(postcondition, now)));
        if (step != null && !postconditions.isEmpty()) {
            completedSteps.computeIfAbsent(step, _ -> new CopyOnWriteArrayList<>()).addAll(added);
        }
    }

    private static List<Postcondition> ofStep(Object step, List<? extends Postcondition> stated) {
        return stated.stream()
                .<Postcondition>map(postcondition -> new Poller.OfStep(step, postcondition))
                .toList();
    }

    /// Adds the expected results of a step that an earlier attempt has completed.
    ///
    /// @param stated is used if that attempt's baselines are not known
    public void skipped(Object step, List<Postcondition> stated) {
        expect(List.copyOf(completedSteps.getOrDefault(step, ofStep(step, stated))));
    }

    /// Adds a finding that the plan has made by itself, such as a comparison of checksums.
    public void found(ResultFinding finding) {
        expect(List.of(new Poller.Known(finding.remark().headline(), finding)));
    }

    /// Adds a harmless difference, which alone does not make the plan count as read back.
    public void note(Phrase difference) {
        var finding = ResultFinding.noted(difference);
        findings.add(step == null ? finding : finding.inRow(step));
    }

    /// Reads back what has been expected so far, and blocks until nothing is open. A plan calls
    /// this before a step that depends on the results, such as deleting an original.
    public ResultReport confirm() {
        return confirm(List.of());
    }

    /// Works as [#confirm()], for a plan that has completed with the given remarks.
    public ResultReport confirm(List<Remark> completed) {
        var taken = take();
        if (!taken.isEmpty()) {
            activity.accept(Phrase.of("readback.reading"));
            findings.addAll(timed(() -> poller.poll(taken, activity)));
        }
        return new ResultReport(List.copyOf(findings), List.copyOf(checked), completed);
    }

    /// Reads once, for a plan that has failed, and returns the definite differences. A retry does
    /// not read again what holds now, since the user may change it to mend the failure.
    public List<ResultFinding> differences() {
        var taken = take();
        var round = poller.round(taken, Duration.ZERO);
        for (int index = 0; index < taken.size(); index++) {
            var finding = round.get(index);
            if (finding.open()) {
                continue;
            }
            findings.add(finding);
            if (!finding.isProblem()) {
                var confirmed = taken.get(index).postcondition();
                completedSteps.values().forEach(ofStep -> ofStep.remove(confirmed));
            }
        }
        return confirm().of(ResultFinding.Kind.DIFFERS);
    }

    private List<Due> take() {
        var taken = new ArrayList<Due>();
        for (var one = due.poll(); one != null; one = due.poll()) {
            taken.add(one);
            checked.add(one.postcondition());
        }
        return taken;
    }
}
