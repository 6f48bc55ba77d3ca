package dev.pileus.model.health;

import dev.pileus.api.Instance;
import dev.pileus.model.request.ChangeRequest;
import dev.pileus.model.store.Entity;
import dev.pileus.model.text.Phrase;
import java.util.Locale;

/// What to do about a finding.
///
/// @param advice whole sentences that stand by themselves, also on the command line
/// @param label the text of the link that takes the step
public record Remedy(Phrase advice, Phrase label, Step step) {
    /// Where the link leads.
    public sealed interface Step {
        /// Opens the plan of a change that ends the finding.
        record Propose(ChangeRequest request) implements Step {}

        /// Selects the object on which to act.
        record Show(Entity entity) implements Step {}

        record Open(Page page) implements Step {}
    }

    /// The views that remedies lead to.
    public enum Page {
        MAP,
        MEMBERS,
        CERTIFICATES,
        WARNINGS,
        SETTINGS,
        ROLLING
    }

    static Remedy propose(Phrase advice, Phrase label, ChangeRequest request) {
        return new Remedy(advice, label, new Step.Propose(request));
    }

    static Remedy show(Phrase advice, Entity entity) {
        return new Remedy(advice, Phrase.of("health.show", entity.name()), new Step.Show(entity));
    }

    static Remedy show(Phrase advice, Instance instance) {
        return show(advice, new Entity.Instance(instance.project(), instance.name()));
    }

    static Remedy open(Phrase advice, Page page) {
        var label = Phrase.of("health.open." + page.name().toLowerCase(Locale.ROOT));
        return new Remedy(advice, label, new Step.Open(page));
    }
}
