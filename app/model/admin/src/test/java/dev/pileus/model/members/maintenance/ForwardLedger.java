package dev.pileus.model.members.maintenance;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.InstanceKey;
import dev.pileus.model.cluster.ties.BridgeForwards;
import dev.pileus.model.forecast.start.Outages;
import dev.pileus.model.text.Remark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The forwards that a trial has created, against which it checks what plans announce.
final class ForwardLedger {
    private final List<Entry> entries = new ArrayList<>();

    /// A forward on a member, to a running instance of the default project.
    record Entry(String member, String listen, String instance) {
        InstanceKey key() {
            return new InstanceKey("default", instance);
        }
    }

    void add(Entry entry) {
        entries.add(entry);
    }

    /// Returns whether the image shows the forwards of all members that are left.
    boolean isShownBy(ClusterImage image) {
        var shown =
                BridgeForwards.of(image, BridgedGuests.BRIDGE).stream()
                        .flatMap(bridge -> bridge.forwards().stream())
                        .map(BridgeForwards.Forward::listen)
                        .toList();
        return entries.stream()
                .allMatch(one ->
                        shown.contains(one.listen()) || image.member(one.member()).isEmpty());
    }

    /// Returns the forwards whose loss was not announced, and those announced without a loss.
    ///
    /// @param completed false if the plan has failed, so that instances may have stayed
    List<String> mismatches(
            ClusterImage before,
            List<Remark> cautions,
            Map<InstanceKey, Instance> after,
            boolean completed,
            AlarmTally tally) {
        var found = new ArrayList<String>();
        for (var one : entries) {
            var now = after.get(one.key());
            var earlier =
                    before.instance(one.key()).filter(it -> it.location().equals(one.member()));
            // Older servers start a stopped instance on its target, where the forward misses it
            // too.
            boolean lost =
                    earlier.isPresent()
                            && now != null
                            && !now.location().equals(one.member())
                            && (earlier.get().isUp() || now.isUp());
            boolean announced = Outages.announcesForward(cautions, one.listen());
            if (lost) {
                tally.note(
                        earlier.get().isUp()
                                ? "forward left behind"
                                : "forward of a started instance");
            }
            if (lost ? !announced : announced && completed) {
                found.add(one + (lost ? " was lost without a warning" : " was not lost"));
            }
        }
        return found;
    }
}
