package dev.pileus.model.compare;

import dev.pileus.api.Server;
import dev.pileus.client.ServerApi;
import dev.pileus.client.Timeouts;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.ParallelReads;
import dev.pileus.model.cluster.Reads;
import dev.pileus.model.cluster.UnreadPart.Part;
import dev.pileus.model.compare.Comparison.Gap;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.status.DoubtTexts;
import dev.pileus.model.text.NaturalOrder;
import dev.pileus.model.text.Phrase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// What the members have answered, from which comparisons are made without further requests.
public final class MemberAnswers {
    /// The parts of the image that a comparison reads.
    public static final Set<Part> PARTS =
            Set.of(Part.SERVER, Part.MEMBERS, Part.POOLS, Part.NETWORKS, Part.INSTANCES);

    /// How long one member may take to answer one request.
    public static final Duration MEMBER_TIMEOUT = Duration.ofSeconds(8);

    private static final int AT_ONCE = 16;

    /// The most networks times members that are read.
    private static final int NETWORK_BUDGET = 8000;

    private final ClusterImage image;
    private final Map<String, MemberTraits> answers;
    private final int omittedNetworks;

    MemberAnswers(ClusterImage image, Map<String, MemberTraits> answers, int omittedNetworks) {
        this.image = image;
        this.answers = Map.copyOf(answers);
        this.omittedNetworks = omittedNetworks;
    }

    /// Asks each member that is not known to be unreachable, a few at a time. Blocks.
    public static MemberAnswers ask(ServerApi cluster, ClusterImage image)
            throws InterruptedException {
        // Does not fail over to other endpoints, since the target member causes a timeout.
        var api =
                cluster.only(cluster.firstEndpoint())
                        .within(new Timeouts(MEMBER_TIMEOUT, MEMBER_TIMEOUT, MEMBER_TIMEOUT));
        var networks = new NetworkTraits(image, NETWORK_BUDGET);
        var hardware = HardwareTraits.of(image);
        var answers = new ConcurrentHashMap<String, MemberTraits>();
        ParallelReads.forEach(
                image.memberNames().stream().filter(name -> !hasFailed(image, name)).toList(),
                AT_ONCE,
                name ->
                        describe(api, name)
                                .map(server -> DaemonTraits.of(server, image))
                                .map(traits -> traits.and(networks.read(api, name)))
                                .map(traits ->
                                        traits.and(hardware.getOrDefault(name, MemberTraits.NONE)))
                                .ifPresent(traits -> answers.put(name, traits)));
        return new MemberAnswers(image, answers, networks.omitted());
    }

    /// Discards an answer from another member: some servers ignore the `target` parameter of a
    /// restricted client.
    private static Optional<Server> describe(ServerApi api, String member) {
        return Reads.attempt(() -> api.server().get(member).value())
                .filter(server -> server.environment().serverName().equals(member));
    }

    private static boolean hasFailed(ClusterImage image, String member) {
        return image.member(member).filter(found -> found.reachability().hasFailed()).isPresent();
    }

    /// Compares the answers, together with what the hosts have reported.
    public Comparison compare(HostReadings hosts) {
        var gaps = new ArrayList<Gap>();
        addGap(gaps, "compare.gap.silent", name -> hasFailed(image, name));
        addGap(
                gaps,
                "compare.gap.untold",
                name -> !hasFailed(image, name) && !answers.containsKey(name));
        addGap(
                gaps,
                "compare.gap.networks",
                name -> answers.getOrDefault(name, MemberTraits.NONE).partial());
        var unread = members(hosts.failures()::containsKey);
        if (!unread.isEmpty()) {
            var first = unread.getFirst();
            var reason = hosts.failures().getOrDefault(first, Phrase.verbatim(""));
            gaps.add(
                    new Gap(
                            unread,
                            Phrase.of(
                                    "compare.gap.hosts",
                                    DifferenceRules.names(unread),
                                    unread.size(),
                                    first,
                                    reason)));
        }
        var doubts = new ArrayList<Doubt>();
        PARTS.stream().sorted().forEach(part -> Doubt.about(image, part).ifPresent(doubts::add));
        if (image.isRestricted()) {
            doubts.add(new Doubt.Restricted());
        }
        if (!doubts.isEmpty()) {
            gaps.add(new Gap(List.of(), DoubtTexts.of(doubts)));
        }
        if (omittedNetworks > 0) {
            gaps.add(new Gap(List.of(), Phrase.of("compare.gap.omitted", omittedNetworks)));
        }
        return Comparison.of(image, answers, hosts, gaps);
    }

    private void addGap(List<Gap> gaps, String key, Predicate<String> concerned) {
        var members = members(concerned);
        if (!members.isEmpty()) {
            gaps.add(
                    new Gap(
                            members,
                            Phrase.of(key, DifferenceRules.names(members), members.size())));
        }
    }

    private List<String> members(Predicate<String> test) {
        return image.memberNames().stream()
                .filter(test)
                .sorted(NaturalOrder.IGNORING_CASE)
                .toList();
    }
}
