package dev.pileus.model.health;

import dev.pileus.api.Instance;
import dev.pileus.model.change.PlanRequest;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.text.Phrase;
import java.util.Locale;

/// The advice on how to resolve a health finding, and a link that leads to the fix.
///
/// @param advice whole sentences that stand by themselves, also on the command line
/// @param label the text of the link that takes the step
public record Remedy(Phrase advice, Phrase label, Step step) {
    /// The action behind a finding's link.
    public sealed interface Step {
        /// Opens the plan of a change that resolves the finding.
        record Propose(PlanRequest request) implements Step {}

        /// Selects the entity, such as a member or a pool, on which the user should act.
        record Show(Entity entity) implements Step {}

        record Open(Page page) implements Step {}

        /// Diagnoses the cluster's database.
        record Diagnose() implements Step {}

        /// Finds out why a member does not answer.
        record DiagnoseMember(Entity.Member member) implements Step {}

        /// Opens the plan that renews a member's own certificate.
        record RenewCertificate(Entity.Member member) implements Step {}

        /// Opens the plan that restarts a member's daemon.
        record RestartDaemon(Entity.Member member) implements Step {}

        /// Proposes moves that spread the instances.
        record Balance() implements Step {}
    }

    /// The views that remedies lead to.
    public enum Page {
        MAP,
        MEMBERS,
        COMPARE,
        CERTIFICATES,
        WARNINGS,
        SETTINGS,
        ROLLING,
        BACKUPS
    }

    public static Remedy propose(Phrase advice, Phrase label, PlanRequest request) {
        return new Remedy(advice, label, new Step.Propose(request));
    }

    public static Remedy show(Phrase advice, Entity entity) {
        return new Remedy(advice, Phrase.of("health.show", entity.name()), new Step.Show(entity));
    }

    public static Remedy show(Phrase advice, Instance instance) {
        return show(advice, new Entity.Instance(instance.project(), instance.name()));
    }

    /// Returns a remedy whose link leads to the diagnosis of a member.
    public static Remedy diagnose(Phrase advice, String member) {
        return new Remedy(
                advice,
                Phrase.of("outage.why"),
                new Step.DiagnoseMember(new Entity.Member(member)));
    }

    public static Remedy restartDaemon(Phrase advice, String member) {
        return new Remedy(
                advice,
                Phrase.of("members.restart.of", member),
                new Step.RestartDaemon(new Entity.Member(member)));
    }

    public static Remedy open(Phrase advice, Page page) {
        var label = Phrase.of("health.open." + page.name().toLowerCase(Locale.ROOT));
        return new Remedy(advice, label, new Step.Open(page));
    }
}
