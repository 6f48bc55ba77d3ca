package dev.pileus.desktop.members;

import dev.pileus.api.ClusterMember;
import dev.pileus.api.MemberUpdate;
import dev.pileus.cloud.ServiceAddress;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.desktop.wizards.Note;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.members.MemberEdit;
import dev.pileus.model.members.MemberRequest;
import dev.pileus.model.members.RoleEffect;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.Observable;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.collections.FXCollections;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.FlowPane;

/// The form that edits the properties and configuration of one or several members.
final class MemberEditWorkflow extends FormWorkflow {
    private static final String USER = "user.";
    private static final String DIFFERENT = "—";

    private final ClusterImage image;
    private final List<String> members;
    private final MemberUpdate common;
    private final List<MemberUpdate> shown;
    private final Consumer<MemberRequest.Edit> finished;
    private final StringProperty domain = new SimpleStringProperty();
    private final StringProperty description = new SimpleStringProperty();
    private final StringProperty scheduler = new SimpleStringProperty();
    private final StringProperty userKeys = new SimpleStringProperty();
    private final Map<String, ObjectProperty<Tick>> groups = new LinkedHashMap<>();
    private final Map<String, ObjectProperty<Tick>> roles = new LinkedHashMap<>();

    /// Creates the form, prefilled with the values that all the given members share.
    ///
    /// @param members at least one
    /// @param filledIn the changes of a failed attempt, which prefill the form
    /// @param finished receives the resulting edit
    MemberEditWorkflow(
            ClusterImage image,
            List<String> members,
            List<MemberEdit.Change> filledIn,
            Tasks tasks,
            Consumer<MemberRequest.Edit> finished) {
        super(
                tasks,
                Phrase.of("members.edit.title", String.join(", ", members), members.size()),
                Phrase.of("members.edit.run"));
        this.image = image;
        this.members = members;
        this.common = present().reduce(MemberEditWorkflow::common).orElseThrow();
        this.shown =
                members.stream()
                        .flatMap(name -> image.member(name).stream())
                        .map(member -> shown(member, filledIn))
                        .toList();
        this.finished = finished;
        var first = shown.stream().reduce(MemberEditWorkflow::common).orElseThrow();
        domain.set(first.failureDomain());
        description.set(first.description());
        scheduler.set(scheduler(shown.stream()));
        userKeys.set(
                first.config().entrySet().stream()
                        .filter(MemberEditWorkflow::isLine)
                        .sorted(Map.Entry.comparingByKey())
                        .map(entry -> entry.getKey() + "=" + entry.getValue())
                        .collect(Collectors.joining("\n")));
        image.groups()
                .forEach(group ->
                        groups.put(group.name(), tick(group.name(), MemberUpdate::groups)));
        RoleEffect.offered(image, members)
                .forEach(role -> roles.put(role, tick(role, MemberUpdate::roles)));
        var inputs = new ArrayList<Observable>(List.of(domain, description, scheduler, userKeys));
        inputs.addAll(groups.values());
        inputs.addAll(roles.values());
        watch(inputs);
    }

    /// Returns the values that both members share; those that differ are empty or left out.
    private static MemberUpdate common(MemberUpdate one, MemberUpdate other) {
        var config = new LinkedHashMap<>(one.config());
        config.entrySet().retainAll(other.config().entrySet());
        return new MemberUpdate(
                one.roles().stream().filter(other.roles()::contains).toList(),
                one.failureDomain().equals(other.failureDomain()) ? one.failureDomain() : "",
                one.description().equals(other.description()) ? one.description() : "",
                config,
                one.groups().stream().filter(other.groups()::contains).toList());
    }

    private static MemberUpdate shown(MemberImage member, List<MemberEdit.Change> filledIn) {
        return filledIn.stream()
                .filter(change -> change.member().equals(member.name()))
                .map(MemberEdit.Change::after)
                .findFirst()
                .orElseGet(() -> member.member().writable());
    }

    private Stream<MemberUpdate> present() {
        return members.stream()
                .flatMap(name -> image.member(name).stream())
                .map(member -> member.member().writable());
    }

    private ObjectProperty<Tick> tick(String name, Function<MemberUpdate, List<String>> names) {
        long having = shown.stream().filter(member -> names.apply(member).contains(name)).count();
        return new SimpleObjectProperty<>(
                having == 0 ? Tick.OFF : having == members.size() ? Tick.ON : Tick.MIXED);
    }

    @Override
    protected void fill(Form form) {
        if (members.size() > 1) {
            form.explanation(Phrase.of("members.edit.several"));
        }
        form.section(Phrase.of("members.field.domain"))
                .suggesting(
                        "member-domain",
                        domain,
                        FXCollections.observableArrayList(image.failureDomains()))
                .section(Phrase.of("members.field.groups"))
                .add(ticks("member-group", groups))
                .note(() -> note(hasNoGroup(), "members.field.groups.none"), causes())
                .section(Phrase.of("members.field.roles"))
                .add(ticks("member-role", roles))
                .note(this::rolesNote, roles.values().toArray(ObservableValue<?>[]::new))
                .section(Phrase.of("members.field.scheduler"))
                .select(
                        "member-scheduler",
                        scheduler,
                        scheduler(present()).equals(DIFFERENT)
                                ? List.of(DIFFERENT, "all", "group", "manual")
                                : List.of("all", "group", "manual"))
                .note(
                        () ->
                                note(
                                        false,
                                        "members.field.scheduler."
                                                + (scheduler.get().equals(DIFFERENT)
                                                        ? "different"
                                                        : scheduler.get())),
                        scheduler)
                .section(Phrase.of("members.field.description"))
                .text("member-description", description, Phrase.verbatim(""))
                .section(Phrase.of("members.field.userKeys"))
                .lines("member-user-keys", userKeys, 3)
                .note(
                        () ->
                                badLine()
                                        .map(line ->
                                                Note.danger("members.field.userKeys.bad", line))
                                        .orElse(Note.neutral("members.field.userKeys.note")),
                        userKeys);
    }

    private RoleEffect roleEffect() {
        return RoleEffect.of(image, edit().changes());
    }

    private Note rolesNote() {
        return roleEffect()
                .effect()
                .map(effect -> new Note(effect.tone(), effect.headline()))
                .orElseGet(() -> new Note(Tone.NEUTRAL, RoleEffect.explanation(roles.keySet())));
    }

    private ObservableValue<?>[] causes() {
        return groups.values().toArray(ObservableValue<?>[]::new);
    }

    private static Note note(boolean wrong, String key) {
        return new Note(wrong ? Tone.DANGER : Tone.NEUTRAL, Phrase.of(key));
    }

    /// The state of a check box that applies to several members.
    private enum Tick {
        ON,
        OFF,
        /// Only some of the members have the group or role; each is left unchanged.
        MIXED;

        private static Tick of(CheckBox box) {
            return box.isIndeterminate() ? MIXED : box.isSelected() ? ON : OFF;
        }
    }

    /// Creates the check boxes, tri-state where members differ; each has the id `ID-NAME`.
    private static Node ticks(String id, Map<String, ObjectProperty<Tick>> boxes) {
        var row = new FlowPane(16, 8);
        boxes.forEach((name, tick) -> {
            var box = new CheckBox(name);
            box.setMnemonicParsing(false);
            box.setId(id + "-" + name);
            box.setAllowIndeterminate(tick.get() == Tick.MIXED);
            box.setIndeterminate(tick.get() == Tick.MIXED);
            box.setSelected(tick.get() == Tick.ON);
            box.setOnAction(_ -> tick.set(Tick.of(box)));
            row.getChildren().add(box);
        });
        return row;
    }

    private static List<String> ticked(
            Map<String, ObjectProperty<Tick>> boxes, List<String> present) {
        var names = new LinkedHashSet<>(present);
        boxes.forEach((name, tick) -> {
            switch (tick.get()) {
                case ON -> names.add(name);
                case OFF -> names.remove(name);
                case MIXED -> {
                    // Leaves the group or role unchanged: its check box is indeterminate, so each
                    // member keeps its current value.
                }
            }
        });
        return List.copyOf(names);
    }

    /// Returns whether the form can edit a setting: only `user.` keys with a single-line value.
    private static boolean isLine(Map.Entry<String, String> setting) {
        return setting.getKey().startsWith(USER)
                && !setting.getKey().equals(ServiceAddress.KEY)
                && !setting.getValue().contains("\n");
    }

    private Stream<String> lines() {
        return userKeys.get().lines().map(String::strip).filter(line -> !line.isEmpty());
    }

    private Optional<String> badLine() {
        var keys = new HashSet<String>();
        return lines().filter(line ->
                        !line.matches("user\\.[^=\\s]+=.*") || !keys.add(line.split("=", 2)[0]))
                .findFirst();
    }

    private boolean hasNoGroup() {
        return edit().changes().stream().anyMatch(change -> change.after().groups().isEmpty());
    }

    @Override
    protected boolean isComplete() {
        return badLine().isEmpty()
                && !hasNoGroup()
                && !roleEffect().isRefused()
                && edit().changes().stream()
                        .noneMatch(change -> change.after().failureDomain().isBlank())
                && !edit().changes().isEmpty();
    }

    @Override
    protected void finish() {
        finished.accept(edit());
    }

    /// Builds the edit request: values in the form apply to every member, and fields left blank or
    /// indeterminate because the members differ stay unchanged.
    private MemberRequest.Edit edit() {
        return new MemberRequest.Edit(MemberEdit.changesOf(image, members, this::changed));
    }

    private MemberUpdate changed(MemberUpdate present) {
        var config = new LinkedHashMap<>(present.config());
        common.config().entrySet().stream()
                .filter(MemberEditWorkflow::isLine)
                .map(Map.Entry::getKey)
                .forEach(config::remove);
        lines().filter(line -> line.contains("="))
                .map(line -> line.split("=", 2))
                .forEach(pair -> config.put(pair[0], pair[1]));
        if (!List.of(DIFFERENT, scheduler(Stream.of(present))).contains(scheduler.get())) {
            config.put(ClusterMember.SCHEDULER, scheduler.get());
        }
        var newDomain = domain.get().strip();
        return new MemberUpdate(
                ticked(roles, present.roles()),
                newDomain.isEmpty() && common.failureDomain().isEmpty()
                        ? present.failureDomain()
                        : newDomain,
                description.get().equals(common.description())
                        ? present.description()
                        : description.get(),
                config,
                ticked(groups, present.groups()));
    }

    /// Returns the scheduler setting that all members share, or a dash if they differ.
    private static String scheduler(Stream<MemberUpdate> members) {
        var values =
                members.map(one -> one.config().getOrDefault(ClusterMember.SCHEDULER, "all"))
                        .distinct()
                        .toList();
        return values.size() == 1 ? values.getFirst() : DIFFERENT;
    }
}
