package dev.pileus.domain.transfer;

import dev.pileus.api.ApiException;
import dev.pileus.domain.KeyedLocks;
import dev.pileus.domain.KeyedLocks.Held;
import dev.pileus.domain.storage.PoolVolume;
import dev.pileus.domain.storage.SnapshotFiles.Taking;
import dev.pileus.domain.transfer.DifferencePulls.Origin;
import dev.pileus.domain.transfer.VolumeRefresh.RefreshSource;
import dev.pileus.domain.transfer.VolumeRefresh.RefreshSteps;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/// Selects the snapshots that a `copy --refresh` copies and deletes, and runs the [VolumeRefresh].
/// Instances and custom volumes differ only in their [RefreshTarget]. Thread-safe.
///
/// @param <S> the row of a snapshot
public final class RefreshProcedure<S> {
    private final DifferencePulls pulls;
    private final KeyedLocks locks;
    private final LongFunction<RefreshTarget<S>> targets;

    /// Creates the refresh procedure for either instances or custom volumes.
    ///
    /// @param targets loads the instance or custom volume to overwrite by its row ID, under its
    ///   lock; throws if it is no longer on this member
    public RefreshProcedure(
            DifferencePulls pulls, KeyedLocks locks, LongFunction<RefreshTarget<S>> targets) {
        this.pulls = pulls;
        this.locks = locks;
        this.targets = targets;
    }

    /// Refreshes an instance or custom volume, whose lock the caller holds, from a member of this
    /// cluster.
    ///
    /// @param offered the source's snapshots; empty to leave the snapshots alone
    /// @param origin says where to read, given the snapshots to copy
    public void fromMember(
            Held held,
            Optional<List<S>> offered,
            boolean excludeOlder,
            Function<List<S>, Origin> origin)
            throws InterruptedException {
        var target = targets.apply(held.row());
        var selection = select(target, offered, excludeOlder);
        var from = origin.apply(selection.missing());
        var source = pulls.refreshFrom(from, target.volume());
        run(held, target, selection, source);
        source.committed();
    }

    /// Locks an instance or custom volume and refreshes it from a server outside the cluster.
    ///
    /// @throws ApiException 409 if it stays busy
    public void fromOutside(
            long row, Optional<List<S>> offered, boolean excludeOlder, RefreshSource source)
            throws InterruptedException {
        if (!locks.within(
                row,
                DifferencePulls.LONGEST_WAIT,
                held -> {
                    var target = targets.apply(row);
                    run(held, target, select(target, offered, excludeOlder), source);
                })) {
            throw new ApiException(409, "The target is busy with another operation");
        }
    }

    private SnapshotSelection<S> select(
            RefreshTarget<S> target, Optional<List<S>> offered, boolean excludeOlder) {
        return offered.map(all ->
                        SnapshotSelection.of(
                                all, target.snapshots(), target::identity, excludeOlder))
                .orElseGet(SnapshotSelection::none);
    }

    private void run(
            Held held,
            RefreshTarget<S> target,
            SnapshotSelection<S> selection,
            RefreshSource source)
            throws InterruptedException {
        var names = selection.missing().stream().map(one -> target.identity(one).name()).toList();
        pulls.refresh()
                .run(held, target.volume(), names, new Steps<>(target, selection, names, source));
        target.publishUpdate();
    }

    private record Steps<S>(
            RefreshTarget<S> target,
            SnapshotSelection<S> selection,
            List<String> names,
            RefreshSource source)
            implements RefreshSteps {
        @Override
        public void createClone(PoolVolume volume, PoolVolume clone) throws InterruptedException {
            source.createClone(volume, clone);
        }

        @Override
        public void fetch(PoolVolume clone) throws InterruptedException {
            source.update(clone, names);
        }

        @Override
        public void confirm() {
            target.confirm();
        }

        @Override
        public void deleteSurplus() {
            deleteSurplus(name -> !names.contains(name));
        }

        private void deleteSurplus(Predicate<String> named) {
            selection.surplus().stream()
                    .filter(one -> named.test(target.identity(one).name()))
                    .forEach(target::deleteSnapshot);
        }

        @Override
        public void record(String name, Taking take) throws InterruptedException {
            deleteSurplus(name::equals);
            target.addSnapshot(selection.missing().get(names.indexOf(name)), take);
        }
    }
}
