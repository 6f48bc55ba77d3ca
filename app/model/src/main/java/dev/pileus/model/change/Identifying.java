package dev.pileus.model.change;

import java.util.List;

/// A plan that relies on things which its rows do not tell from others of the same name, such as
/// archives. A plan file is applied only while they are the same.
public interface Identifying {
    /// Returns one untranslated line for each: its name, and a checksum or a creation time.
    List<String> identities();
}
