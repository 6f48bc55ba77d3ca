package dev.pileus.model.transfer;

import dev.pileus.client.ClientException;
import dev.pileus.client.ServerApi;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.StepPlan.FailedException;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import java.time.Duration;
import java.util.Optional;

/// The instance whose copy moves back into its place. It waits under another name until the files
/// of the arrival have been compared. Methods that take a server block.
///
/// @param cluster the name of its connection
/// @param planned the instance as it was when the user agreed to lose it
record ReplacedInstance(String cluster, InstanceReading planned) {
    private static final Duration TIMEOUT = Duration.ofHours(6);
    private static final String SUFFIX = "-replaced";
    private static final int LONGEST_NAME = 63;

    private InstanceKey home() {
        return InstanceKey.of(planned.instance());
    }

    InstanceKey aside() {
        var name = home().name();
        int kept = Math.min(name.length(), LONGEST_NAME - SUFFIX.length());
        return new InstanceKey(home().project(), name.substring(0, kept) + SUFFIX);
    }

    String asideTitle() {
        return title(aside());
    }

    void requireAsPlanned(ServerApi server) {
        requireUntouched(server, home());
    }

    void setAside(StepContext context) {
        rename(context, home(), aside());
    }

    void delete(StepContext context) {
        var server = context.server();
        requireUntouched(server, aside());
        context.finish(server.instances().delete(aside().project(), aside().name()), TIMEOUT);
    }

    /// Gives the instance its name back after a failed move, if that is free.
    ///
    /// @return where the instance is; empty if it has never left
    Optional<Remark> putBack(StepContext context) {
        var server = context.server();
        try {
            var atHome = InstanceReading.find(server, home());
            if (atHome.filter(now -> now.isUntouchedSince(planned)).isPresent()) {
                return Optional.empty();
            }
            if (atHome.isEmpty()) {
                requireUntouched(server, aside());
                rename(context, aside(), home());
                return Optional.of(Remark.neutral("transfer.back.restored", title(home())));
            }
            return Optional.of(Remark.caution("transfer.back.aside", title(home()), asideTitle()));
        } catch (ClientException | FailedException unknown) {
            return Optional.of(
                    Remark.caution("transfer.back.unknown", title(home()), asideTitle()));
        }
    }

    private void requireUntouched(ServerApi server, InstanceKey key) {
        if (!InstanceReading.read(server, key).isUntouchedSince(planned)) {
            throw new FailedException(Phrase.of("transfer.touched", title(key)));
        }
    }

    private String title(InstanceKey key) {
        return cluster + ":" + key.title();
    }

    static void rename(StepContext context, InstanceKey from, InstanceKey to) {
        context.finish(
                context.server().instances().rename(from.project(), from.name(), to.name()),
                TIMEOUT);
    }
}
