package dev.pileus.model.hosts.services;

import dev.pileus.client.HostAddress;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.cluster.MemberImage;
import dev.pileus.model.cluster.ParallelReads;
import dev.pileus.model.cluster.state.OvnStates;
import dev.pileus.model.hosts.services.ServiceAnswer.Fault;
import dev.pileus.model.hosts.services.ServiceAnswer.State;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// OVN's northbound and southbound databases, from MicroOVN or from packages. Each has a quorum of
/// its own, which is unrelated to the cluster's voters.
record OvnDatabaseService() implements HostService {
    private static final int MOST_HOSTS = 12;
    private static final String CONTROLLER = "controller";
    private static final Pattern LOCAL =
            Pattern.compile("unix:|(tcp|ssl):(127\\.|\\[::1]|localhost\\b)");

    private static final String SCRIPT =
            """
            snap=/var/snap/microovn/common/run
            tool=$(command -v microovn.ovn-appctl || command -v ovn-appctl)
            status() {
              for folder in $snap/ovn $snap/central "${OVN_RUNDIR:-/run/ovn}"; do
                if [ -S "$folder/$1" ]; then
                  say "$2" timeout 10 "${tool:-ovs-appctl}" -t "$folder/$1" cluster/status "$2"; return
                fi
              done
            }
            status ovnnb_db.ctl OVN_Northbound
            status ovnsb_db.ctl OVN_Southbound
            [ -z "$tool" ] || say controller timeout 10 "$tool" -t ovn-controller connection-status
            """;

    @Override
    public String id() {
        return "ovnDatabases";
    }

    @Override
    public Optional<ServiceAnswer> without(ClusterImage image, Collection<String> away) {
        if (OvnStates.networks(image).isEmpty()) {
            return Optional.empty();
        }
        var answer =
                mayRunOnMembers(image)
                        ? HostAnswers.without(
                                image,
                                this,
                                away,
                                ServiceAnswer.of(
                                        State.UNKNOWN,
                                        HostStatements.in(image)
                                                        .elsewhere()
                                                        .contains(HostStatements.OVN)
                                                ? "services.ovn.notElsewhere"
                                                : "services.unasked.ovnDatabases"))
                        : ServiceAnswer.of(State.YES, "services.elsewhere", title());
        return Optional.of(
                OvnStates.in(image)
                        .flatMap(states ->
                                states.failure().map(why -> failure(states, why).and(answer)))
                        .orElse(answer));
    }

    /// Instances on OVN networks cannot start without the databases, wherever those run.
    private static ServiceAnswer failure(OvnStates states, String why) {
        var answer =
                states.databaseDown()
                        ? ServiceAnswer.of(State.NO, "services.ovn.down", why)
                        : ServiceAnswer.of(State.UNKNOWN, "services.ovn.stateUnread", why);
        return answer.with(
                        List.of(new Fault("state", states.databaseDown(), true, answer.ground())))
                .askedAt(states.at());
    }

    @Override
    public boolean needsAsking(ClusterImage image, String member) {
        return !OvnStates.networks(image).isEmpty() && mayRunOnMembers(image);
    }

    /// A statement that they run elsewhere does not count if the server reaches them at a member.
    private static boolean mayRunOnMembers(ClusterImage image) {
        return HostStatements.onMembers(image).contains(HostStatements.OVN)
                || LOCAL.matcher(connection(image)).find()
                || image.members().stream().anyMatch(hasDatabaseAddress(image));
    }

    private static String connection(ClusterImage image) {
        return image.server().config().getOrDefault("network.ovn.northbound_connection", "");
    }

    private static Predicate<MemberImage> hasDatabaseAddress(ClusterImage image) {
        var addresses = connection(image).replaceAll("[\\[\\]]", "");
        return member ->
                HostAddress.tryParse(member.member().url())
                        .filter(own -> addresses.contains(":" + own.host() + ":"))
                        .isPresent();
    }

    @Override
    public ServiceAnswer ask(ClusterImage image, String member, HostInquiry hosts) {
        var reached =
                new ConcurrentSkipListMap<>(Map.of(member, ScriptReply.run(hosts, member, SCRIPT)));
        try {
            ParallelReads.forEach(
                    others(image, member),
                    MOST_HOSTS,
                    other -> {
                        try {
                            reached.put(other, ScriptReply.run(hosts, other, SCRIPT));
                        } catch (HostInquiry.UnreachableException unreached) {
                            // Its server counts only if the leader hears it.
                        }
                    });
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
        boolean complete = reached.size() >= image.members().size();
        var answer =
                Stream.of("OVN_Northbound", "OVN_Southbound")
                        .map(database ->
                                new OvsdbQuorum(database, replies(reached, database), complete)
                                        .without(member))
                        .reduce(ServiceAnswer::and)
                        .orElseThrow();
        var faults = new ArrayList<>(answer.faults());
        replies(reached, CONTROLLER)
                .forEach((host, reply) -> {
                    if (reply.output().lines().noneMatch("connected"::equals)) {
                        faults.add(
                                new Fault(
                                        CONTROLLER + "@" + host,
                                        false,
                                        true,
                                        Phrase.of("services.ovn.controller", host)));
                    }
                });
        return answer.with(faults);
    }

    /// Returns the other members that are likeliest to run a database or to be a gateway.
    private static List<String> others(ClusterImage image, String member) {
        return Stream.of(
                        image.members().stream().filter(hasDatabaseAddress(image)),
                        OvnStates.chassis(image, Map.of()).stream(),
                        image.members().stream())
                .flatMap(some -> some)
                .map(MemberImage::name)
                .filter(name -> !name.equals(member))
                .distinct()
                .limit(MOST_HOSTS)
                .toList();
    }

    private static Map<String, ScriptReply> replies(
            Map<String, Map<String, ScriptReply>> reached, String name) {
        var replies = new TreeMap<String, ScriptReply>();
        reached.forEach((host, all) ->
                Optional.ofNullable(all.get(name)).ifPresent(reply -> replies.put(host, reply)));
        return replies;
    }

    /// Returns the test whether a member's `ovn-controller` was last found not to work.
    static Predicate<String> lostController(ClusterImage image) {
        var keys =
                Stream.of(HostServices.OVN_DATABASES, HostServices.OVN_GATEWAYS)
                        .flatMap(service -> controllerFaults(image, service).stream())
                        .map(Fault::key)
                        .toList();
        return member -> keys.contains(CONTROLLER + "@" + member);
    }

    /// Returns the faults of `ovn-controller` in the newest answer of a service.
    static List<Fault> controllerFaults(ClusterImage image, HostService service) {
        return HostAnswers.recent(image, service).stream()
                .limit(1)
                .flatMap(one -> one.faults().stream())
                .filter(fault -> fault.key().startsWith(CONTROLLER))
                .toList();
    }
}
