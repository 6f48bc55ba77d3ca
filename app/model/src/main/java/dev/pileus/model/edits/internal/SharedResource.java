package dev.pileus.model.edits.internal;

import dev.pileus.api.Instance;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Versioned;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.Entity;
import dev.pileus.model.store.UnreadPart;
import dev.pileus.model.text.Phrase;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// A resource whose configuration reaches the instances that use it. Each kind implements this as a
/// record, and gets its plan, conflict check and undo from [SharedEdit].
public interface SharedResource {
    Entity subject();

    /// Returns the parts of an image, besides the instances, that the other methods read.
    List<UnreadPart.Part> parts();

    /// Returns the configuration in an image; empty if the resource is not listed.
    Optional<SharedConfig> in(ClusterImage image);

    List<Instance> users(ClusterImage image);

    /// Returns what the changes do to one of the [#users]; empty if they do not reach it.
    List<Impact> impacts(Instance user, List<FieldChange> changes, ClusterImage image);

    /// Reads the configuration from the server; blocks.
    Versioned<SharedConfig> read(ServerApi server);

    /// Replaces the configuration if the ETag still matches; blocks.
    void write(ServerApi server, SharedConfig config, String etag);

    /// One effect of an edit on an instance.
    ///
    /// @param text completes a sentence that begins with the instance, such as "loses disk data"
    /// @param disrupts whether the instance loses a device, network or disk, or may do so
    record Impact(Phrase text, boolean disrupts) {
        static final Impact CHANGED = new Impact(Phrase.of("config.impact.changed"), false);

        /// Returns the impact of changed keys, of which each disrupts unless it is known not to.
        static List<Impact> ofKeys(List<FieldChange> changes, Pattern harmless, Phrase disruption) {
            return changes.stream()
                    .filter(change -> change.is(SharedConfig.Section.CONFIG))
                    .map(change ->
                            harmless.matcher(change.field().name()).matches()
                                    ? new Impact(Phrase.of("config.impact.harmless"), false)
                                    : new Impact(disruption, true))
                    .toList();
        }
    }
}
