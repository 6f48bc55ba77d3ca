package dev.pileus.model.request.internal;

import dev.pileus.api.Instance;
import dev.pileus.model.internal.state.OwnWork;
import dev.pileus.model.request.InstanceRequest;
import dev.pileus.model.request.MemberRequest;
import dev.pileus.model.request.Plannable;
import dev.pileus.model.store.ClusterImage;
import dev.pileus.model.store.MemberImage;
import dev.pileus.model.store.Subject;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.Optional;
import java.util.stream.Stream;

/// Refuses the requests that conflict with a rolling maintenance or with a repair of the database.
public final class OwnWorkGuard {
    private OwnWorkGuard() {}

    /// Returns the obstacle of a request; empty if it has no such conflict.
    public static Optional<Remark> refusal(Plannable request, ClusterImage image) {
        var work = OwnWork.of(image);
        return switch (request) {
            case MemberRequest.Remove(var name) ->
                    image.member(name).flatMap(member -> removal(member, work, image));
            case MemberRequest _ ->
                    first(request.subject().all().stream().map(Subject::name), work);
            case InstanceRequest.Create create when !create.target().isEmpty() ->
                    work.refusal(create.target());
            case CopyRequest copy -> first(members(copy, image), work);
            case InstanceRequest.Move move ->
                    work.refusal(move.member()).or(() -> first(sources(move, image), work));
            default -> Optional.empty();
        };
    }

    /// Refuses any removal while a run advances, since its gates have counted on the member. A
    /// paused run lets a dead member be removed, and a left-out member must be dead for it.
    private static Optional<Remark> removal(MemberImage member, OwnWork work, ClusterImage image) {
        if (OwnWork.isLeftOut(member)) {
            return member.isSilent()
                    ? Optional.empty()
                    : Optional.of(
                            new Remark(
                                    Tone.DANGER,
                                    Phrase.of("ownwork.leftOut.refused", member.name()),
                                    Phrase.of("ownwork.leftOut.notSilent")));
        }
        return work.run()
                .filter(run -> !run.paused() || (run.stage().stopsHost() && !member.isSilent()))
                .map(run -> run.refusal(image.takenAt()));
    }

    /// Returns the members that a move takes instances from, except dead ones: a rescue does not
    /// involve them.
    private static Stream<String> sources(InstanceRequest.Move move, ClusterImage image) {
        return move.instances().stream()
                .flatMap(key -> image.instance(key).stream())
                .flatMap(instance -> image.member(instance.location()).stream())
                .filter(member -> !member.isSilent())
                .map(MemberImage::name);
    }

    private static Stream<String> members(CopyRequest request, ClusterImage image) {
        var source = image.instance(request.instance()).map(Instance::location).stream();
        return request instanceof CopyRequest.FromSnapshot(_, var copy, _)
                        && !copy.target().isEmpty()
                ? Stream.concat(source, Stream.of(copy.target()))
                : source;
    }

    private static Optional<Remark> first(Stream<String> members, OwnWork work) {
        return members.flatMap(name -> work.refusal(name).stream()).findFirst();
    }
}
