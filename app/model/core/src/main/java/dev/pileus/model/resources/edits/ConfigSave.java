package dev.pileus.model.resources.edits;

import dev.pileus.model.change.StepPlan;
import dev.pileus.model.change.Task;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.util.List;

/// The plan that replaces the writable configuration of an API object, such as an instance or a
/// profile, with the edited YAML.
///
/// @param name the name of the object
public record ConfigSave(String name, Task write, List<Remark> obstacles) implements StepPlan {
    public ConfigSave {
        obstacles = List.copyOf(obstacles);
    }

    @Override
    public String key() {
        return "config.plan.";
    }

    @Override
    public List<Object> arguments() {
        return List.of(name);
    }

    @Override
    public List<Step> steps() {
        return List.of(new Step(name, text("step"), Phrase.verbatim(""), "", write));
    }
}
