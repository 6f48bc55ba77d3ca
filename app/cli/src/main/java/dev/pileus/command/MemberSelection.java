package dev.pileus.command;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// The arguments that choose members, as a picocli mixin.
final class MemberSelection {
    @Parameters(paramLabel = "MEMBER", arity = "0..*", description = "the members")
    List<String> names = new ArrayList<>();

    @Option(
            names = "--domain",
            paramLabel = "NAME",
            description = "the members of a failure domain; may be repeated")
    List<String> domains = new ArrayList<>();

    @Option(names = "--all", description = "all members")
    boolean all;

    /// Returns the chosen members.
    ///
    /// @throws CommandFailure if none is chosen, or a name is not known
    List<String> in(ClusterImage image) {
        if (all != (names.isEmpty() && domains.isEmpty())) {
            throw new CommandFailure(Phrase.of("rolling.cli.whichMembers"), CommandFailure.USAGE);
        }
        var chosen = new ArrayList<>(all ? image.memberNames() : names);
        chosen.forEach(name -> require(name, image));
        domains.forEach(domain -> chosen.addAll(ofDomain(domain, image)));
        return chosen;
    }

    /// Returns the members of a failure domain, and fails if it has none.
    static List<String> ofDomain(String domain, ClusterImage image) {
        var members =
                image.members().stream()
                        .filter(member -> member.member().failureDomain().equals(domain))
                        .map(MemberImage::name)
                        .toList();
        if (members.isEmpty()) {
            throw new CommandFailure(
                    Phrase.of("rolling.cli.noDomain", domain), CommandFailure.USAGE);
        }
        return members;
    }

    /// Fails unless the cluster has a member of this name.
    static void require(String name, ClusterImage image) {
        if (image.member(name).isEmpty()) {
            throw new CommandFailure(
                    Phrase.of(
                            "rolling.cli.noMember",
                            name,
                            Phrase.firstOf(image.memberNames(), 10, ", ")),
                    CommandFailure.USAGE);
        }
    }
}
