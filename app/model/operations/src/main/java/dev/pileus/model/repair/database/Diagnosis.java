package dev.pileus.model.repair.database;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.Trouble;
import dev.pileus.model.cluster.state.OutageFacts;
import dev.pileus.model.forecast.Quorum;
import dev.pileus.model.repair.AnsweringMembers;
import dev.pileus.model.repair.AnsweringMembers.DatabaseMember;
import dev.pileus.model.repair.AnsweringMembers.Probes;
import dev.pileus.model.repair.RaftMembers;
import dev.pileus.model.repair.RaftMembers.Holder;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The state of the database, from what the cluster reports, which members answer this computer,
/// and what their disks hold. Decides which repairs are offered.
///
/// @param inspections one per inspected member; the last is the member that a repair runs on
/// @param unreached why the inspection of a member has failed, by name
public record Diagnosis(
        ClusterImage image,
        Probes probes,
        List<Inspection> inspections,
        Map<String, Phrase> unreached) {
    public Diagnosis {
        inspections = List.copyOf(inspections);
        unreached = Map.copyOf(unreached);
    }

    public Diagnosis(ClusterImage image, Probes probes, List<Inspection> inspections) {
        this(image, probes, inspections, Map.of());
    }

    /// The diagnosed state of the cluster's database.
    public enum Finding {
        STANDALONE,
        /// The cluster can be read and has a quorum.
        WORKS,
        /// The cluster could be read, but a majority of the voters is not known to answer.
        UNCONFIRMED,
        /// The cluster cannot be read, and the members are unknown or not all probed yet.
        UNKNOWN,
        /// No host responds at all, which a fault of this computer's network also explains.
        OUT_OF_REACH,
        /// A majority of the voters answers, but the console cannot read the cluster for a reason
        /// unrelated to the database.
        UNREAD,
        /// A majority of the voters answers, but the database does not work or the members present
        /// different certificates.
        DIVIDED,
        /// The quorum is lost: no majority of the voters answers.
        LOST
    }

    public Diagnosis with(ClusterImage newer) {
        return new Diagnosis(newer, probes, inspections, unreached);
    }

    public Diagnosis with(Probes newer) {
        return new Diagnosis(image, newer, inspections, unreached);
    }

    /// Returns a copy with the given inspection as the latest, replacing an earlier one of the same
    /// member.
    public Diagnosis with(Inspection latest) {
        var all = new ArrayList<>(inspections);
        all.removeIf(one -> one.member().equals(latest.member()));
        all.add(latest);
        return new Diagnosis(image, probes, all, unreached);
    }

    /// Says for each answering member with a copy that could not be inspected why not.
    public List<Remark> failedInspections() {
        return othersWithCopy(true).stream()
                .filter(name -> inspectionOf(name).isEmpty())
                .flatMap(name ->
                        Stream.ofNullable(unreached.get(name))
                                .map(reason ->
                                        new Remark(
                                                Tone.CAUTION,
                                                Phrase.of("repair.unreached", name),
                                                reason)))
                .toList();
    }

    public Finding finding() {
        if (isReadable()) {
            var reported = Quorum.of(image);
            if (reported.state() == Quorum.State.STANDALONE) {
                return Finding.STANDALONE;
            }
            return reported.holds() ? Finding.WORKS : Finding.UNCONFIRMED;
        }
        if (quorum().voters() == 0
                || !counted().stream().allMatch(one -> probes.probed().contains(one.name()))) {
            return Finding.UNKNOWN;
        }
        if (quorum().holds()) {
            return certificatesDiffer() || isDatabaseTrouble() ? Finding.DIVIDED : Finding.UNREAD;
        }
        boolean onMember = latest().filter(one -> one.shell().host().isEmpty()).isPresent();
        return probes.reachedAnyHost() || reportsNoLeader() || onMember
                ? Finding.LOST
                : Finding.OUT_OF_REACH;
    }

    /// Describes the diagnosed state of the database, and what to do about it.
    public Remark verdict() {
        return switch (finding()) {
            case STANDALONE ->
                    verdict(Tone.NEUTRAL, "standalone", Phrase.of("repair.verdict.works.detail"));
            case WORKS -> verdict(Tone.OK, "works", aboutLeftovers());
            case UNCONFIRMED -> verdict(Tone.CAUTION, "unconfirmed");
            case UNKNOWN -> verdict(Tone.CAUTION, "unknown");
            case OUT_OF_REACH -> verdict(Tone.CAUTION, "outOfReach");
            case UNREAD -> verdict(Tone.CAUTION, "unread");
            case DIVIDED ->
                    certificatesDiffer()
                            ? verdict(
                                    Tone.DANGER,
                                    "divided",
                                    Phrase.of("repair.verdict.divided.certificates"))
                            : verdict(Tone.DANGER, "divided");
            case LOST -> lost();
        };
    }

    private Remark lost() {
        var lost =
                verdict(
                        Tone.DANGER,
                        "lost",
                        Phrase.of("repair.verdict.silent", silentVoters(), quorum().missing()));
        return alternative()
                .map(first ->
                        new Remark(
                                Tone.DANGER,
                                first.headline(),
                                new Phrase.Joined(" ", List.of(first.detail(), lost.sentences()))))
                .orElse(lost);
    }

    /// Advises against a recovery while the host of a voter that it would give up responds.
    Optional<Remark> alternative() {
        var survivor = latest().map(Inspection::member).orElse("");
        var responding =
                configuration().stream()
                        .filter(DatabaseMember::isVoter)
                        .map(DatabaseMember::name)
                        .filter(name -> !name.equals(survivor) && onlyHostResponds(name))
                        .toList();
        return responding.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Remark(
                                Tone.DANGER,
                                Phrase.of(
                                        "repair.responds",
                                        String.join(", ", responding),
                                        responding.size()),
                                Phrase.of("repair.responds.detail")));
    }

    /// Also asks the outage's diagnosis, since the probes cannot tell a dead host from a hung
    /// daemon, which may wake up after the recovery.
    private boolean onlyHostResponds(String voter) {
        return !probes.answers(voter)
                && (probes.refusing().contains(voter)
                        || OutageFacts.of(image).respondingVoters().contains(voter));
    }

    private Phrase aboutLeftovers() {
        if (inspections.isEmpty()) {
            return Phrase.of("repair.verdict.works.uninspected");
        }
        return leftovers().isEmpty()
                ? Phrase.of("repair.verdict.works.detail")
                : Phrase.of("repair.verdict.leftover", leftovers().getFirst().address());
    }

    private Remark verdict(Tone tone, String word) {
        return verdict(tone, word, Phrase.of("repair.verdict." + word + ".detail"));
    }

    private Remark verdict(Tone tone, String word, Phrase detail) {
        var quorum = isReadable() ? Quorum.of(image) : quorum();
        return new Remark(
                tone,
                Phrase.of("repair.verdict." + word, quorum.online(), quorum.voters()),
                detail);
    }

    /// Returns the repairs that the evidence allows on the member that was inspected last.
    public List<Recipe> recipes() {
        var recipes = new ArrayList<Recipe>(List.of(new Recipe.Wait()));
        latest().ifPresent(inspected -> {
            if (finding() == Finding.LOST && inspected.hasCopy()) {
                recipes.add(new Recipe.Recover(inspected.member()));
            }
            recipes.add(new Recipe.Move());
            if (isReadable()) {
                leftovers().forEach(node -> recipes.add(new Recipe.Forget(node.address())));
            }
        });
        return recipes;
    }

    /// Returns the repair to preselect, which is never one that stops a daemon.
    public Recipe suggestion() {
        return recipes().stream()
                .filter(Recipe.Forget.class::isInstance)
                .findFirst()
                .orElseGet(Recipe.Wait::new);
    }

    /// Returns the inspection of the member that a repair runs on.
    public Optional<Inspection> latest() {
        return inspections.isEmpty() ? Optional.empty() : Optional.of(inspections.getLast());
    }

    public Optional<Inspection> inspectionOf(String member) {
        return inspections.stream().filter(one -> one.member().equals(member)).findFirst();
    }

    /// Returns the members that the cluster has reported or, if it never has, those in the
    /// inspected member's Raft configuration.
    public List<DatabaseMember> members() {
        return DatabaseMember.of(image, raft());
    }

    /// Returns the Raft nodes that match no cluster member, by name or by address.
    public List<Holder> leftovers() {
        return raft().leftovers(image.memberNames()).stream()
                .filter(node -> members().stream().noneMatch(member -> node.isAt(member.url())))
                .toList();
    }

    /// Returns the servers to probe: the cluster members, and any further nodes in the inspected
    /// member's Raft configuration.
    public List<DatabaseMember> counted() {
        var names = members().stream().map(DatabaseMember::name).collect(Collectors.toSet());
        return Stream.concat(
                        members().stream(),
                        onDisk().stream().filter(node -> !names.contains(node.name())))
                .toList();
    }

    /// Returns a member's database role from the inspected Raft configuration, or else as the
    /// cluster last reported it.
    public String roleOf(DatabaseMember member) {
        return onDisk().stream()
                .filter(node -> node.name().equals(member.name()))
                .findFirst()
                .orElse(member)
                .role();
    }

    /// Returns both assignments of database roles that may be current: the cluster's last report
    /// and the inspected Raft configuration. Either can be the older one.
    List<List<DatabaseMember>> configurations() {
        return List.of(members(), onDisk());
    }

    /// Returns the members with a copy of the database, other than the inspected one, that are
    /// reachable or unreachable as `answering` selects.
    List<String> othersWithCopy(boolean answering) {
        var own = latest().map(Inspection::member).orElse("");
        return configurations().stream()
                .flatMap(List::stream)
                .filter(DatabaseMember::hasCopy)
                .map(DatabaseMember::name)
                .filter(name -> !name.equals(own) && probes.answers(name) == answering)
                .filter(name -> members().stream().anyMatch(one -> one.name().equals(name)))
                .distinct()
                .toList();
    }

    /// Returns whether a member has responded that its database has no leader. Incus and LXD fail
    /// the request; our engine lists the members without one.
    boolean reportsNoLeader() {
        return image.link() instanceof Link.Interrupted(Trouble.NoLeader _, var _)
                || (image.link() instanceof Link.Connected
                        && image.leader().isEmpty()
                        && Quorum.of(image).state() == Quorum.State.LOST);
    }

    private boolean isDatabaseTrouble() {
        return reportsNoLeader()
                || (image.link() instanceof Link.Interrupted(var trouble, var _)
                        && (trouble instanceof Trouble.NoAnswer
                                || trouble instanceof Trouble.Refused));
    }

    private boolean isReadable() {
        return image.link() instanceof Link.Connected && !reportsNoLeader();
    }

    private boolean certificatesDiffer() {
        return Set.copyOf(probes.certificates().values()).size() > 1;
    }

    /// Chooses between the database roles that the cluster last reported and those in the inspected
    /// member's Raft configuration. Returns the first in which a majority of the voters answers;
    /// else the Raft configuration, if one was read.
    private List<DatabaseMember> configuration() {
        return configurations().stream()
                .filter(nodes -> AnsweringMembers.quorum(nodes, probes.certificates()).holds())
                .findFirst()
                .orElse(onDisk().isEmpty() ? members() : onDisk());
    }

    private Quorum quorum() {
        return AnsweringMembers.quorum(configuration(), probes.certificates());
    }

    private String silentVoters() {
        return configuration().stream()
                .filter(one -> one.isVoter() && !probes.answers(one.name()))
                .map(DatabaseMember::name)
                .collect(Collectors.joining(", "));
    }

    private List<DatabaseMember> onDisk() {
        return raft().holders().stream().map(DatabaseMember::of).toList();
    }

    private RaftMembers raft() {
        return latest().map(Inspection::raft).orElse(RaftMembers.UNKNOWN);
    }
}
