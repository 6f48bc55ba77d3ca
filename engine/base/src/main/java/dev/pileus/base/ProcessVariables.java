package dev.pileus.base;

import java.io.File;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/// The environment as a map that finds names as the platform does. On Windows,
/// `System.getenv(name)` ignores case, but the map of `System.getenv()` does not.
public final class ProcessVariables {
    private ProcessVariables() {}

    public static Map<String, String> ofThisProcess() {
        return File.separatorChar == '/' ? System.getenv() : asOnWindows(System.getenv());
    }

    /// Returns a copy that ignores the case of names, and lacks the quotes that `set NAME="C:\x"`
    /// leaves in a value.
    public static Map<String, String> asOnWindows(Map<String, String> variables) {
        var copy = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        variables.forEach(
                (name, value) -> copy.put(name, value.replaceFirst("^\"([^\"]*)\"$", "$1")));
        return Collections.unmodifiableMap(copy);
    }
}
