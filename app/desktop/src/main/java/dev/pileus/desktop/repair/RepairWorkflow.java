package dev.pileus.desktop.repair;

import dev.pileus.client.ClientRoute;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.repair.MemberAccess.Way;
import dev.pileus.desktop.wizards.WizardWorkflow;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError.Remedy;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.hosts.HostRoute;
import dev.pileus.model.hosts.HostTarget;
import dev.pileus.model.hosts.SavedHosts;
import dev.pileus.model.repair.AnsweringMembers;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.repair.AnsweringMembers.Probes;
import dev.pileus.model.repair.RaftMembers.Holder;
import dev.pileus.model.repair.database.AddressChange;
import dev.pileus.model.repair.database.DatabaseRepair;
import dev.pileus.model.repair.database.Diagnosis;
import dev.pileus.model.repair.database.Diagnosis.Finding;
import dev.pileus.model.repair.database.Inspection;
import dev.pileus.model.repair.database.Inspection.Attempt;
import dev.pileus.model.repair.database.ManualCommands;
import dev.pileus.model.repair.database.NewAddresses;
import dev.pileus.model.repair.database.RaftNodeRemoval;
import dev.pileus.model.repair.database.Recipe;
import dev.pileus.model.repair.database.SurvivorAdvice;
import dev.pileus.model.repair.database.SurvivorInspections;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.animation.PauseTransition;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.util.Duration;

/// The wizard that diagnoses the database and builds a repair plan. Works while the API is down.
final class RepairWorkflow extends WizardWorkflow<RepairWorkflow.Page> {
    /// The delay between two probes of the members.
    private static final Duration POLL_INTERVAL = Duration.seconds(5);

    private static final Phrase ASKING = Phrase.of("diagnosis.summary.asking");

    private final ObservableValue<ClusterImage> cluster;
    private final Tasks tasks;
    private final ClientRoute route;
    private final Supplier<SavedHosts> hosts;
    final MemberAccess access;
    final BooleanProperty showsCommands = new SimpleBooleanProperty();
    private final InstantSource time;
    private final Consumer<StepPlan> finished;

    /// The current diagnosis of the cluster database; updated by cluster changes, member probes and
    /// host inspections.
    final ObjectProperty<Diagnosis> diagnosis;

    /// The members that the user can choose to inspect.
    final ObjectProperty<List<String>> names = new SimpleObjectProperty<>(List.of());

    final ObjectProperty<Recipe> recipe = new SimpleObjectProperty<>(new Recipe.Wait());

    sealed interface Page {
        record FindOut() implements Page {}

        /// The page for choosing a repair.
        record Choose(Inspection inspected) implements Page {}

        /// The page for entering the members' new addresses.
        record Move(Inspection inspected) implements Page {}

        /// The page with commands to copy, for when the console has no shell access to a member.
        record ByHand() implements Page {}
    }

    /// The address fields (`host:port`), by member name.
    final Map<String, StringProperty> addresses = new LinkedHashMap<>();

    /// The values of all address fields, as one observable map.
    final ObjectProperty<Map<String, String>> moved = new SimpleObjectProperty<>(Map.of());

    /// Whether a change of the selected member must leave the SSH destination as it is. True when
    /// the user only tells the wizard which member the inspected host belongs to.
    private boolean isCorrecting;

    /// Leaves the wizard for the diagnosis of the members.
    final Runnable diagnose;

    /// Creates the database repair wizard for a connection.
    ///
    /// @param finished receives the repair plan
    RepairWorkflow(
            ObservableValue<ClusterImage> cluster,
            ClusterConnection connection,
            Supplier<SavedHosts> hosts,
            InstantSource time,
            Tasks tasks,
            Runnable diagnose,
            Consumer<StepPlan> finished) {
        super(tasks, new Page.FindOut());
        this.cluster = cluster;
        this.tasks = tasks;
        this.hosts = hosts;
        this.route = connection.api().route();
        this.access =
                new MemberAccess(
                        connection.server(),
                        connection.api().endpoints(),
                        new HostRoute(connection.route()));
        this.time = time;
        this.finished = finished;
        this.diagnose = diagnose;
        this.diagnosis =
                new SimpleObjectProperty<>(
                        new Diagnosis(cluster.getValue(), Probes.NONE, List.of()));
        access.member.addListener((_, _, name) ->
                diagnosis.get().members().stream()
                        .filter(member -> member.name().equals(name) && !isCorrecting)
                        .forEach(access::aimAt));
        watch(access.typed());
        watch(List.of(recipe, moved));
        observe(diagnosis);
    }

    @Override
    public Phrase title() {
        return Phrase.of("repair.title");
    }

    @Override
    protected List<Phrase> steps() {
        return Stream.of("findOut", "recipe", "plan")
                .map(name -> Phrase.of("repair.part." + name))
                .toList();
    }

    @Override
    protected Phrase reviewStep() {
        return Phrase.of("repair.part.plan");
    }

    @Override
    protected Phrase step(Page page) {
        return Phrase.of(
                page instanceof Page.FindOut ? "repair.part.findOut" : "repair.part.recipe");
    }

    @Override
    protected boolean isWide() {
        return true;
    }

    @Override
    protected Node open(Page page, Messages messages, Lifetime shown) {
        shown.follow(cluster, image -> update(diagnosis.get().with(image)));
        lookWhoAnswers(shown);
        return new RepairPages(this, messages, shown).open(page);
    }

    /// Fills in the cluster's host access, and a member that answers. The page waits for both,
    /// since the connection's first address may be that of a lost member.
    RepairWorkflow adopting() {
        await(
                ASKING,
                () -> hosts.get().known(),
                known -> {
                    known.ifPresent(settings -> access.adopt(settings, diagnosis.get().members()));
                    proposeSurvivor();
                });
        return this;
    }

    private void proposeSurvivor() {
        var candidates = access.candidates();
        await(
                ASKING,
                () -> AnsweringMembers.probeOver(route, candidates),
                probes -> {
                    access.prefer(probes.certificates().keySet(), diagnosis.get().members());
                    stop();
                });
    }

    private void update(Diagnosis newer) {
        diagnosis.set(newer);
        offer(newer.members().stream().map(DatabaseMember::name).toList());
    }

    private void offer(List<String> members) {
        if (!members.isEmpty() && !members.equals(names.get())) {
            names.set(members);
        }
    }

    /// Probes the members periodically while the page is shown.
    private void lookWhoAnswers(Lifetime shown) {
        var members = diagnosis.get().counted();
        var again = new PauseTransition(POLL_INTERVAL);
        again.setOnFinished(_ -> lookWhoAnswers(shown));
        shown.atEnd(again::stop);
        tasks.start(
                "look who answers",
                shown,
                () -> AnsweringMembers.probeOver(route, members),
                probes -> {
                    update(diagnosis.get().with(probes));
                    again.play();
                },
                _ -> again.play());
    }

    @Override
    protected Optional<Phrase> nextTitle(Page page) {
        return switch (page) {
            case Page.FindOut() ->
                    Optional.of(
                            Phrase.of(
                                    access.way.get() == Way.BY_HAND
                                            ? "repair.next.commands"
                                            : "repair.next.look"));
            case Page.Choose _ ->
                    recipe.get() instanceof Recipe.Wait
                            ? Optional.empty()
                            : Optional.of(Phrase.of("wizard.next"));
            case Page.Move _ ->
                    access.way.get() == Way.SSH
                            ? Optional.of(Phrase.of("wizard.next"))
                            : Optional.empty();
            case Page.ByHand() -> Optional.empty();
        };
    }

    @Override
    protected boolean isComplete(Page page) {
        return switch (page) {
            case Page.FindOut _, Page.ByHand _ -> access.isComplete();
            case Page.Choose _ -> diagnosis.get().recipes().contains(recipe.get());
            case Page.Move(var inspected) -> wanted(inspected).problem().isEmpty();
        };
    }

    @Override
    protected void advance(Page page) {
        switch (page) {
            case Page.FindOut() when access.way.get() == Way.BY_HAND -> show(new Page.ByHand());
            case Page.FindOut() -> inspect();
            case Page.Choose(var inspected) -> follow(inspected);
            case Page.Move(var inspected) ->
                    finished.accept(
                            new AddressChange(
                                    wanted(inspected),
                                    access.shells(),
                                    inspected.commands(),
                                    copy()));
            case Page.ByHand() -> {
                // Does nothing: the user runs the commands outside the console.
            }
        }
    }

    private void follow(Inspection inspected) {
        switch (recipe.get()) {
            case Recipe.Recover _ -> finished.accept(new DatabaseRepair(diagnosis.get(), copy()));
            case Recipe.Forget(var address) ->
                    finished.accept(new RaftNodeRemoval(inspected, address, copy()));
            case Recipe.Move() -> {
                askAddresses(inspected);
                show(new Page.Move(inspected));
            }
            case Recipe.Wait() -> {
                // Does nothing: the user chose to wait, and the page keeps probing the members.
            }
        }
    }

    private void inspect() {
        var shell = access.shell();
        var commands = access.commands();
        var chosen = access.member.get();
        var known = diagnosis.get().members();
        newAttempt();
        await(
                Phrase.of("repair.wait.look"),
                () -> Inspection.run(shell, commands, chosen, known),
                this::inspected);
    }

    private void inspected(Attempt attempt) {
        isCorrecting = attempt instanceof Attempt.Unidentified;
        switch (attempt) {
            case Attempt.Found(var inspection) -> choose(inspection);
            case Attempt.OtherMember(var inspection) -> fail(otherMember(inspection));
            case Attempt.Unidentified(var raft) -> {
                if (names.get().isEmpty()) {
                    offer(raft.holders().stream().map(Holder::label).toList());
                }
                fail(
                        new WizardError(
                                Phrase.of("repair.unidentified"),
                                "",
                                Phrase.of("repair.unidentified.advice")));
            }
            case Attempt.Failed(var headline, var words, var advice) ->
                    fail(new WizardError(headline, words, advice));
        }
    }

    private WizardError otherMember(Inspection found) {
        Runnable accept =
                () -> {
                    isCorrecting = true;
                    access.member.set(found.member());
                    isCorrecting = false;
                    choose(found);
                };
        return new WizardError(
                Phrase.of("repair.otherMember", found.member(), access.member.get()),
                Phrase.verbatim(""),
                Phrase.of("repair.otherMember.advice", access.member.get()),
                Optional.of(
                        new Remedy(
                                Phrase.of("repair.otherMember.accept", found.member()), accept)));
    }

    /// Inspects the other survivors too, unless the database works.
    private void choose(Inspection first) {
        var known = diagnosis.get().with(first);
        if (known.finding() == Finding.WORKS || known.finding() == Finding.STANDALONE) {
            offerRecipes(known, first);
            return;
        }
        var others = new SurvivorInspections(access.others());
        await(
                Phrase.of("repair.wait.look"),
                () -> others.addTo(known.with(AnsweringMembers.probeOver(route, known.counted()))),
                all -> offerRecipes(all.with(diagnosis.get().image()), first));
    }

    /// Goes on with the best copy, unless the user has chosen a member.
    private void offerRecipes(Diagnosis found, Inspection first) {
        var best =
                SurvivorAdvice.of(found)
                        .member()
                        .filter(_ ->
                                access.member.get().isEmpty() && found.finding() == Finding.LOST)
                        .flatMap(found::inspectionOf)
                        .orElse(first);
        update(found.with(best));
        recipe.set(diagnosis.get().suggestion());
        var next = new Page.Choose(best);
        if (access.saving.get()) {
            saveAccess(first.member(), next);
        } else {
            show(next);
        }
    }

    private void saveAccess(String member, Page next) {
        var url =
                diagnosis.get().members().stream()
                        .filter(one -> one.name().equals(member))
                        .map(DatabaseMember::url)
                        .findFirst()
                        .orElse("");
        var change = access.savedFor(new HostTarget(member, url));
        await(
                Phrase.of("connect.wait.save"),
                () -> {
                    var saved = hosts.get();
                    saved.save(change.apply(saved.settings()));
                    return next;
                },
                this::show);
    }

    /// Provides an address field for each member; an existing field keeps its value.
    private void askAddresses(Inspection inspected) {
        var holders = new ArrayList<>(inspected.raft().holders());
        holders.removeAll(diagnosis.get().leftovers());
        addresses.keySet().retainAll(holders.stream().map(Holder::label).toList());
        for (var holder : holders) {
            addresses.computeIfAbsent(
                    holder.label(),
                    _ -> {
                        var address = new SimpleStringProperty(holder.address());
                        address.addListener(_ -> readAddresses());
                        return address;
                    });
        }
        readAddresses();
    }

    private void readAddresses() {
        var typed = new LinkedHashMap<String, String>();
        addresses.forEach((name, address) -> typed.put(name, address.get()));
        moved.set(typed);
    }

    NewAddresses wanted(Inspection inspected) {
        return new NewAddresses(inspected.raft(), moved.get());
    }

    /// Returns a file name for a database backup that is made now.
    String copy() {
        return ManualCommands.copyAt(time.instant());
    }
}
