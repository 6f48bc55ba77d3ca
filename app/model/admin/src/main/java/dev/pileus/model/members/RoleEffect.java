package dev.pileus.model.members;

import dev.pileus.api.MemberRole;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Predicts what new roles mean for the database: `database-client` keeps a member out of it, and
/// three `control-plane` members keep all others out.
///
/// @param wanted all roles after the change, by member; other members keep theirs
public record RoleEffect(ClusterImage image, Map<String, List<String>> wanted) {
    /// The number of members needed to activate LXD's control plane, and for the database to
    /// survive one failure.
    private static final int ENOUGH = 3;

    private static final int NAMED = 5;

    public RoleEffect {
        wanted = Map.copyOf(wanted);
    }

    /// Returns the effect of applying the edits to the members' current roles.
    public static RoleEffect of(ClusterImage image, List<MemberEdit.Change> changes) {
        var wanted = new HashMap<String, List<String>>();
        for (var change : changes) {
            image.member(change.member())
                    .ifPresent(one ->
                            wanted.put(
                                    one.name(), change.applyTo(one.member().writable()).roles()));
        }
        return new RoleEffect(image, wanted);
    }

    /// Returns the roles to offer in the editor: those that the server lets users assign, and any
    /// other non-database role that one of the members has.
    public static List<String> offered(ClusterImage image, List<String> members) {
        var held =
                members.stream()
                        .flatMap(name -> image.member(name).stream())
                        .flatMap(member -> member.member().roles().stream())
                        .filter(role -> !role.isBlank() && !isOfDatabase(role));
        return Stream.concat(image.capabilities().cluster().assignableRoles().stream(), held)
                .distinct()
                .toList();
    }

    /// Returns the help text for the role `control-plane`, or else `database-client`, if it is
    /// among the roles that the server offers; otherwise an empty text.
    public static Phrase explanation(Collection<String> offered) {
        if (offered.contains(MemberRole.CONTROL_PLANE)) {
            return Phrase.of("members.field.roles.plane");
        }
        return offered.contains(MemberRole.DATABASE_CLIENT)
                ? Phrase.of("members.field.roles.client")
                : Phrase.verbatim("");
    }

    private static boolean isOfDatabase(String role) {
        return MemberRole.votes(role) || role.equals(MemberRole.STANDBY);
    }

    /// Returns whether no member could hold the database, which servers refuse.
    public boolean isRefused() {
        return eligible(this::after).isEmpty() && !eligible(RoleEffect::before).isEmpty();
    }

    /// Returns a warning about the new roles' effect on the database; empty if there is none.
    public Optional<Remark> effect() {
        if (isRefused()) {
            return say(Tone.DANGER, Phrase.of("members.roles.nobody"));
        }
        var eligible = eligible(this::after);
        var lost =
                eligible(RoleEffect::before).stream()
                        .filter(one -> !eligible.contains(one))
                        .toList();
        var leaving =
                lost.stream()
                        .filter(one -> before(one).stream().anyMatch(RoleEffect::isOfDatabase))
                        .map(MemberImage::name)
                        .toList();
        if (!leaving.isEmpty()) {
            var names = Phrase.firstOf(leaving, NAMED, ", ");
            long answering = eligible.stream().filter(MemberImage::answers).count();
            return answering < ENOUGH
                    ? say(Tone.DANGER, Phrase.of("members.roles.few", names, answering))
                    : say(Tone.CAUTION, Phrase.of("members.roles.moves", names));
        }
        long plane = controlPlane(this::after);
        long planeBefore = controlPlane(RoleEffect::before);
        if (plane < ENOUGH && planeBefore >= ENOUGH) {
            return say(Tone.CAUTION, Phrase.of("members.roles.planeEnds"));
        }
        if (plane >= ENOUGH && planeBefore < ENOUGH) {
            return say(Tone.CAUTION, Phrase.of("members.roles.planeBegins"));
        }
        return Optional.empty();
    }

    private static Optional<Remark> say(Tone tone, Phrase text) {
        return Optional.of(new Remark(tone, text));
    }

    /// Returns the members that may be voters or stand-bys.
    private List<MemberImage> eligible(Function<MemberImage, List<String>> roles) {
        boolean active = controlPlane(roles) >= ENOUGH;
        return image.members().stream()
                .filter(one -> !roles.apply(one).contains(MemberRole.DATABASE_CLIENT))
                .filter(one -> !active || roles.apply(one).contains(MemberRole.CONTROL_PLANE))
                .toList();
    }

    private long controlPlane(Function<MemberImage, List<String>> roles) {
        return image.members().stream()
                .filter(one -> roles.apply(one).contains(MemberRole.CONTROL_PLANE))
                .count();
    }

    private static List<String> before(MemberImage member) {
        return member.member().roles();
    }

    private List<String> after(MemberImage member) {
        return wanted.getOrDefault(member.name(), before(member));
    }
}
