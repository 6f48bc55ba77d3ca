package dev.pileus.desktop.preferences;

import dev.pileus.model.files.DamagedFiles;
import dev.pileus.model.files.JsonFile;
import dev.pileus.model.files.JsonFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// Stores settings in one JSON file with a section per feature, each mapped to a record of that
/// feature. An unreadable file is moved aside, so it neither prevents the start nor is overwritten.
/// The file is read again before each save, so that two consoles do not undo each other.
/// Thread-safe.
public final class Settings {
    private static final Logger LOG = LoggerFactory.getLogger(Settings.class);
    private static final JsonMapper json =
            JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();
    private static final JsonFormat<ObjectNode> FORMAT =
            JsonFormat.unversioned(Settings::sections, JsonNode::toPrettyString);

    private final Path file;
    private final List<Runnable> unsaved = new ArrayList<>();
    private ObjectNode sections;
    private Optional<Path> setAside;

    private Settings(Path file, ObjectNode sections, Optional<Path> setAside) {
        this.file = file;
        this.sections = sections;
        this.setAside = setAside;
    }

    /// Reads `settings.json` of a directory, which need not exist.
    public static Settings in(Path directory) {
        var file = directory.resolve("settings.json");
        var loaded = load(file);
        return new Settings(
                file,
                loaded.orElseGet(json::createObjectNode),
                loaded.isPresent() ? Optional.empty() : moveAside(file));
    }

    /// Returns the path to which an unreadable settings file was moved; empty if none was moved.
    public synchronized Optional<Path> setAside() {
        return setAside;
    }

    /// Returns a section, or `otherwise` if it is missing or cannot be mapped to the given type.
    public synchronized <T> T read(String section, Class<T> shape, T otherwise) {
        var node = sections.get(section);
        if (node == null || node.isNull()) {
            return otherwise;
        }
        try {
            return json.treeToValue(node, shape);
        } catch (JacksonException unfit) {
            LOG.warn("Section {} of {} is not used: {}", section, file, unfit.getOriginalMessage());
            return otherwise;
        }
    }

    /// Replaces a section in memory; [#save()] writes it to the file.
    public synchronized void write(String section, Object value) {
        change(section, () -> value);
    }

    /// Changes a part of a section in memory. [#save()] applies the change again to the section as
    /// the file then has it.
    ///
    /// @param edit must be idempotent and free of side effects
    public synchronized <T> void update(
            String section, Class<T> shape, T otherwise, UnaryOperator<T> edit) {
        change(section, () -> edit.apply(read(section, shape, otherwise)));
    }

    private void change(String section, Supplier<?> value) {
        Runnable change = () -> sections.set(section, json.valueToTree(value.get()));
        change.run();
        unsaved.add(change);
    }

    /// Applies the unsaved changes to the file's current content, and writes it atomically. A
    /// failure is logged, not thrown.
    public synchronized void save() {
        var current = load(file);
        if (current.isPresent()) {
            sections = current.get();
            unsaved.forEach(Runnable::run);
        } else {
            setAside = moveAside(file);
        }
        try {
            new JsonFile<>(file, FORMAT).write(sections);
            unsaved.clear();
        } catch (IOException unwritable) {
            LOG.warn("Settings were not saved to {}: {}", file, unwritable.toString());
        }
    }

    /// Reads the sections of the settings file; returns empty if the file is unreadable or damaged.
    private static Optional<ObjectNode> load(Path file) {
        try {
            return Optional.of(
                    new JsonFile<>(file, FORMAT).read().orElseGet(json::createObjectNode));
        } catch (IOException unreadable) {
            LOG.warn(
                    "Settings in {} are not used: {}",
                    file,
                    Objects.requireNonNullElse(unreadable.getCause(), unreadable).getMessage());
            return Optional.empty();
        }
    }

    private static ObjectNode sections(JsonNode document) {
        JsonFormat.requireIntact(document.isObject());
        return (ObjectNode) document;
    }

    private static Optional<Path> moveAside(Path file) {
        try {
            return Optional.of(DamagedFiles.setAside(file));
        } catch (IOException unwritable) {
            LOG.warn("{} was not moved aside: {}", file, unwritable.toString());
            return Optional.empty();
        }
    }
}
