package dev.pileus.desktop.cluster;

import dev.pileus.desktop.base.LatestTask;
import dev.pileus.desktop.base.Lifetime;
import dev.pileus.desktop.base.Tasks;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.figures.MemberHost;
import dev.pileus.model.cluster.figures.MemberHosts;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.value.ObservableValue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Holds the software and hardware details of the members that are visible in the window. Confined
/// to the FX thread.
public final class ShownHosts {
    private static final Logger LOG = LoggerFactory.getLogger(ShownHosts.class);

    private final ObservableValue<ClusterImage> image;
    private final ReadOnlyObjectWrapper<Map<String, MemberHost>> known =
            new ReadOnlyObjectWrapper<>(Map.of());
    private Consumer<Set<String>> reader = _ -> {};

    ShownHosts(ObservableValue<ClusterImage> image) {
        this.image = image;
    }

    /// Returns the software and hardware details loaded so far, by member name.
    public ObservableValue<Map<String, MemberHost>> known() {
        return known.getReadOnlyProperty();
    }

    /// Loads the members' host details on demand, until the connection ends.
    public void readFrom(MemberHosts source, Tasks tasks, Lifetime connection) {
        var task =
                new LatestTask<Wanted, Map<String, MemberHost>>(
                        tasks,
                        "read the hosts of members",
                        connection,
                        wanted -> source.read(wanted.image(), wanted.members()),
                        this::show,
                        failure -> LOG.error("Reading the hosts of members has failed", failure));
        reader = members -> task.take(new Wanted(image.getValue(), members));

        connection.atEnd(() -> {
            reader = _ -> {};
            known.set(Map.of());
        });
    }

    /// Publishes loaded host details, by member name, if they have changed.
    public void show(Map<String, MemberHost> hosts) {
        if (!hosts.equals(known.get())) {
            known.set(hosts);
        }
    }

    /// Loads the host details of the given members in the background, unless the cached ones are
    /// recent.
    void want(Set<String> members) {
        if (!members.isEmpty()) {
            reader.accept(members);
        }
    }

    private record Wanted(ClusterImage image, Set<String> members) {}
}
