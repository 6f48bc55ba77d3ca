package dev.pileus.model.hosts.services;

import dev.pileus.api.Instance;
import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.hosts.services.ServiceAnswer.Fault;
import dev.pileus.model.hosts.services.ServiceAnswer.State;
import dev.pileus.model.text.Phrase;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Each Ceph that Pileus has not set up: MicroCeph, cephadm or packages. It is asked whether the
/// OSDs, monitors and metadata servers that it lists under the host's name may stop, and whether a
/// manager runs elsewhere.
record ForeignCephService() implements HostService {
    /// The exit codes with which `ok-to-stop` refuses: EAGAIN and EBUSY.
    private static final Set<Integer> REFUSALS = Set.of(11, 16);

    private static final List<String> KINDS = List.of("osd", "mon", "mds", "mgr");

    private static final String HOST =
            """
            say name uname -n
            say processes sh -c 'cat /proc/[0-9]*/comm 2> /dev/null | grep -E "^(ceph-|crimson-|radosgw)"'
            """;

    @Override
    public String id() {
        return "ceph";
    }

    @Override
    public Optional<ServiceAnswer> without(ClusterImage image, Collection<String> away) {
        if (HostStatements.subjects(image).stream().noneMatch(HostStatements::isCeph)) {
            return Optional.empty();
        }
        return Optional.of(
                clusters(image).isEmpty()
                        ? ServiceAnswer.of(State.YES, "services.elsewhere", title())
                        : HostAnswers.without(
                                image,
                                this,
                                away,
                                ServiceAnswer.of(State.UNKNOWN, "services.unasked.ceph")));
    }

    @Override
    public boolean needsAsking(ClusterImage image, String member) {
        return !clusters(image).isEmpty();
    }

    static List<String> clusters(ClusterImage image) {
        return HostStatements.onMembers(image).stream()
                .filter(HostStatements::isCeph)
                .map(one -> one.substring(one.indexOf(':') + 1))
                .toList();
    }

    @Override
    public ServiceAnswer ask(ClusterImage image, String member, HostInquiry hosts) {
        var replies = ScriptReply.run(hosts, member, HOST);
        var name = ScriptReply.in(replies, "name").output();
        var processes =
                ScriptReply.in(replies, "processes")
                        .output()
                        .lines()
                        .filter(one -> one.matches(".*-(osd|mon|mds|mgr)|radosgw"))
                        .toList();
        var unlisted = new TreeSet<>(processes);
        var answers = new ArrayList<ServiceAnswer>();
        for (var cluster : clusters(image)) {
            var found = CephOnHost.find(image, member, cluster, hosts);
            if (found.isEmpty()) {
                var silent = ServiceAnswer.of(State.NO, "services.ceph.hangs");
                return silent.with(List.of(new Fault("silent", true, true, silent.ground())));
            }
            var ceph = found.get();
            var daemons = new LinkedHashMap<String, List<String>>();
            KINDS.forEach(kind -> daemons.put(kind, ceph.daemons(kind, name)));
            daemons.values().removeIf(List::isEmpty);
            daemons.keySet().forEach(kind -> unlisted.removeIf(process -> process.endsWith(kind)));
            image.instancesOn(member).stream()
                    .map(Instance::name)
                    .filter(guest ->
                            !guest.equals(name)
                                    && KINDS.stream()
                                            .anyMatch(kind -> !ceph.daemons(kind, guest).isEmpty()))
                    .forEach(unlisted::add);
            var faults = new ArrayList<>(ceph.faults());
            stoppedOsds(member, ceph.daemons("osd", name).size(), processes).ifPresent(faults::add);
            answers.add(mayStop(ceph, member, daemons).with(faults));
        }
        if (image.definitions().pools().stream()
                .noneMatch(pool -> pool.driver().equals("cephobject"))) {
            unlisted.remove("radosgw");
        }
        if (!unlisted.isEmpty()) {
            answers.add(
                    ServiceAnswer.of(
                            State.UNKNOWN,
                            "services.ceph.unlisted",
                            ScriptReply.line(name),
                            HostServices.names(unlisted)));
        }
        return answers.stream().reduce(ServiceAnswer::and).orElseThrow();
    }

    /// Counts processes, since Ceph's health omits a stopped OSD once it is marked out.
    private static Optional<Fault> stoppedOsds(String member, int listed, List<String> processes) {
        long running = processes.stream().filter(one -> one.endsWith("-osd")).count();
        return running < listed
                ? Optional.of(
                        Fault.onHost(
                                "stopped@" + member,
                                Phrase.of("services.ceph.stopped", member, running, listed)))
                : Optional.empty();
    }

    private static ServiceAnswer mayStop(
            CephOnHost ceph, String member, Map<String, List<String>> daemons) {
        if (daemons.isEmpty()) {
            return ServiceAnswer.of(State.YES, "services.ceph.none", member);
        }
        var names = new ArrayList<String>();
        daemons.forEach((kind, ids) -> ids.forEach(id -> names.add(kind + "." + id)));
        var answer =
                ServiceAnswer.of(
                        State.YES, "services.ceph.spares", member, HostServices.names(names));
        var stoppable = new LinkedHashMap<>(daemons);
        var managers = stoppable.remove("mgr");
        if (managers != null && !ceph.hasManagerBesides(managers)) {
            answer = ServiceAnswer.of(State.INTERRUPTS, "services.ceph.lastManager", member);
        }
        for (var reply : ceph.okToStop(stoppable)) {
            if (REFUSALS.contains(reply.exitCode())) {
                var why =
                        Stream.concat(
                                Stream.of(
                                        Phrase.of(
                                                "services.ceph.says",
                                                ScriptReply.line(reply.output()))),
                                ceph.faults().stream()
                                        .filter(Fault::awaited)
                                        .limit(2)
                                        .map(Fault::text));
                answer =
                        answer.and(
                                ServiceAnswer.of(
                                        State.NO,
                                        "rollingrun.gate.ceph.needs",
                                        member,
                                        new Phrase.Joined(" ", why.toList())));
            } else if (reply.exitCode() == ScriptReply.TIMED_OUT) {
                answer = answer.and(ServiceAnswer.of(State.NO, "services.ceph.hangs"));
            } else if (!reply.isDone()) {
                answer =
                        answer.and(
                                ServiceAnswer.of(
                                        State.UNKNOWN, "services.failed.ceph", reply.failure()));
            }
        }
        return answer;
    }
}
