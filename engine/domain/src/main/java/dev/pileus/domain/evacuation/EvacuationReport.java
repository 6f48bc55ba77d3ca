package dev.pileus.domain.evacuation;

import dev.pileus.api.ApiException;
import dev.pileus.domain.instances.StoredInstance;
import dev.pileus.domain.operations.Progress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/// Reports the progress of an evacuation or restore with the same texts as LXD and Incus, and
/// collects its failures. Safe for use by many threads.
final class EvacuationReport {
    /// The key of the progress text in the operation's metadata, for both evacuations and restores.
    private static final String STEP = "evacuation_progress";

    private final Progress progress;
    private final List<String> notes = new CopyOnWriteArrayList<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();
    private final List<String> notStarted = new CopyOnWriteArrayList<>();
    private int all;
    private int done;

    EvacuationReport(Progress progress) {
        this.progress = progress;
    }

    /// Adds to the total number of instances to handle.
    synchronized void expect(int instances) {
        all += instances;
    }

    /// Counts one instance as handled, successfully or not, and updates the percentage.
    synchronized void done() {
        done++;
        var percent = all == 0 ? 100 : done * 100 / all;
        progress.put(
                "progress", Map.of("percent", Integer.toString(percent), "stage", "instances"));
    }

    void stopping(StoredInstance instance) {
        progress.put(STEP, "Stopping " + words(instance));
    }

    void movingTo(StoredInstance instance, String member) {
        progress.put(STEP, "Migrating %s to \"%s\"".formatted(words(instance), member));
    }

    void movingFrom(StoredInstance instance) {
        progress.put(
                STEP, "Migrating %s from \"%s\"".formatted(words(instance), instance.location()));
    }

    void starting(StoredInstance instance) {
        progress.put(STEP, "Starting " + words(instance));
    }

    private static String words(StoredInstance instance) {
        return "\"%s\" in project \"%s\"".formatted(instance.name(), instance.project());
    }

    /// Records an outcome that may be unexpected but is not a failure.
    ///
    /// @param what such as `stays on "m1"`
    void note(StoredInstance instance, String what) {
        notes.add(words(instance) + " " + what);
        progress.put("evacuation_notes", List.copyOf(notes));
    }

    /// Records that the evacuation or restore of an instance has failed.
    ///
    /// @param where the instance's location as a phrase, such as `is still on "m1"`
    void failed(StoredInstance instance, String where, RuntimeException why) {
        failures.add(line(instance, where, why));
    }

    /// Records an instance that is on the right member but failed to start.
    void notStarted(StoredInstance instance, String where, RuntimeException why) {
        notStarted.add(line(instance, where, why));
    }

    private static String line(StoredInstance instance, String where, RuntimeException why) {
        var reason = why instanceof ApiException refusal ? refusal.text() : why.getMessage();
        return "%s %s: %s".formatted(words(instance), where, reason);
    }

    /// Checks that no instance has failed to be evacuated or restored.
    ///
    /// @throws ApiException 500 listing each failed instance and its location, if there are any
    void requireSuccess(String what) {
        requireNone(failures, what);
    }

    /// Checks that no instance has failed to start.
    ///
    /// @throws ApiException 500 listing the instances that failed to start, if there are any
    void requireStarted(String what) {
        requireNone(notStarted, what);
    }

    private static void requireNone(List<String> instances, String what) {
        if (!instances.isEmpty()) {
            throw new ApiException(500, what + ": " + String.join("; ", instances));
        }
    }
}
