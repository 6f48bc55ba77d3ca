package dev.pileus.desktop.repair;

import dev.pileus.desktop.Lifetime;
import dev.pileus.desktop.Tasks;
import dev.pileus.desktop.i18n.Messages;
import dev.pileus.desktop.i18n.Phrase;
import dev.pileus.desktop.plan.StepPlan;
import dev.pileus.desktop.repair.MemberAccess.Way;
import dev.pileus.desktop.wizards.WizardWorkflow;
import dev.pileus.desktop.wizards.WizardWorkflow.WizardError;
import dev.pileus.model.connections.ClusterConnection;
import dev.pileus.model.plan.Quorum;
import dev.pileus.model.repair.AnsweringMembers;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.repair.MemberShell;
import dev.pileus.model.repair.RaftMembers;
import dev.pileus.model.repair.RaftMembers.Holder;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.MemberImage;
import dev.pileus.trust.Fingerprint;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.animation.PauseTransition;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.util.Duration;

/// From a database that does not work to a plan that repairs it. Needs no answer of the API.
final class RepairWorkflow extends WizardWorkflow<RepairWorkflow.Page> {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    private static final Pattern ADDRESS =
            Pattern.compile("(\\[[0-9A-Fa-f:.]+]|[^\\s:/]+):([1-9]\\d{0,4})");

    /// Between two looks at who answers.
    private static final Duration POLL_INTERVAL = Duration.seconds(5);

    private final ObservableValue<ClusterImage> cluster;
    private final Tasks tasks;
    final MemberAccess access;
    private final InstantSource time;
    private final Consumer<StepPlan> finished;

    /// The members that answer, with their certificates, as this console finds them: the cluster
    /// itself may not know.
    final ObjectProperty<Optional<Map<String, Fingerprint>>> answering =
            new SimpleObjectProperty<>(Optional.empty());

    final ObjectProperty<Recipe> recipe = new SimpleObjectProperty<>(new Recipe.Wait());

    sealed interface Page {
        record FindOut() implements Page {}

        /// What can be done.
        ///
        /// @param member the one that was looked at
        record Choose(String member, RaftMembers raft) implements Page {}

        /// Where the members are now.
        record Move(RaftMembers raft) implements Page {}

        /// The same without a way to the member: commands to copy.
        record ByHand() implements Page {}
    }

    /// What repairs a database.
    sealed interface Recipe {
        /// Somebody starts the others.
        record Wait() implements Recipe {}

        /// The member that was looked at goes on alone.
        record Survivor() implements Recipe {}

        /// The members have other addresses than before.
        record Move() implements Recipe {}

        /// The database forgets a member that the cluster does not know.
        record Leftover(String address) implements Recipe {}
    }

    /// The newest entry of each copy that was looked at, by the member's name.
    final Map<String, String> newest = new HashMap<>();

    /// `host:port` by the name of the member, as it is typed.
    final Map<String, StringProperty> addresses = new LinkedHashMap<>();

    /// The same, all at once.
    final ObjectProperty<Map<String, String>> moved = new SimpleObjectProperty<>(Map.of());

    /// @param finished gets the plan
    RepairWorkflow(
            ObservableValue<ClusterImage> cluster,
            ClusterConnection connection,
            InstantSource time,
            Tasks tasks,
            Consumer<StepPlan> finished) {
        super(tasks, new Page.FindOut());
        this.cluster = cluster;
        this.tasks = tasks;
        this.access = new MemberAccess(connection);
        this.time = time;
        this.finished = finished;
        watch(access.typed());
        watch(List.of(recipe, moved));
        observe(cluster);
        observe(answering);
    }

    /// Whether the database works, as the cluster itself says.
    boolean works() {
        return Quorum.of(cluster.getValue()).holds();
    }

    /// By the members that answer this console.
    Quorum answeringQuorum() {
        return AnsweringMembers.quorum(counted(), answering.get().orElse(Map.of()));
    }

    /// Whether a member can go on without the others. While most of them are there, that would tear
    /// the cluster apart.
    boolean isAlone() {
        return !works() && answering.get().isPresent() && !answeringQuorum().holds();
    }

    /// As the cluster told them, or the disk that was looked at.
    List<DatabaseMember> members() {
        return DatabaseMember.of(cluster.getValue(), raft());
    }

    /// The members, and those that only the database counts.
    List<DatabaseMember> counted() {
        return Stream.concat(members().stream(), leftovers().stream().map(DatabaseMember::of))
                .toList();
    }

    /// As the member that was looked at knows them.
    private RaftMembers raft() {
        return page() instanceof Page.Choose(var _, var looked) ? looked : RaftMembers.UNKNOWN;
    }

    ObservableValue<ClusterImage> cluster() {
        return cluster;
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
    protected Phrase step(Page page) {
        return Phrase.of(
                page instanceof Page.FindOut ? "repair.part.findOut" : "repair.part.recipe");
    }

    @Override
    protected Node open(Page page, Messages messages, Lifetime shown) {
        lookWhoAnswers(shown);
        return new RepairPages(this, messages, shown).open(page);
    }

    /// Again and again, as long as a page is shown.
    private void lookWhoAnswers(Lifetime shown) {
        var members = members();
        var again = new PauseTransition(POLL_INTERVAL);
        again.setOnFinished(_ -> lookWhoAnswers(shown));
        shown.atEnd(again::stop);
        tasks.start(
                "look who answers",
                shown,
                () -> AnsweringMembers.of(members),
                present -> {
                    answering.set(Optional.of(present));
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
                            : Optional.of(Phrase.of("repair.next.plan"));
            case Page.Move _ ->
                    access.way.get() == Way.SSH
                            ? Optional.of(Phrase.of("repair.next.plan"))
                            : Optional.empty();
            case Page.ByHand() -> Optional.empty();
        };
    }

    @Override
    protected boolean isComplete(Page page) {
        return access.isComplete()
                && !(recipe.get() instanceof Recipe.Survivor && !isAlone())
                && (!(page instanceof Page.Move(var raft)) || isMoved(raft));
    }

    @Override
    protected void advance(Page page) {
        switch (page) {
            case Page.FindOut() when access.way.get() == Way.BY_HAND -> show(new Page.ByHand());
            case Page.FindOut() -> look();
            case Page.Choose(var _, var raft) when recipe.get() instanceof Recipe.Move ->
                    show(new Page.Move(raft));
            case Page.Choose(var member, var _) -> finished.accept(plan(member));
            case Page.Move(var raft) ->
                    finished.accept(
                            new AddressChange(
                                    moved.get(),
                                    access.shell(),
                                    access.commands(),
                                    raft.moved(moved.get()),
                                    copy()));
            case Page.ByHand() -> {
                // the rest is typed elsewhere
            }
        }
    }

    private void look() {
        var shell = access.shell();
        var command = access.commands().show();
        newAttempt();
        await(
                Phrase.of("repair.wait.look"),
                () -> shell.run(command),
                result -> {
                    if (result.isDone()) {
                        looked(result.output());
                    } else {
                        fail(refusal(shell, command, result));
                    }
                });
    }

    private void looked(String output) {
        try {
            var raft = RaftMembers.parse(output);
            raft.holders().forEach(this::askAddress);
            var looked = access.name(raft);
            newest.put(looked, raft.newest());
            show(new Page.Choose(looked, raft));
            if (works()) {
                leftovers().stream()
                        .findFirst()
                        .ifPresent(left -> recipe.set(new Recipe.Leftover(left.address())));
            }
        } catch (IllegalArgumentException unreadable) {
            fail(
                    new WizardError(
                            Phrase.of("repair.unreadable"),
                            output,
                            Phrase.of("repair.refused.advice")));
        }
    }

    /// What was typed before stays.
    private void askAddress(Holder holder) {
        addresses.computeIfAbsent(
                holder.name(),
                _ -> {
                    var address = new SimpleStringProperty(holder.address());
                    address.addListener(_ -> readAddresses());
                    return address;
                });
        readAddresses();
    }

    private void readAddresses() {
        var typed = new LinkedHashMap<String, String>();
        addresses.forEach((name, address) -> typed.put(name, address.get().strip()));
        moved.set(typed);
    }

    private static boolean isAddress(String text) {
        var address = ADDRESS.matcher(text);
        return address.matches() && Integer.parseInt(address.group(2)) < 1 << 16;
    }

    /// Whether all are addresses of their own, and one of them is new.
    boolean isMoved(RaftMembers raft) {
        var all = moved.get().values();
        return all.stream().allMatch(RepairWorkflow::isAddress)
                && Set.copyOf(all).size() == all.size()
                && !raft.moved(moved.get()).equals(raft.list());
    }

    private static WizardError refusal(
            MemberShell shell, String command, MemberShell.Result result) {
        return shell.hasNoConnection(result)
                ? new WizardError(
                        Phrase.of("repair.ssh", shell.host()),
                        result.output(),
                        Phrase.of("repair.ssh.advice", shell.host()))
                : new WizardError(
                        Phrase.of("repair.refused"),
                        command + "\n" + result.output(),
                        Phrase.of("repair.refused.advice"));
    }

    private DatabaseRepair plan(String member) {
        var leftover =
                recipe.get() instanceof Recipe.Leftover(var address)
                        ? Optional.of(address)
                        : Optional.<String>empty();
        return new DatabaseRepair(
                member, leftover, counted(), access.shell(), access.commands(), copy());
    }

    /// Name of a copy of the database, another one each time.
    String copy() {
        return "database-before-repair-" + STAMP.format(time.instant()) + ".tar.gz";
    }

    /// Members of the database that the cluster does not know.
    List<Holder> leftovers() {
        return raft().leftovers(
                        cluster.getValue().members().stream().map(MemberImage::name).toList());
    }
}
