package dev.pileus.model.definitions;

import dev.pileus.api.ImageAlias;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.Entity;
import dev.pileus.model.forecast.StockCommands;
import dev.pileus.model.resources.stored.StoredObjects;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Map;

/// Adds or removes an image alias.
public record ImageNaming(
        Entity.Image image, String alias, boolean isRemoval, StockCommands commands)
        implements StepPlan {
    @Override
    public String key() {
        return "definitions.alias." + (isRemoval ? "remove." : "add.");
    }

    @Override
    public List<Object> arguments() {
        return List.of(alias, image.name());
    }

    @Override
    public List<Step> steps() {
        return List.of(
                new Step(
                        alias,
                        text("run"),
                        Phrase.verbatim(""),
                        isRemoval
                                ? commands.of("image alias delete", alias, image.project())
                                : commands.of(
                                        "image alias create",
                                        alias,
                                        image.project(),
                                        image.fingerprint()),
                        new Change(image, alias, isRemoval)));
    }

    private record Change(Entity.Image image, String alias, boolean isRemoval)
            implements Task, Expecting {
        @Override
        public void run(StepContext context) {
            var server = context.server();
            if (isRemoval) {
                server.images().unname(image.project(), alias);
            } else {
                var type = server.images().get(image.project(), image.fingerprint()).value().type();
                server.images()
                        .name(
                                image.project(),
                                new ImageAlias(alias, "", image.fingerprint(), type));
            }
        }

        @Override
        public List<Postcondition> postconditions() {
            var stored = StoredObjects.alias(image.project(), alias);
            return List.of(
                    isRemoval
                            ? stored.isGone()
                            : stored.has(Map.of("fingerprint", image.fingerprint())));
        }
    }
}
