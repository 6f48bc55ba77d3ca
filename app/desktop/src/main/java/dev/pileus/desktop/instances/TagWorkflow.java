package dev.pileus.desktop.instances;

import dev.pileus.api.Instance;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.Tags;
import dev.pileus.model.instances.forms.TagRequest;
import dev.pileus.model.text.Phrase;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;

/// The form that adds tags to instances and removes tags of their own.
final class TagWorkflow extends FormWorkflow {
    private final StringProperty added = new SimpleStringProperty("");
    private final Map<String, BooleanProperty> removed = new TreeMap<>();
    private final Set<Phrase> inherited = new LinkedHashSet<>();
    private final List<InstanceKey> instances;
    private final Consumer<TagRequest> finished;

    TagWorkflow(
            Tasks tasks,
            ClusterImage image,
            List<Instance> selected,
            Consumer<TagRequest> finished) {
        super(
                tasks,
                Phrase.of(
                        "tags.plan.title",
                        Phrase.firstOf(
                                selected.stream().map(one -> InstanceKey.of(one).title()).toList(),
                                3,
                                ", ")),
                Phrase.of("wizard.plan"));
        this.instances = selected.stream().map(InstanceKey::of).toList();
        this.finished = finished;
        for (var instance : selected) {
            for (var tag : Tags.of(instance)) {
                if (Tags.isOwn(instance, tag)) {
                    removed.put(tag, new SimpleBooleanProperty());
                }
                TagRequest.profilesWith(tag, instance, image)
                        .forEach(profile -> inherited.add(Phrase.of("tags.profile", tag, profile)));
            }
        }
        watch(List.of(inputs()));
    }

    private ObservableValue<?>[] inputs() {
        return Stream.concat(Stream.of(added), removed.values().stream())
                .toArray(ObservableValue<?>[]::new);
    }

    @Override
    protected void fill(Form form) {
        form.section(Phrase.of("tags.add"))
                .text("tags-add", added, Phrase.of("tags.add.prompt"))
                .fault(() -> request().problem(), inputs());
        if (!removed.isEmpty()) {
            form.section(Phrase.of("tags.remove")).ticks("tags-remove", removed);
        }
        inherited.forEach(form::note);
    }

    private TagRequest request() {
        var typed = Stream.of(added.get().split("(?U)[\\s,]+", -1)).filter(tag -> !tag.isEmpty());
        return new TagRequest(instances, typed.toList(), Form.ticked(removed));
    }

    @Override
    protected boolean isComplete() {
        var request = request();
        return request.problem().isEmpty()
                && !(request.added().isEmpty() && request.removed().isEmpty());
    }

    @Override
    protected void finish() {
        finished.accept(request());
    }
}
