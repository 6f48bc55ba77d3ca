package dev.pileus.model.settings;

import java.util.Arrays;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Matches keys against the names with placeholders in a server's metadata.
public final class KeyTemplates {
    private static final Pattern PLACEHOLDER =
            Pattern.compile("(?<!\\d)[A-Z][A-Z_]+|\\*|\\{\\w+}|<\\w+>");

    private KeyTemplates() {}

    public static boolean isTemplate(String name) {
        return PLACEHOLDER.matcher(name).find();
    }

    /// Returns whether a key results from replacing each placeholder with one segment.
    public static boolean fits(String name, String template) {
        return name.matches(
                Arrays.stream(PLACEHOLDER.split(template, -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining("[^.]+")));
    }
}
