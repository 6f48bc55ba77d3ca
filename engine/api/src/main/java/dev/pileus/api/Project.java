package dev.pileus.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Map;

/// A namespace for instances and, depending on its `features.*` keys, for other entities such as
/// images and profiles (contract 18).
///
/// @param usedBy URLs of the entities in the project
public record Project(
        String name, String description, Map<String, String> config, List<String> usedBy) {
    public static final String DEFAULT = "default";

    public Project {
        name = Absent.text(name);
        description = Absent.text(description);
        config = Absent.map(config);
        usedBy = Absent.list(usedBy);
    }

    /// Returns whether the project has its own entities of a kind, rather than using those of the
    /// default project.
    ///
    /// @param feature the config key of that kind, e.g. `features.images`
    public boolean hasOwn(String feature) {
        return name.equals(DEFAULT) || Flags.isOn(config.getOrDefault(feature, ""));
    }

    /// Returns the writable fields of the project, as the body of a `PUT`.
    public ConfigUpdate writable() {
        return new ConfigUpdate(description, config);
    }

    /// `GET /1.0/projects/NAME/state`: how much of its limits a project uses.
    ///
    /// @param resources by kind, such as `instances`
    public record ProjectState(Map<String, Share> resources) {
        public ProjectState {
            resources = Absent.map(resources);
        }

        /// The limit and usage of one kind of resource.
        ///
        /// @param limit -1: unlimited
        public record Share(@JsonProperty("Limit") long limit, @JsonProperty("Usage") long usage) {}
    }

    /// The body of `POST /1.0/projects`.
    public record NewProject(String name, String description, Map<String, String> config) {
        public NewProject {
            name = Absent.text(name);
            description = Absent.text(description);
            config = Absent.map(config);
        }
    }
}
