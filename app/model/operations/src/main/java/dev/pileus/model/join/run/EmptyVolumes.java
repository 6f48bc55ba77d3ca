package dev.pileus.model.join.run;

import dev.pileus.api.Flags;
import dev.pileus.model.archives.twins.AutostartHold;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.join.data.DataItem;
import dev.pileus.model.text.Phrase;
import java.util.List;

/// The empty volumes that stand in for lost ones. No instance may start with one unattended.
record EmptyVolumes(List<DataItem> volumes) {

    /// Turns off the autostart of an item if it is an instance that attaches an empty volume, and
    /// says so; blocks.
    void holdAutostart(StepContext context, DataItem item) {
        if (volumes.stream().noneMatch(item::mayAttach)) {
            return;
        }
        var calls = context.server().instances();
        Reads.ifFound(() -> calls.get(item.project(), item.name()).value())
                .filter(found ->
                        Flags.isOn(found.setting(AutostartHold.AUTOSTART))
                                || AutostartHold.isHeld(found.config()))
                .filter(found -> volumes.stream().anyMatch(item.with(found)::mayAttach))
                .ifPresent(_ -> hold(context, item));
    }

    private static void hold(StepContext context, DataItem instance) {
        AutostartHold.apply(context, instance.key(), AutostartHold::held);
        context.readBack().note(Phrase.of("joining.result.autostartOff", instance.title()));
    }
}
