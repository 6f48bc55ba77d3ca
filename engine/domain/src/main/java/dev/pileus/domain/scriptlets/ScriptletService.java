package dev.pileus.domain.scriptlets;

import dev.pileus.api.ApiException;
import dev.pileus.api.ClusterMember;
import dev.pileus.domain.config.ConfigValues;
import dev.pileus.domain.members.MembersService;
import dev.pileus.domain.placement.PlacementService;
import dev.pileus.scriptlet.ClusterData;
import dev.pileus.scriptlet.PlacementRequest;
import dev.pileus.scriptlet.PlacementScriptlet;
import dev.pileus.scriptlet.ScriptletException;
import dev.pileus.scriptlet.ScriptletThreads;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs `instances.placement.scriptlet`. The time limit and the error message depend on the
/// placement reason: creation, relocation, evacuation or rebalancing. Thread-safe.
public final class ScriptletService implements PlacementService.Scriptlet {
    private static final Logger LOG = LoggerFactory.getLogger(ScriptletService.class);
    private static final String KEY = "instances.placement.scriptlet";

    /// The scriptlet's time limit during evacuation and rebalancing, which matches that of Incus.
    private static final Duration BACKGROUND_LIMIT = Duration.ofSeconds(5);

    /// The scriptlet's time limit when a client creates or moves an instance. Incus waits in those
    /// cases until the client gives up.
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(30);

    private final ConfigValues settings;
    private final MembersService members;
    private final ClusterData cluster;

    public ScriptletService(ConfigValues settings, MembersService members, ClusterData cluster) {
        this.settings = settings;
        this.members = members;
        this.cluster = cluster;
    }

    @Override
    public boolean isSet() {
        return !settings.value(KEY).isEmpty();
    }

    @Override
    public Optional<String> choose(PlacementRequest request, List<String> candidates) {
        var source = settings.value(KEY);
        if (source.isEmpty()) {
            return Optional.empty();
        }
        var shown =
                members.list().stream()
                        .filter(member -> candidates.contains(member.serverName()))
                        .sorted(
                                Comparator.comparing(
                                        ClusterMember::serverName,
                                        Comparator.comparingInt(candidates::indexOf)))
                        .toList();
        try {
            var choice =
                    ScriptletThreads.call(
                            limit(request.reason()),
                            () ->
                                    PlacementScriptlet.compile(source)
                                            .run(request, shown, cluster, ScriptletService::log));
            choice.ifPresent(chosen ->
                    LOG.info(
                            "Instance placement scriptlet set member target {} for {} in line {}",
                            chosen.member(),
                            request.instance().name(),
                            chosen.position().line()));
            return choice.map(PlacementScriptlet.Choice::member);
        } catch (ScriptletException e) {
            throw failure(request, e);
        }
    }

    private static Duration limit(PlacementRequest.Reason reason) {
        return switch (reason) {
            case NEW, RELOCATION -> REQUEST_LIMIT;
            case EVACUATION, REBALANCE -> BACKGROUND_LIMIT;
        };
    }

    private static ApiException failure(PlacementRequest request, ScriptletException cause) {
        var subject =
                switch (request.reason()) {
                    case NEW, RELOCATION -> "";
                    case EVACUATION, REBALANCE ->
                            " for instance \"%s\" in project \"%s\""
                                    .formatted(request.instance().name(), request.project());
                };
        return new ApiException(
                request.reason() == PlacementRequest.Reason.RELOCATION ? 400 : 500,
                "Failed instance placement scriptlet" + subject + ": " + cause.describe());
    }

    private static void log(PlacementScriptlet.LogLine line) {
        var event =
                switch (line.level()) {
                    case INFO -> LOG.atInfo();
                    case WARN -> LOG.atWarn();
                    case ERROR -> LOG.atError();
                };
        event.log("Instance placement scriptlet: {}", line.text());
    }
}
