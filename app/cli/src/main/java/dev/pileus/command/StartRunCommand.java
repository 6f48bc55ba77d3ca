package dev.pileus.command;

import dev.pileus.model.cluster.ClusterImage;
import dev.pileus.model.forecast.EvacuationMode;
import dev.pileus.model.hosts.HostAccess;
import dev.pileus.model.hosts.HostCommands;
import dev.pileus.model.hosts.HostSettings;
import dev.pileus.model.rolling.RollingControl;
import dev.pileus.model.rolling.plan.RollingPlan;
import dev.pileus.model.rolling.state.RollingRequest;
import dev.pileus.model.rolling.state.RollingRequest.Job;
import dev.pileus.model.rolling.state.RollingRequest.Limits;
import dev.pileus.model.rolling.state.RollingRequest.Pace;
import dev.pileus.model.text.Phrase;
import dev.pileus.model.text.Remark;
import dev.pileus.model.text.Tone;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The base class of the commands that start a rolling maintenance run: prints the plan, asks for
/// confirmation, and prints the progress.
abstract class StartRunCommand extends RunnerCommand {
    @Mixin private final HostOptions hosts = new HostOptions();

    @Option(
            names = "--by-domain",
            order = 10,
            description = "take a failure domain at a time, as far as quorum and capacity allow")
    boolean byDomain;

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            order = 11,
            converter = PlanCommand.Modes.class,
            completionCandidates = PlanCommand.Modes.class,
            description = "what an evacuation does with all instances: ${COMPLETION-CANDIDATES}")
    EvacuationMode mode = EvacuationMode.AUTOMATIC;

    @Option(names = "--ask", order = 12, description = "ask before each member")
    boolean ask;

    @Option(
            names = "--preset",
            paramLabel = "NAME",
            order = 110,
            description = "the package format that the commands are for, such as apt or snap")
    String preset = "";

    @Option(
            names = "--settle",
            paramLabel = "SECONDS",
            order = 200,
            description = "how long all must be well after a member (${DEFAULT-VALUE})")
    int settle = (int) Limits.USUAL.settle().toSeconds();

    @Option(
            names = "--reboot-timeout",
            paramLabel = "SECONDS",
            order = 201,
            description = "pause if a member is not back by then (${DEFAULT-VALUE})")
    int rebootTimeout = (int) Limits.USUAL.reboot().toSeconds();

    @Option(
            names = "--command-timeout",
            paramLabel = "SECONDS",
            order = 202,
            description = "pause if a command has not ended by then (${DEFAULT-VALUE})")
    int commandTimeout = (int) Limits.USUAL.command().toSeconds();

    @Option(
            names = "--gate-timeout",
            paramLabel = "SECONDS",
            order = 203,
            description = "pause if a check still fails by then (${DEFAULT-VALUE})")
    int gateTimeout = (int) Limits.USUAL.gate().toSeconds();

    @Option(names = "--wait", order = 204, description = RunFollower.WAIT_HELP)
    boolean wait;

    @Option(
            names = "--dry-run",
            order = 300,
            description = "only test the hosts, and print the checks, the order and the commands")
    boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            order = 301,
            description = "accept the plan with its cautions without being asked")
    boolean yes;

    @Option(
            names = "--acknowledge",
            order = 302,
            description = "confirm the plan's statement, such as that an update cannot be undone")
    boolean acknowledge;

    @Option(
            names = "--production",
            order = 303,
            description = "confirm that a production cluster is meant")
    boolean production;

    abstract Job job();

    abstract List<String> members(ClusterImage image);

    /// Adds the host commands that are specific to this subcommand; by default, none.
    HostCommands complete(HostCommands commands) {
        return commands;
    }

    @Override
    final int run(RollingControl runner, ConnectedCluster cluster, Invocation invocation)
            throws InterruptedException {
        if (!dryRun) {
            requireWritable(cluster);
        }
        if (runner.load().filter(run -> !run.hasEnded()).isPresent()) {
            throw new CommandFailure(Phrase.of("rolling.cli.unfinished"), REFUSED);
        }
        var image = ClusterReading.fresh(cluster, invocation);
        var plan =
                runner.plan(
                        request(
                                image,
                                cluster.hosts(invocation)
                                        .saved()
                                        .filter(HostSettings::reachesHosts)));
        var unreached = plan.canStart() ? testHosts(runner, plan, cluster) : List.<Remark>of();
        new RunText(invocation).printPlan(plan, unreached, image);
        var obstacles = new ArrayList<>(plan.obstacles());
        unreached.stream().filter(one -> one.tone() == Tone.DANGER).forEach(obstacles::add);
        if (!obstacles.isEmpty()) {
            throw new CommandFailure(
                    Phrase.of("rolling.cli.cannotStart", obstacles.getFirst().headline()), REFUSED);
        }
        if (dryRun) {
            invocation.println(Phrase.of("rolling.cli.dryRun"));
            return 0;
        }
        ConsentPrompt.confirm(invocation, statements(plan, cluster));
        return new RunFollower(runner, invocation, wait)
                .follow(
                        () -> runner.start(plan, cluster.connection().mark().isProduction()),
                        Optional.empty());
    }

    private static List<Remark> testHosts(
            RollingControl runner, RollingPlan plan, ConnectedCluster cluster) {
        return cluster.connection().mark().readOnly()
                ? List.of(Remark.caution("rolling.cli.untested"))
                : runner.testHosts(plan);
    }

    private List<ConsentPrompt> statements(RollingPlan plan, ConnectedCluster cluster) {
        var statements = new ArrayList<ConsentPrompt>();
        plan.acknowledgement()
                .ifPresent(text ->
                        statements.add(new ConsentPrompt(text, "--acknowledge", acknowledge)));
        statements.add(ConsentPrompt.production(cluster, production));
        statements.add(new ConsentPrompt(Phrase.of("rolling.cli.start"), "--yes", yes));
        return statements;
    }

    private RollingRequest request(ClusterImage image, Optional<HostSettings> saved) {
        if (!image.cluster().enabled()) {
            throw new CommandFailure(Phrase.of("rolling.standalone"), REFUSED);
        }
        hosts.members().forEach(name -> MemberSelection.require(name, image));
        return new RollingRequest(
                job(),
                members(image),
                byDomain ? Pace.BY_FAILURE_DOMAIN : Pace.ONE_AT_A_TIME,
                mode,
                ask,
                hosts.access(
                        saved.filter(_ -> !hosts.namesWay())
                                .map(HostSettings::access)
                                .orElse(HostAccess.ssh(HostAccess.USUAL_DESTINATION))),
                complete(
                        hosts.fromPreset(
                                saved.map(HostSettings::stateDirectory)
                                        .map(preset(image)::withStateDirectory)
                                        .orElse(preset(image)))),
                limits());
    }

    private HostCommands preset(ClusterImage image) {
        var presets = HostCommands.presets(image.server().product());
        var names = presets.stream().map(HostCommands.Preset::name).toList();
        if (!preset.isEmpty() && !names.contains(preset)) {
            throw new CommandFailure(
                    Phrase.of("rolling.cli.noPreset", preset, String.join(", ", names)),
                    CommandFailure.USAGE);
        }
        return presets.get(Math.max(0, names.indexOf(preset))).commands();
    }

    private Limits limits() {
        if (settle < 0 || rebootTimeout < 1 || commandTimeout < 1 || gateTimeout < 1) {
            throw new CommandFailure(Phrase.of("rolling.cli.limits"), CommandFailure.USAGE);
        }
        return new Limits(
                Duration.ofSeconds(gateTimeout),
                Duration.ofSeconds(rebootTimeout),
                Duration.ofSeconds(commandTimeout),
                Duration.ofSeconds(settle),
                Limits.USUAL.poll());
    }
}
