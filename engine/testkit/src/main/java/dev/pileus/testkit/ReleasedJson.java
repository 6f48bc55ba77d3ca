package dev.pileus.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import tools.jackson.databind.JsonNode;

/// Compares the JSON that a release has stored with what this build makes of it.
public final class ReleasedJson {
    private ReleasedJson() {}

    /// Asserts that every value is still there; objects may have gained fields.
    ///
    /// @param path names the document in a failure
    public static void assertKept(String path, JsonNode then, JsonNode now) {
        if (then.isObject()) {
            then.forEachEntry((key, value) -> assertKept(path + "." + key, value, now.path(key)));
        } else if (then.isArray()) {
            assertEquals(then.size(), now.size(), path);
            for (var i = 0; i < then.size(); i++) {
                assertKept(path + "." + i, then.get(i), now.path(i));
            }
        } else if (!then.isNull()) {
            assertEquals(then.toString(), now.toString(), path);
        }
    }
}
