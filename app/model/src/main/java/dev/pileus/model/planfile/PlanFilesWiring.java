package dev.pileus.model.planfile;

import dev.pileus.model.change.PlanFacts;
import dev.pileus.model.request.ChangeRequest;
import dev.pileus.model.request.Plannable;
import dev.pileus.model.request.Requests;
import dev.pileus.model.text.Messages;
import dev.pileus.model.text.Phrase;

/// Keeps the provider of [PlanFiles], which must be public, out of the API.
final class PlanFilesWiring {
    private PlanFilesWiring() {}

    public static final class Provider implements PlanFiles {
        @Override
        public SavedPlan save(
                Plannable request, PlanFacts facts, PlannedCluster cluster, Messages messages)
                throws PlanFileException {
            var secret = RequestSecrets.find(request);
            if (secret.isPresent()) {
                throw new PlanFileException(Phrase.of("planfile.unsaved.secret", secret.get()));
            }
            var plan = Requests.reviewed(request, facts);
            if (!plan.obstacles().isEmpty() || plan.isEmpty()) {
                throw new PlanFileException(
                        Phrase.of(
                                plan.obstacles().isEmpty()
                                        ? "planfile.unsaved.empty"
                                        : "planfile.unsaved.obstacle"));
            }
            var title = plan.sheet(messages).title();
            var now = messages.moments().now();
            var consequences = Consequences.of(request, facts, messages);
            return switch (request) {
                case ChangeRequest change ->
                        new PlanFile(title, now, cluster, change, consequences);
                case Requests.View change when Requests.isRegistered(change.request()) ->
                        new PlanFormat.Version2(title, now, cluster, change, consequences);
                default -> throw new PlanFileException(Phrase.of("planfile.unsaved.noRequest"));
            };
        }

        @Override
        public ReopenedPlan reopen(
                PlanApplication application, PlanFacts facts, Messages messages) {
            return application.plan(facts, messages);
        }
    }
}
