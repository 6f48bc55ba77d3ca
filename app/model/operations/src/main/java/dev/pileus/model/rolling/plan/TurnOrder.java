package dev.pileus.model.rolling.plan;

import dev.pileus.api.Instance;
import dev.pileus.client.route.RemoteSocket;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.Link;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.state.ApartRules;
import dev.pileus.model.forecast.Doubt;
import dev.pileus.model.forecast.ServiceDoubts;
import dev.pileus.model.health.capacity.Headroom;
import dev.pileus.model.hosts.HostAccess.Way;
import dev.pileus.model.rolling.state.LeftBehind;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.MemberRun.StepState;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RollingRequest.Pace;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Orders the members for a rolling maintenance by their current database roles: spares, stand-bys,
/// voters, then the member that the console depends on, and the leader last.
public record TurnOrder(
        RollingRequest request,
        RunSurvey survey,
        Set<String> unproven,
        Function<Collection<String>, Headroom> headroom,
        List<Set<String>> services) {
    private static final Set<String> NO_DOMAIN = Set.of("", "default");

    public TurnOrder(RollingRequest request, RunSurvey survey, Set<String> unproven) {
        this(
                request,
                survey,
                unproven,
                Headroom.estimator(survey.image()),
                request.pace() == Pace.ONE_AT_A_TIME ? List.of() : services(survey.image()));
    }

    /// Returns the members whose reboot was ordered and then skipped without proof that it
    /// happened.
    public static Set<String> unproven(List<MemberRun> members) {
        return members.stream()
                .filter(one ->
                        LeftBehind.mayReboot(one) && one.is(Step.REBOOT, StepState.Status.SKIPPED))
                .map(MemberRun::name)
                .collect(Collectors.toSet());
    }

    /// Returns the members in the order in which they are maintained.
    public List<String> sorted(Collection<String> members) {
        return groups(members).stream().flatMap(List::stream).toList();
    }

    public RollingPlan.Turn next(Collection<String> members) {
        return first(groups(members).getFirst());
    }

    /// Returns all groups of members that are maintained together, in order, assuming that roles
    /// and instances stay as they are.
    List<RollingPlan.Turn> all(Collection<String> members) {
        var turns = new ArrayList<RollingPlan.Turn>();
        for (var group : groups(members)) {
            var left = new ArrayList<>(group);
            while (!left.isEmpty()) {
                turns.add(first(left));
                left.removeAll(turns.getLast().members());
            }
        }
        return turns;
    }

    private List<List<String>> groups(Collection<String> members) {
        var order = Comparator.comparingInt(this::rank).thenComparing(Comparator.naturalOrder());
        var groups = new LinkedHashMap<String, List<String>>();
        for (var name : members.stream().sorted(order).toList()) {
            boolean alone =
                    request.pace() == Pace.ONE_AT_A_TIME || NO_DOMAIN.contains(domain(name));
            groups.computeIfAbsent(
                            alone ? "member " + name : "domain " + domain(name),
                            _ -> new ArrayList<>())
                    .add(name);
        }
        return groups.values().stream().sorted(Comparator.comparing(List::getLast, order)).toList();
    }

    /// Returns the longest prefix of a group that may go down together. The first member is always
    /// included; the preconditions decide later whether it may go down.
    private RollingPlan.Turn first(List<String> group) {
        var turn = new ArrayList<>(List.of(group.getFirst()));
        for (var name : group.subList(1, group.size())) {
            turn.add(name);
            if (!mayGoTogether(turn)) {
                turn.removeLast();
                break;
            }
        }
        return new RollingPlan.Turn(turn, domain(turn.getFirst()), turn.size() < group.size());
    }

    /// Returns whether quorum and capacity let the members go down together. The console's own
    /// computer goes alone, since its reboot would cut off the commands to the others. At most one
    /// Ceph member goes, since Ceph spreads replicas over members regardless of failure domains. A
    /// member goes alone if a service on its host has to be asked. A turn never holds all running
    /// replicas of a rule between its members.
    private boolean mayGoTogether(List<String> turn) {
        var down = new HashSet<>(unproven);
        down.addAll(turn);
        return survey.quorumWithout(down).holds()
                && turn.stream().noneMatch(this::isThisComputer)
                && ServiceDoubts.about(survey.image(), turn).stream()
                        .allMatch(Doubt.CephUnasked.class::isInstance)
                && services.stream().noneMatch(turn::containsAll)
                && withManagedCeph(survey.image(), turn).size() <= 1
                && (!CapacityRules.migrates(request) || headroom.apply(turn).fits());
    }

    /// Returns the members that run the replicas of each rule, if they are several.
    private static List<Set<String>> services(ClusterImage image) {
        return ApartRules.of(image).replicas().values().stream()
                .map(all ->
                        all.stream()
                                .filter(Instance::isRunning)
                                .map(Instance::location)
                                .collect(Collectors.toSet()))
                .filter(members -> members.size() > 1)
                .toList();
    }

    private int rank(String name) {
        boolean needed = isThisComputer(name) || name.equals(socketMember());
        return switch (role(name)) {
            case SPARE -> needed ? 3 : 0;
            case STAND_BY -> needed ? 3 : 1;
            case VOTER -> needed ? 3 : 2;
            case LEADER -> 4;
        };
    }

    public MemberRun.Role role(String name) {
        return survey.image()
                .member(name)
                .map(one -> MemberRun.Role.of(one.member()))
                .orElse(MemberRun.Role.SPARE);
    }

    private boolean isThisComputer(String name) {
        return request.access().of(name).way() == Way.THIS_COMPUTER;
    }

    /// Returns the member whose unix socket the console uses; empty for a network connection.
    String socketMember() {
        return survey.image().link() instanceof Link.Connected(var endpoint, _)
                        && (endpoint.startsWith("unix:")
                                || endpoint.startsWith(RemoteSocket.SCHEME))
                ? survey.image().server().environment().serverName()
                : "";
    }

    private String domain(String name) {
        return survey.image().member(name).map(one -> one.member().failureDomain()).orElse("");
    }

    /// Returns the given members that take part in the Pileus-managed Ceph cluster.
    public static List<String> withManagedCeph(ClusterImage image, Collection<String> members) {
        return members.stream()
                .filter(name -> image.member(name).filter(MemberImage::hasManagedCeph).isPresent())
                .toList();
    }
}
