package dev.pileus.desktop.instances.forms;

import dev.pileus.api.ConfigKeys;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.context.ClusterContext;
import dev.pileus.model.change.ErrorTexts;
import dev.pileus.model.change.Right;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.instances.forms.ConfigForm;
import dev.pileus.model.instances.forms.FieldEdit;
import dev.pileus.model.instances.forms.FormCatalog;
import dev.pileus.model.instances.forms.FormDraft;
import dev.pileus.model.instances.forms.FormTarget;
import dev.pileus.model.instances.forms.FormYaml;
import dev.pileus.model.instances.forms.ProjectQuota;
import dev.pileus.model.resources.FieldChange;
import dev.pileus.model.resources.SharedConfig;
import dev.pileus.model.resources.edits.MemberKeys;
import dev.pileus.model.text.Phrase;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/// Holds the draft of one form and the user's place in it, and reads what the cluster image lacks.
/// Outlives its pane. FX thread only.
public final class FormEditor {
    private final FormTarget<?, ?, ?> target;
    private final ClusterContext context;
    private final ObjectProperty<ConfigKeys> metadata;
    private final ObjectProperty<ConfigForm> form = new SimpleObjectProperty<>();
    private final ObjectProperty<Place> place = new SimpleObjectProperty<>(new Place("", "", ""));
    private final Set<String> readMembers = new HashSet<>();
    private FormDraft draft = FormDraft.EMPTY;
    private Optional<SharedConfig> listed = Optional.empty();
    private Optional<FormYaml> yaml = Optional.empty();
    private Optional<Phrase> unread = Optional.empty();
    private List<ProjectQuota> quotas = List.of();
    private String member;
    private int panes;

    /// What the pane shows.
    ///
    /// @param section empty for the first
    /// @param search replaces the section unless it is empty
    /// @param focus the key whose input gets the focus; may be empty
    record Place(String section, String search, String focus) {}

    FormEditor(
            FormTarget<?, ?, ?> target,
            ClusterContext context,
            ObjectProperty<ConfigKeys> metadata) {
        this.target = target;
        this.context = context;
        this.metadata = metadata;
        member = context.image().cluster().serverName();
        context.shell()
                .unfinished()
                .add(
                        Phrase.of("config.unfinished", target.subject().name()),
                        this::isChanged,
                        context.lifetime());
        follow(context.image());
    }

    /// Returns the form, which is replaced whenever anything in this editor changes.
    public ObservableValue<ConfigForm> form() {
        return form;
    }

    public void edit(UnaryOperator<FormDraft> change) {
        draft = change.apply(draft);
        publish();
    }

    /// Follows the cluster while a pane is open.
    void open(Lifetime pane) {
        pane.follow(context.cluster().image(), this::follow);
        read();
        panes++;
        pane.atEnd(this::closed);
    }

    /// Releases the image, which is large for a large cluster and is no longer followed.
    private void closed() {
        panes--;
        if (panes == 0) {
            form.set(new ConfigForm(target, draft, metadata.get(), ClusterImage.nothing()));
        }
    }

    private void follow(ClusterImage image) {
        var newest = target.listed(image);
        if (!newest.equals(listed)) {
            listed = newest;
            draft = newest.map(draft::rebased).orElse(draft);
        }
        publish();
    }

    private void publish() {
        var next = new ConfigForm(target, draft, metadata.get(), context.image());
        yaml = yaml.map(text -> text.following(next));
        form.set(next);
    }

    /// Reads the metadata, the chosen member's keys and a project's use.
    void read() {
        unread = Optional.empty();
        var server = context.server();
        var capabilities = context.image().capabilities();
        var described = context.image().server();
        var subject = target.subject();
        if (capabilities.describesKeys() && metadata.get().equals(ConfigKeys.NONE)) {
            load(
                    () -> server.server().configKeys(described),
                    read -> {
                        metadata.set(read);
                        readMembers();
                    });
        }
        if (subject instanceof Entity.Project && capabilities.tellsProjectUsage()) {
            load(() -> ProjectQuota.read(server, subject.name()), read -> quotas = read);
        }
        readMembers();
    }

    private void readMembers() {
        publish();
        if (form.get().catalog().sections().contains(FormCatalog.MEMBERS)) {
            Stream.concat(
                            Stream.of(member),
                            draft.changes().stream().map(one -> one.field().member()))
                    .filter(name -> !name.isEmpty())
                    .distinct()
                    .forEach(this::readMember);
        }
    }

    private void readMember(String name) {
        load(
                () -> MemberKeys.read(context.server(), target.subject(), name),
                keys -> {
                    readMembers.add(name);
                    draft = draft.rebased(name, keys);
                });
    }

    private <T> void load(Callable<T> work, Consumer<T> take) {
        context.start(
                "read for a form",
                work,
                result -> {
                    take.accept(result);
                    publish();
                },
                failure -> {
                    unread = Optional.of(Phrase.of("forms.unread", ErrorTexts.of(failure)));
                    publish();
                });
    }

    /// Drops saved changes, and reads what the server has made of them.
    void saved(List<FieldChange> changes) {
        draft = new FormDraft(draft.stored().with(changes), draft.without(changes).changes());
        var known = listed;
        load(
                () -> target.read(context.server()),
                stored -> draft = known.equals(listed) ? draft.rebased(stored) : draft);
        read();
    }

    ObjectProperty<Place> place() {
        return place;
    }

    /// Goes to the input of a key.
    void reveal(String name) {
        publish();
        var catalog = form.get().catalog();
        var key = catalog.key(name);
        place.set(new Place(catalog.section(key), catalog.isCommon(key) ? "" : name, name));
    }

    String member() {
        return member;
    }

    void chooseMember(String name) {
        member = name;
        readMembers.remove(name);
        read();
    }

    /// Returns whether the stored value of a field is known.
    boolean isRead(SharedConfig.Field field) {
        return field.member().isEmpty() ? listed.isPresent() : readMembers.contains(field.member());
    }

    Optional<Phrase> unread() {
        return unread;
    }

    Optional<ProjectQuota> quota(String key) {
        return quotas.stream().filter(quota -> quota.key().equals(key)).findFirst();
    }

    FormYaml yaml() {
        var present = yaml.orElseGet(() -> FormYaml.of(form.get()));
        yaml = Optional.of(present);
        return present;
    }

    void typeYaml(String text) {
        var earlier = yaml();
        var typed = earlier.typed(text, target);
        yaml = Optional.of(typed);
        edit(present -> typed.applyTo(present, earlier));
    }

    boolean isChanged() {
        return !draft.changes().isEmpty() || yaml.flatMap(FormYaml::fault).isPresent();
    }

    /// Returns why this client may not change the resource.
    public Optional<Phrase> refusal() {
        return context.connection().mark().readOnly()
                ? Optional.of(Phrase.of("plan.readOnly"))
                : context.refusal(Right.EDIT, target.subject());
    }

    /// Returns whether the stored configuration is known, and this client may change it.
    public boolean isEditable() {
        return listed.isPresent() && refusal().isEmpty();
    }

    /// Returns what must be corrected before saving.
    Optional<Phrase> obstacle() {
        return yaml.flatMap(FormYaml::fault).or(form.get()::obstacle);
    }

    boolean canSave() {
        return isChanged() && refusal().isEmpty() && obstacle().isEmpty();
    }

    /// Opens the plan. The draft stays until that has succeeded.
    void review() {
        if (canSave()) {
            read();
            context.plans().propose(FieldEdit.of(form.get()));
        }
    }

    void discard() {
        yaml = Optional.empty();
        edit(present -> present.without(present.changes()));
    }
}
