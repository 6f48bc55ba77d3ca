package dev.pileus.desktop.settings.placement;

import dev.pileus.api.Instance;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.desktop.wizards.Form;
import dev.pileus.desktop.wizards.FormWorkflow;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.instances.apart.ApartBreaks;
import dev.pileus.model.instances.apart.ApartRequest;
import dev.pileus.model.text.NaturalOrder;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;

/// Asks for the name of the rule that keeps instances apart and, for one instance, from which
/// other.
final class ApartWorkflow extends FormWorkflow {
    private final StringProperty name = new SimpleStringProperty("");
    private final StringProperty partner = new SimpleStringProperty("");
    private final ClusterImage image;
    private final List<InstanceKey> instances;
    private final Consumer<ApartRequest> finished;

    ApartWorkflow(
            Tasks tasks,
            ClusterImage image,
            List<InstanceKey> instances,
            Consumer<ApartRequest> finished) {
        super(
                tasks,
                Phrase.of("apart.ask", ApartBreaks.names(instances)),
                Phrase.of("wizard.plan"));
        this.image = image;
        this.instances = instances;
        this.finished = finished;
        partner.subscribe(this::proposeRule);
        watch(List.of(name, partner));
    }

    @Override
    protected void fill(Form form) {
        var existing = FXCollections.observableArrayList(ApartRequest.existing(image, instances));
        form.explanation(Phrase.of("apart.ask.meaning"));
        if (instances.size() == 1) {
            form.section(Phrase.of("apart.partner"))
                    .select("apart-partner", partner, partners(), Phrase.of("apart.partner.none"));
        }
        form.section(Phrase.of("apart.name"))
                .suggesting("apart-name", name, existing)
                .fault(this::problem, name)
                .note(ApartBreaks.serverIgnoresKey(image));
    }

    /// Returns the names of the other instances of the project, after the empty choice.
    private List<String> partners() {
        var own = instances.getFirst();
        var others =
                image.instances().stream()
                        .map(InstanceKey::of)
                        .filter(key -> key.project().equals(own.project()) && !key.equals(own))
                        .map(InstanceKey::name)
                        .sorted(NaturalOrder.IGNORING_CASE);
        return Stream.concat(Stream.of(""), others).toList();
    }

    private Optional<Instance> instanceNamed(String other) {
        return image.instance(new InstanceKey(instances.getFirst().project(), other));
    }

    private String ruleOf(String other) {
        return instanceNamed(other).map(instance -> instance.setting(ApartRules.KEY)).orElse("");
    }

    /// Fills in the rule that the chosen instance has, unless a name was typed.
    private void proposeRule(String before, String chosen) {
        if (name.get().isBlank() || name.get().equals(ruleOf(before))) {
            name.set(ruleOf(chosen));
        }
    }

    private ApartRequest request() {
        var rule = name.get().strip();
        var joining = new ArrayList<>(instances);
        if (!ruleOf(partner.get()).equals(rule)) {
            instanceNamed(partner.get()).map(InstanceKey::of).ifPresent(joining::add);
        }
        return new ApartRequest(joining, rule);
    }

    private Optional<Phrase> problem() {
        return name.get().isBlank() ? Optional.empty() : request().nameProblem(image);
    }

    @Override
    protected boolean isComplete() {
        return !name.get().isBlank() && problem().isEmpty();
    }

    @Override
    protected void finish() {
        finished.accept(request());
    }
}
