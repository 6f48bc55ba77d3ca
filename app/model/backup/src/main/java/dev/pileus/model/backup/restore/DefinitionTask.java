package dev.pileus.model.backup.restore;

import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.definitions.DefinitionPlan;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/// The requests that restore a definition. None replaces a value that the target has.
sealed interface DefinitionTask extends Task, Expecting {
    record Create(ApiObject object, Object body) implements DefinitionTask {
        @Override
        public void run(StepContext context) {
            object.create(context.server(), body);
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(object.stored().isCreatedWith(ApiObject.values(body)));
        }
    }

    /// Creates a definition that a later step completes.
    record Begin(ApiObject object, Object body, RestoreJournal journal) implements DefinitionTask {
        @Override
        public void run(StepContext context) {
            var server = context.server();
            claim(object, journal, server);
            object.create(server, body);
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(object.stored().isCreatedWith(ApiObject.values(body)));
        }
    }

    /// Defines a pool or network on each member, and creates it.
    record CreateOnMembers(ApiObject object, DefinitionPlan plan, RestoreJournal journal)
            implements Task, DefinitionTask {
        @Override
        public void run(StepContext context) {
            claim(object, journal, context.server());
            plan.steps().forEach(step -> step.task().run(context));
            journal.forget(object);
        }

        @Override
        public List<Postcondition> postconditions() {
            return plan.steps().stream()
                    .flatMap(step -> Expecting.of(step.task()).stream())
                    .toList();
        }
    }

    /// Gives a new project its limits and restrictions.
    record Constrain(ApiObject project, Map<String, String> keys, RestoreJournal journal)
            implements DefinitionTask {
        @Override
        public void run(StepContext context) {
            project.edit(
                    context.server(),
                    present ->
                            keys.forEach((key, value) ->
                                    present.withObjectProperty("config")
                                            .putIfAbsent(key, present.stringNode(value))));
            journal.forget(project);
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(project.stored().gains(keys));
        }
    }

    /// Sets fields that are empty, such as the devices of a default profile or the rules of a new
    /// ACL.
    record Fill(ApiObject object, ObjectNode fields, RestoreJournal journal)
            implements DefinitionTask {
        @Override
        public void run(StepContext context) {
            object.edit(
                    context.server(),
                    present -> {
                        if (fields.propertyStream()
                                .anyMatch(one ->
                                        !present.path(one.getKey()).isEmpty()
                                                && !present.path(one.getKey())
                                                        .equals(one.getValue()))) {
                            throw new FailedException(Phrase.of("restore.changed"));
                        }
                        present.setAll(fields);
                    });
            journal.forget(object);
        }

        @Override
        public List<Postcondition> postconditions() {
            return List.of(object.stored().has(ApiObject.values(fields)));
        }
    }

    private static void claim(ApiObject object, RestoreJournal journal, ServerApi server) {
        if (object.find(server).isPresent() && journal.find(object, server).isEmpty()) {
            throw new FailedException(Phrase.of("restore.changed"));
        }
        journal.begin(object, "", "");
    }
}
