package dev.pileus.model.health;

import dev.pileus.model.text.Phrase;

/// Identifies a health check. Unlike [CheckCode], the set is open.
///
/// @param name the stable code that scripts and stored mutes use
/// @param released the code under which the released `HealthReport` lists this check's results
public record CheckId(String name, CheckCode released) {
    public static CheckId of(CheckCode code) {
        return new CheckId(code.name(), code);
    }

    /// Returns whether this is the released check itself, not one that is listed under its code.
    public boolean is(CheckCode code) {
        return name.equals(code.name());
    }

    /// Returns what the check looks for, such as "Offline members".
    public Phrase title() {
        return Phrase.of("health.title." + name);
    }

    @Override
    public String toString() {
        return name;
    }
}
