package dev.pileus.domain.members;

import dev.pileus.api.ApiException;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Performs the database steps of a member's removal (contract 9.4): checks that it is allowed, and
/// deletes the member. Thread-safe.
public final class RemovalService {
    private final Database database;
    private final List<MemberHooks> hooks;

    /// The ids of the members whose removal is running on this member.
    private final Set<Long> underWay = ConcurrentHashMap.newKeySet();

    public RemovalService(Database database, List<MemberHooks> hooks) {
        this.database = database;
        this.hooks = List.copyOf(hooks);
    }

    /// Checks that a member can be removed and returns it. Unless forced, first copies the images
    /// that only it holds to another member, where possible. Instances and volumes are not moved.
    ///
    /// @param force whether to accept the loss of the member's data; the last member still cannot
    ///   be removed
    /// @throws ApiException 400 if the server is not clustered, or the member is not empty, is part
    ///   of Ceph or is the last one; 404 if there is no such member
    public Member check(String name, boolean force) {
        if (!force) {
            database.readLatest(reader -> MembersRepository.find(reader, name))
                    .ifPresent(member -> hooks.forEach(owner -> owner.rescue(member)));
        }
        return database.readLatest(reader -> removable(reader, name, force));
    }

    /// Runs the removal steps with the member closed to new instances, as in an evacuation. Reopens
    /// it if the removal fails before the leave request.
    ///
    /// @param steps must end with [#remove]
    /// @throws ApiException 409 if its removal is already running, 503 during a rolling upgrade
    ///   from a schema without removal support
    public void whileClosed(Member member, Runnable steps) {
        if (!underWay.add(member.id())) {
            throw new ApiException(409, "Member \"%s\" is being removed".formatted(member.name()));
        }
        try {
            database.change(reader -> {
                if (!MembersRepository.knowsRemovals(reader)) {
                    throw new ApiException(
                            503, "Members can be removed again when all of them are updated");
                }
                return MembersRepository.closeForRemoval(removable(reader, member.name(), false));
            });
            steps.run();
        } catch (RuntimeException failure) {
            try {
                database.change(_ -> MembersRepository.reopen(member.id()));
            } catch (RuntimeException leaderless) {
                failure.addSuppressed(leaderless);
            }
            throw failure;
        } finally {
            underWay.remove(member.id());
        }
    }

    /// Records that a member that is being removed is about to receive the leave request. From then
    /// on its removal completes even if the leader changes.
    public void beginFarewell(Member member) {
        database.change(_ -> MembersRepository.toldToLeave(member.id()));
    }

    /// Finishes member removals that were interrupted, for example by a change of leader. Deletes a
    /// member that may have received the leave request; otherwise cancels the removal and restores
    /// the member's previous state. Called on the leader.
    public void endAbandoned() {
        database.read(MembersRepository::closedForRemoval)
                .forEach((member, toldToLeave) -> {
                    if (underWay.contains(member)) {
                        return;
                    }
                    if (toldToLeave) {
                        database.read(MembersRepository::accepted).stream()
                                .filter(one -> one.id() == member)
                                .forEach(one -> remove(one.name(), false));
                    } else {
                        database.change(_ -> MembersRepository.reopen(member));
                    }
                });
    }

    /// Deletes the member's row, and the rows that other features keep for it, from the cluster
    /// database.
    public void remove(String name, boolean force) {
        database.change(reader -> {
            var member = removable(reader, name, force);
            var batch = Batch.builder();
            hooks.forEach(owner -> batch.add(owner.depart(reader, member)));
            batch.add(MembersRepository.delete(member));
            return batch.build();
        });
    }

    private Member removable(Reader reader, String name, boolean force) {
        if (!MembersRepository.isClustered(reader)) {
            throw new ApiException(400, "Server is not clustered");
        }
        var member = MembersReader.known(reader, name);
        if (!force) {
            requireEmpty(reader, member);
            requireOutOfCeph(member);
        }
        if (MembersRepository.accepted(reader).size() == 1) {
            throw new ApiException(400, "Member is the only member in the cluster");
        }
        return member;
    }

    private static void requireOutOfCeph(Member member) {
        if (member.hasManagedCeph()) {
            throw new ApiException(
                    400,
                    ("Member \"%s\" is still part of Ceph; remove it with \"pileus-engine cloud"
                                    + " remove %s\", which moves its data away first")
                            .formatted(member.name(), member.name()));
        }
    }

    private void requireEmpty(Reader reader, Member member) {
        for (var owner : hooks) {
            owner.remains(reader, member.id())
                    .ifPresent(what -> {
                        throw new ApiException(400, "Node still has the following " + what);
                    });
        }
    }
}
