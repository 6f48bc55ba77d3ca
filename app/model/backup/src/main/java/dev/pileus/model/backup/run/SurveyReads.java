package dev.pileus.model.backup.run;

import dev.pileus.client.ClientException;
import dev.pileus.model.backup.store.BackupOmission;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Sends the requests that find out what a cluster holds, and records each failure as an omission,
/// so that an unread list never passes for an empty one. Thread-safe.
final class SurveyReads {
    private final Set<BackupOmission> omissions =
            Collections.synchronizedSet(new LinkedHashSet<>());

    /// Returns the result of a request; empty if it fails.
    ///
    /// @param path names what is read, below `/1.0`
    <T> Optional<T> get(String path, Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (ClientException failed) {
            omit(BackupOmission.Reason.UNREAD, "/1.0/" + path, failed.reason());
            return Optional.empty();
        }
    }

    <T> List<T> list(String path, Supplier<List<T>> request) {
        return get(path, request).orElse(List.of());
    }

    void omit(BackupOmission.Reason reason, String subject, String detail) {
        omissions.add(new BackupOmission(reason, subject, detail));
    }

    List<BackupOmission> omissions() {
        return List.copyOf(omissions);
    }
}
