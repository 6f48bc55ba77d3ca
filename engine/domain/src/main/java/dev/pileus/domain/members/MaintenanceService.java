package dev.pileus.domain.members;

import dev.pileus.api.ApiException;
import dev.pileus.database.Batch;
import dev.pileus.database.Database;
import dev.pileus.database.Reader;
import java.util.function.Consumer;
import java.util.function.Function;

/// Changes a member's phase during evacuation and restore (contract 11). The `evacuation` package
/// handles the instances, and runs only one evacuation of a member at a time.
public final class MaintenanceService {
    private final Database database;

    public MaintenanceService(Database database) {
        this.database = database;
    }

    /// Sets the phase to EVACUATING, which excludes the member from placement. Also resumes an
    /// interrupted evacuation.
    ///
    /// @throws ApiException 400 if the member is already evacuated, joining or being removed
    public void beginEvacuation(String name) {
        change(
                name,
                MemberPhase.EVACUATING,
                now -> {
                    if (now == MemberPhase.EVACUATED) {
                        throw new ApiException(400, "Cluster member is already evacuated");
                    }
                });
    }

    /// Sets the phase to EVACUATED.
    public void evacuated(String name) {
        change(name, MemberPhase.EVACUATED, now -> {});
    }

    /// Sets the member's phase to EVACUATED and writes the caller's batch in the same transaction.
    /// Writes neither if the member is already evacuated.
    public void evacuated(String name, Function<Reader, Batch> along) {
        database.change(reader -> {
            var phase = transition(reader, name, MemberPhase.EVACUATED, _ -> {});
            return phase.isEmpty()
                    ? phase
                    : Batch.builder().add(phase).add(along.apply(reader)).build();
        });
    }

    /// Sets the phase to RESTORING. Also resumes an interrupted restore.
    ///
    /// @param displaced whether instances evacuated from the member are on other members, which
    ///   allows restoring an available member after a failed evacuation
    /// @throws ApiException 400 if the member is already restored, joining or being removed
    public void beginRestore(String name, boolean displaced) {
        change(
                name,
                MemberPhase.RESTORING,
                now -> {
                    if (now == MemberPhase.CREATED && !displaced) {
                        throw new ApiException(400, "Cluster member is already restored");
                    }
                });
    }

    /// Returns the member to normal operation, after a restore or a failed evacuation.
    public void available(String name) {
        change(name, MemberPhase.CREATED, now -> {});
    }

    /// Resets a phase left by interrupted work, as after a restart: EVACUATING becomes CREATED, and
    /// RESTORING becomes EVACUATED. Does nothing if the member has just been renamed or removed.
    public void settle(String name) {
        database.change(reader ->
                MembersRepository.find(reader, name)
                        .map(MaintenanceService::settled)
                        .orElseGet(Batch::empty));
    }

    private static Batch settled(Member member) {
        return switch (member.phase()) {
            case EVACUATING -> MembersRepository.phase(member, MemberPhase.CREATED);
            case RESTORING -> MembersRepository.phase(member, MemberPhase.EVACUATED);
            case CREATED, PENDING, EVACUATED -> Batch.empty();
        };
    }

    private void change(String name, MemberPhase next, Consumer<MemberPhase> check) {
        database.change(reader -> transition(reader, name, next, check));
    }

    private static Batch transition(
            Reader reader, String name, MemberPhase next, Consumer<MemberPhase> check) {
        var member = MembersReader.known(MembersRepository.all(reader), name);
        if (member.phase() == MemberPhase.PENDING) {
            throw new ApiException(400, "Cannot evacuate or restore a pending cluster member");
        }
        if (MembersRepository.closedForRemoval(reader).containsKey(member.id())) {
            throw new ApiException(400, "Cluster member is being removed");
        }
        check.accept(member.phase());
        return member.phase() == next ? Batch.empty() : MembersRepository.phase(member, next);
    }
}
