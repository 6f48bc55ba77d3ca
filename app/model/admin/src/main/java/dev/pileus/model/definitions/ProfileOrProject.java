package dev.pileus.model.definitions;

import dev.pileus.api.Profile.NewProfile;
import dev.pileus.api.Project.NewProject;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.ResourceKinds;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.resources.stored.StoredValues;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Creates an empty profile, or a project.
public record ProfileOrProject(
        Entity wanted, String description, Map<String, String> config, StockCommands commands)
        implements StepPlan {
    public ProfileOrProject {
        config = Map.copyOf(config);
    }

    @Override
    public String key() {
        return wanted instanceof Entity.Profile ? "definitions.profile." : "definitions.projects.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(wanted.name());
    }

    @Override
    public List<Remark> obstacles() {
        return wanted instanceof Entity.Profile || wanted instanceof Entity.Project
                ? List.of()
                : List.of(Remark.danger("definitions.create.unknown", wanted.name()));
    }

    @Override
    public List<Step> steps() {
        if (!obstacles().isEmpty()) {
            return List.of();
        }
        return List.of(
                new Step(
                        wanted.name(),
                        text("run"),
                        Phrase.verbatim(""),
                        command(),
                        new Make(wanted, description, config)));
    }

    private String command() {
        if (wanted instanceof Entity.Profile(var project, var name)) {
            return commands.of("profile create", name, project);
        }
        return commands.of(
                "project create",
                wanted.name(),
                "",
                new TreeMap<>(config)
                        .entrySet().stream()
                                .flatMap(one ->
                                        List.of("-c", one.getKey() + "=" + one.getValue()).stream())
                                .toArray(String[]::new));
    }

    private record Make(Entity wanted, String description, Map<String, String> config)
            implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            var server = context.server();
            switch (wanted) {
                case Entity.Profile(var project, var name) ->
                        server.profiles()
                                .create(
                                        project,
                                        new NewProfile(name, description, config, Map.of()));
                case Entity.Project(var name) ->
                        server.projects().create(new NewProject(name, description, config));
                default -> throw new IllegalArgumentException("Cannot create " + wanted);
            }
        }

        @Override
        public List<Postcondition> postconditions() {
            var stored =
                    wanted instanceof Entity.Profile profile
                            ? StoredObjects.editable(ResourceKinds.PROFILE, profile)
                            : StoredObjects.editable(
                                    ResourceKinds.PROJECT, new Entity.Project(wanted.name()));
            return List.of(
                    stored.isCreatedWith(StoredValues.with(config, "description", description)));
        }
    }
}
