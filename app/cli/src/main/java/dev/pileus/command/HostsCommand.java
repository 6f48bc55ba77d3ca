package dev.pileus.command;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostAccessCheck;
import dev.pileus.model.hosts.HostRoute;
import dev.pileus.model.hosts.HostSettings;
import dev.pileus.model.hosts.services.HostStatements;
import dev.pileus.model.repair.outage.KnownMembers;
import dev.pileus.model.rolling.RollingControl;
import dev.pileus.model.rolling.report.RunWords;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Tone;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `pileus maintain hosts`: shows and changes the saved [HostSettings].
@Command(
        name = "hosts",
        description = {
            "Saves and tests how the members' hosts are reached, and saves what runs on other hosts.",
            "Verdicts, checks and runs ask Ceph and OVN that way. Without options, it prints the settings."
        })
final class HostsCommand extends RunnerCommand {
    @Mixin private final AccessOptions access = new AccessOptions();

    @Option(
            names = "--elsewhere",
            paramLabel = "SERVICE",
            split = ",",
            order = 120,
            description =
                    "what runs on other hosts than the members': ceph, ovn, a pool driver or a network type; empty for nothing")
    private @Nullable List<String> elsewhere;

    @Option(
            names = "--gate-command",
            paramLabel = "COMMAND",
            order = 121,
            description =
                    "runs as root on a member's host, and exits with 0 if the host may go down; empty for none")
    private @Nullable String gate;

    @Option(
            names = "--same-for-all",
            order = 106,
            description = "forget the saved exceptions for single members")
    boolean sameForAll;

    @Option(
            names = "--test",
            order = 122,
            description =
                    "test the host access even if it is unchanged; exit with 5 unless it works for all members")
    boolean test;

    @Option(
            names = "--no-test",
            order = 123,
            description = "save a new host access without logging in to each host")
    boolean noTest;

    @Override
    int run(RollingControl runner, ConnectedCluster cluster, Invocation invocation)
            throws InterruptedException {
        var image = ClusterReading.fresh(cluster, invocation);
        access.members().forEach(name -> MemberSelection.require(name, image));
        var hosts = cluster.hosts(invocation);
        var before = hosts.settings();
        var after =
                new HostSettings(
                        access.access(
                                sameForAll
                                        ? new HostAccess(before.access().usual(), Map.of())
                                        : before.access()),
                        access.directory(before.stateDirectory()),
                        elsewhere == null ? before.elsewhere() : checked(elsewhere, image),
                        Objects.requireNonNullElse(gate, before.gate()));
        if (!after.equals(before) || access.namesWay() || gate != null) {
            hosts.save(after);
        }
        HostStatements.read(hosts.file())
                .unread()
                .ifPresent(why -> {
                    throw new CommandFailure(why);
                });
        invocation.println(Phrase.of("services.cli.access", words(after.access().usual())));
        new TreeMap<>(after.access().exceptions())
                .forEach((member, host) ->
                        invocation.println(
                                Phrase.of("services.cli.exception", member, words(host))));
        new HostRoute(cluster.connection().route())
                .jump()
                .ifPresent(host ->
                        invocation.println(Phrase.of("services.cli.jump", host.toString())));
        invocation.println(Phrase.of("services.cli.directory", after.stateDirectory()));
        invocation.println(Phrase.of("services.cli.used", listed(HostStatements.subjects(image))));
        invocation.println(Phrase.of("services.cli.elsewhere", listed(after.elsewhere())));
        invocation.println(
                Phrase.of("services.cli.gate", after.gate().isEmpty() ? "-" : after.gate()));
        boolean changed =
                access.namesWay()
                        || !after.access().equals(before.access())
                        || !after.stateDirectory().equals(before.stateDirectory());
        if (!test && (noTest || !changed || !after.reachesHosts())) {
            return 0;
        }
        var members = new KnownMembers(cluster.sources(invocation), image).hosts();
        var results = HostAccessCheck.run(hosts.hosts(), members, _ -> {});
        var summary = HostAccessCheck.summary(results);
        invocation.println(summary.headline());
        results.forEach(result ->
                invocation.println(
                        Phrase.of("services.cli.exception", result.member(), result.text())));
        return test && summary.tone() != Tone.OK ? INCOMPLETE : 0;
    }

    private static Set<String> checked(List<String> names, ClusterImage image) {
        var used = HostStatements.subjects(image);
        var stated =
                names.stream()
                        .map(String::strip)
                        .filter(name -> !name.isEmpty())
                        .collect(Collectors.toSet());
        for (var name : stated) {
            if (!used.contains(name)) {
                throw new CommandFailure(
                        Phrase.of("services.cli.notUsed", name, listed(used)),
                        CommandFailure.USAGE);
            }
        }
        return stated;
    }

    private static String listed(Collection<String> names) {
        return names.isEmpty() ? "-" : String.join(", ", new TreeSet<>(names));
    }

    private static Phrase words(HostAccess.Host host) {
        return host.way() == HostAccess.Way.SSH
                ? Phrase.verbatim("ssh " + host.destination())
                : Phrase.of("rolling.way." + RunWords.word(host.way()));
    }
}
