package dev.pileus.model.join;

import dev.pileus.api.Project;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.StepPlan.Step;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.ResultFinding;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.join.check.PoolSetup;
import dev.pileus.model.join.data.DataItem;
import dev.pileus.model.join.data.DataReturn;
import dev.pileus.model.join.data.DataReturn.Origin;
import dev.pileus.model.join.run.ArchiveReturn;
import dev.pileus.model.join.run.DiskRecovery;
import dev.pileus.model.join.run.InstanceReturn;
import dev.pileus.model.join.run.JoinJournal;
import dev.pileus.model.join.run.JoinJournal.Stage;
import dev.pileus.model.join.run.JoinRun;
import dev.pileus.model.join.run.MembershipTasks;
import dev.pileus.model.join.run.PoolAdoption;
import dev.pileus.model.join.run.ServerClaim;
import dev.pileus.model.join.run.ServerJoin;
import dev.pileus.model.join.server.OwnKeys;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Puts the steps of a join or replacement in order. All that can be tried without the cluster
/// comes before the removal.
record MembershipSteps(JoinRun run) {

    List<Step> all(
            MembershipRequest request,
            ServerReview review,
            MembershipTasks.AddDefinitions definitions) {
        var intent = run.intent();
        var steps = new ArrayList<Step>();
        steps.add(
                step(
                        name(),
                        "begin",
                        "",
                        new Begin(request, run, MembershipPlan.identities(intent, review))));
        if (!intent.hasOwnDatabase()) {
            var created =
                    review.pools().stream()
                            .filter(pool -> pool.way() == PoolSetup.Way.CREATED)
                            .map(PoolSetup::definition)
                            .toList();
            steps.add(step(name(), "prepare", sources(review), new PoolAdoption(run, created)));
        }
        var copied =
                Stream.concat(
                                definitions.projects().stream().map(Project::name),
                                definitions.profiles().stream()
                                        .map(profile ->
                                                new InstanceKey(profile.project(), profile.name())
                                                        .title()))
                        .toList();
        if (!copied.isEmpty()) {
            steps.add(step(name(), "definitions", String.join(", ", copied), definitions));
        }
        if (intent.replaces() && run.cluster().member(name()).isPresent()) {
            for (var item : intent.from(Origin.SHARED)) {
                if (run.cluster()
                        .instance(item.key())
                        .filter(instance -> instance.location().equals(name()))
                        .isPresent()) {
                    steps.add(
                            step(
                                    item.title(),
                                    "rescue",
                                    "",
                                    new InstanceReturn.Rescue(run, item.key())));
                }
            }
            steps.add(step(name(), "remove", "", new MembershipTasks.Remove(run)));
        }
        steps.add(step(name(), "join", intent.address(), new ServerJoin(run)));
        steps.addAll(afterJoin(Stage.JOINING));
        return steps;
    }

    /// Returns what is left once the server has joined, without the steps for instances that have
    /// been deleted since.
    List<Step> remaining(JoinJournal.Entry entry) {
        var deleted = new HashSet<String>();
        for (var data : run.intent().data()) {
            if (entry.stage() == Stage.RECOVERED
                    && !data.losesData()
                    && data.item().type() == DataItem.Type.INSTANCE
                    && run.cluster().instance(data.item().key()).isEmpty()) {
                deleted.add(data.item().title());
            }
        }
        return afterJoin(entry.stage()).stream()
                .filter(step ->
                        !entry.finished().contains(id(step)) && !deleted.contains(step.subject()))
                .toList();
    }

    /// Returns the name of a step in the journal.
    static String id(Step step) {
        return Messages.symbolic().text(step.action()) + " " + step.subject();
    }

    /// Restores first only the volumes that a recovered instance attaches.
    private List<Step> afterJoin(Stage reached) {
        var intent = run.intent();
        var steps = new ArrayList<Step>();
        if (reached != Stage.RECOVERED) {
            var placement = intent.records().placement();
            steps.add(
                    step(
                            name(),
                            "place",
                            placement.failureDomain()
                                    + " · "
                                    + String.join(", ", new TreeSet<>(placement.groups())),
                            new MembershipTasks.Place(run)));
        }
        steps.addAll(restores(intent::isNeededByDisks));
        if (reached != Stage.RECOVERED && !intent.from(Origin.DISK).isEmpty()) {
            steps.add(step(name(), "recover", "", new DiskRecovery(run)));
        }

        steps.addAll(
                restores(item ->
                        item.type() == DataItem.Type.VOLUME && !intent.isNeededByDisks(item)));
        intent.from(Origin.SHARED)
                .forEach(item ->
                        steps.add(
                                step(
                                        item.title(),
                                        "moveBack",
                                        name(),
                                        new InstanceReturn.MoveBack(item.key(), name()))));
        steps.addAll(restores(item -> item.type() == DataItem.Type.INSTANCE));
        intent.data().stream()
                .filter(DataReturn::starts)
                .map(DataReturn::item)
                .sorted(Comparator.comparingLong(MembershipSteps::bootPriority).reversed())
                .forEach(item ->
                        steps.add(
                                step(
                                        item.title(),
                                        "start",
                                        "",
                                        new InstanceReturn.Start(item.key()))));
        for (var forward : intent.records().forwards()) {
            steps.add(
                    step(
                            forward.listenAddress(),
                            "forward",
                            forward.network(),
                            new MembershipTasks.AddForward(name(), forward)));
        }
        return steps;
    }

    private List<Step> restores(Predicate<DataItem> wanted) {
        return archives(run)
                .filter(task -> wanted.test(task.item()))
                .map(task ->
                        step(task.item().title(), "restore", task.archive().backup().name(), task))
                .toList();
    }

    private static Stream<ArchiveReturn> archives(JoinRun run) {
        return run.intent().data().stream()
                .flatMap(data ->
                        Stream.ofNullable(data.archive())
                                .map(archive -> new ArchiveReturn(run, data.item(), archive)));
    }

    private static long bootPriority(DataItem item) {
        return Optional.ofNullable(item.instance())
                .map(instance -> instance.setting("boot.autostart.priority"))
                .filter(text -> text.matches("-?\\d{1,18}"))
                .map(Long::valueOf)
                .orElse(0L);
    }

    private static String sources(ServerReview review) {
        return review.pools().stream()
                .filter(pool -> pool.way() != PoolSetup.Way.SHARED)
                .map(pool ->
                        (pool.pool().name() + " " + pool.keys().getOrDefault(OwnKeys.SOURCE, ""))
                                .strip())
                .collect(Collectors.joining(", "));
    }

    private static Step step(String subject, String action, String detail, Task task) {
        return new Step(
                subject, Phrase.of("joining.step." + action), Phrase.verbatim(detail), "", task);
    }

    private String name() {
        return run.intent().name();
    }

    /// Reads the archives, claims the server, repeats all checks, and saves the intent. The plan
    /// may have been open for long, and a disk may have been filled or detached meanwhile.
    ///
    /// @param identities those of the plan that the user has accepted
    private record Begin(MembershipRequest request, JoinRun run, List<String> identities)
            implements Task {
        @Override
        public void run(StepContext context) {
            archives(run).forEach(archive -> archive.verify(context));
            new ServerClaim(run).take();
            var again = request.read(run.sources(), run.cluster());
            if (!again.obstacles().isEmpty()) {
                throw new FailedException(again.obstacles().getFirst().sentences());
            }
            if (!again.identities().equals(identities)
                    || !again.work()
                            .orElseThrow()
                            .intent()
                            .records()
                            .equals(run.intent().records())) {
                throw new FailedException(Phrase.of("joining.run.changed"));
            }
            // Records that an earlier run has dropped must stay marked as such.
            var stage =
                    run.journal()
                            .read()
                            .map(JoinJournal.Entry::stage)
                            .filter(reached ->
                                    reached == Stage.REMOVED || reached == Stage.JOINING);
            run.journal().write(stage.isPresent() ? Stage.REMOVED : Stage.BEGUN, run.intent());
            context.readBack().found(ResultFinding.holds(Phrase.of("joining.result.checked")));
        }
    }
}
