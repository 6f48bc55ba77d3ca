package dev.pileus.model.join.run;

import dev.pileus.api.StoragePool.NewStoragePool;
import dev.pileus.model.change.StepContext;
import dev.pileus.model.change.Task;
import dev.pileus.model.change.readback.Expecting;
import dev.pileus.model.change.readback.Postcondition;
import dev.pileus.model.cluster.server.Capabilities;
import dev.pileus.model.join.data.DataItem;
import dev.pileus.model.join.data.DataReturn.Origin;
import dev.pileus.model.join.run.JoinJournal.Stage;
import dev.pileus.model.join.server.OwnKeys;
import dev.pileus.model.join.server.RecoveryScan;
import dev.pileus.model.resources.stored.Stored;
import dev.pileus.model.text.Phrase;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Registers in the cluster what the new member's disks hold, and restores the saved settings.
public record DiskRecovery(JoinRun run) implements Task, Expecting {
    @Override
    public void run(StepContext context) {
        var pools =
                run.intent().from(Origin.DISK).stream()
                        .map(DataItem::pool)
                        .distinct()
                        .map(RecoveryScan::known)
                        .toList();
        run.intent()
                .standIns()
                .forEach(volume -> new ItemSettings(volume, run.name()).createEmpty(context));
        run.onMember(member -> RecoveryScan.importAll(member, pools));
        run.intent()
                .requireSameInstances(
                        context.server(),
                        Phrase.of("joining.run.otherInstance.afterJoin", run.name()));
        var empty = new EmptyVolumes(run.intent().emptyVolumes(true));
        Stream.of(Origin.DISK, Origin.SHARED)
                .flatMap(origin -> run.intent().from(origin).stream())
                .forEach(item -> empty.holdAutostart(context, item));
        settings().forEach(item -> item.restore(context));
        run.reach(Stage.RECOVERED);
    }

    @Override
    public List<Postcondition> postconditions() {
        return Stream.concat(
                        settings().map(ItemSettings::expected),
                        run.intent().adopted().stream().map(this::expected))
                .toList();
    }

    /// Expects the member's own keys, since a mounted pool works with a wrong source until the host
    /// restarts. The engine stores a disk by another name than it was given.
    private Postcondition expected(NewStoragePool pool) {
        var own = new HashMap<>(pool.config());
        boolean isVerbatim =
                Capabilities.of(run.cluster().server()).storage().hasUpstreamPoolTables();
        own.keySet().removeIf(key -> !isVerbatim || !OwnKeys.Owner.POOL.isOwn(key));
        return new Stored(
                        Phrase.verbatim(pool.name() + " · " + run.name()),
                        now ->
                                Optional.of(
                                        now.server()
                                                .storagePools()
                                                .getAt(run.name(), pool.name())
                                                .config()))
                .has(own);
    }

    private Stream<ItemSettings> settings() {
        return run.intent().from(Origin.DISK).stream()
                .map(item -> new ItemSettings(item, run.name()));
    }
}
