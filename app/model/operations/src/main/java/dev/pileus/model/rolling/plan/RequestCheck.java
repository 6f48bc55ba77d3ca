package dev.pileus.model.rolling.plan;

import dev.pileus.api.Product;
import dev.pileus.model.hosts.HostAccess.Way;
import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.rolling.state.MemberRun;
import dev.pileus.model.rolling.state.MemberRun.Step;
import dev.pileus.model.rolling.state.Names;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Validates the host commands and SSH destinations of a rolling maintenance request.
public final class RequestCheck {
    private RequestCheck() {}

    public static List<Remark> obstacles(RollingRequest request, List<MemberRun> members) {
        var problems = new ArrayList<Phrase>();
        if (members.isEmpty()) {
            problems.add(Phrase.of("rollingrun.obstacle.nobody"));
        }
        var reached = members.stream().filter(one -> !request.isByHand(one.name())).toList();
        Stream.of(Step.UPDATE, Step.REBOOT, Step.COMMAND)
                .filter(step -> request.template(step).isBlank())
                .filter(step ->
                        (step == Step.COMMAND ? members : reached)
                                .stream().anyMatch(one -> one.needs(step)))
                .forEach(step ->
                        problems.add(Phrase.of("rollingrun.obstacle.noCommand", Names.of(step))));
        if (!reached.isEmpty()
                && request.job().reboots()
                && request.commands().bootId().isBlank()) {
            problems.add(Phrase.of("rollingrun.obstacle.noBootId"));
        }
        if (!reached.isEmpty() && !request.commands().stateDirectory().strip().startsWith("/")) {
            problems.add(Phrase.of("rollingrun.obstacle.directory"));
        }
        add(
                problems,
                "rollingrun.obstacle.destination",
                reached,
                one -> hasNoDestination(request, one));
        add(
                problems,
                "rollingrun.obstacle.name",
                members,
                one -> !isSafeFromShellInjection(request, one));
        reached.stream()
                .collect(
                        Collectors.groupingBy(
                                one -> place(request, one),
                                LinkedHashMap::new,
                                Collectors.toList()))
                .values()
                .stream()
                .filter(same -> same.size() > 1)
                .findFirst()
                .ifPresent(same -> add(problems, "rollingrun.obstacle.sameHost", same, _ -> true));
        return problems.stream().map(problem -> new Remark(Tone.DANGER, problem)).toList();
    }

    /// Returns the obstacle for servers without a shell, if the request would reach a host or show
    /// a default command.
    static Optional<Phrase> missingShell(RollingRequest request, Product product) {
        var defaults = request.with(HostCommands.usual(product));
        boolean needsShell =
                !request.members().stream().allMatch(request::isByHand)
                        || HostScript.steps(request).stream()
                                .filter(step -> !request.template(step).isBlank())
                                .anyMatch(step ->
                                        request.template(step).equals(defaults.template(step)));
        return needsShell
                ? Optional.of(Phrase.of("rollingrun.obstacle.incusOs"))
                : Optional.empty();
    }

    /// Returns the access method, SSH destination and state directory, which together identify a
    /// member's daemon.
    public static List<Object> place(RollingRequest request, MemberRun member) {
        var host = request.access().of(member.name());
        var destination =
                host.way() == Way.THIS_COMPUTER
                        ? ""
                        : request.access().destination(member.host()).orElse(member.name());
        return List.of(host.way(), destination, request.stateDirectory(member));
    }

    private static boolean hasNoDestination(RollingRequest request, MemberRun member) {
        var host = request.access().of(member.name());
        return host.way() == Way.SSH && request.access().destination(member.host()).isEmpty();
    }

    private static boolean isSafeFromShellInjection(RollingRequest request, MemberRun member) {
        return member.host().isPlainIn(request.commands().stateDirectory())
                && Stream.concat(
                                member.steps().keySet().stream().map(request::template),
                                Stream.of(request.commands().bootId()))
                        .allMatch(member.host()::isSafeIn);
    }

    private static void add(
            List<Phrase> problems,
            String key,
            List<MemberRun> members,
            Predicate<MemberRun> concerned) {
        var names = members.stream().filter(concerned).map(MemberRun::name).toList();
        if (!names.isEmpty()) {
            problems.add(Phrase.of(key, Names.of(names)));
        }
    }
}
