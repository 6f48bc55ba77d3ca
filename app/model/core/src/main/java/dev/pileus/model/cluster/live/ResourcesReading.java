package dev.pileus.model.cluster.live;

import dev.pileus.api.Json;
import dev.pileus.api.MemberState.SystemInfo;
import dev.pileus.api.Resources;
import dev.pileus.model.cluster.MemberReport.PackedJson;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/// One answer about a member's resources. Some servers repeat an old answer until they restart
/// (contract 18), so each is compared with the one before.
record ResourcesReading(Resources resources, PackedJson document, Instant readAt, Age age) {
    static final Resources UNKNOWN =
            new Resources(
                    new Resources.Cpu("", 0),
                    new Resources.Memory(0, 0),
                    new Resources.Load(0, 0, 0, 0));

    /// A time by which a working server has renewed its cache, which lasts ten seconds.
    private static final Duration RENEWAL = Duration.ofSeconds(20);

    /// The longest gap after which a changed answer still shows that it is recent.
    private static final Duration LONGEST_GAP = Duration.ofMinutes(2);

    /// What the answers so far prove about the age of the memory in use and the load.
    enum Age {
        RECENT,
        OLD,
        UNPROVEN
    }

    /// Judges a new answer.
    ///
    /// @param state what the member has just reported, which is always current
    static ResourcesReading of(
            JsonNode document,
            Instant now,
            Optional<ResourcesReading> previous,
            Optional<SystemInfo> state) {
        var resources = parse(document);
        var age = previous.map(before -> before.ageOf(resources, now, state)).orElse(Age.UNPROVEN);
        return new ResourcesReading(resources, PackedJson.of(document), now, age);
    }

    /// Returns the resources, with zeros for the figures that may be outdated.
    ///
    /// @param suspect whether to distrust an answer of unproven age, such as the first one
    Resources current(boolean suspect) {
        boolean outdated = age == Age.OLD || (age == Age.UNPROVEN && suspect);
        return outdated
                ? new Resources(resources.cpu(), UNKNOWN.memory(), UNKNOWN.load())
                : resources;
    }

    private Age ageOf(Resources next, Instant now, Optional<SystemInfo> state) {
        if (!next.equals(resources)) {
            return now.isBefore(readAt.plus(LONGEST_GAP)) ? Age.RECENT : Age.UNPROVEN;
        }
        boolean overdue = now.isAfter(readAt.plus(RENEWAL)) && contradicts(state, next.load());
        return overdue || age == Age.OLD ? Age.OLD : Age.UNPROVEN;
    }

    private static boolean contradicts(Optional<SystemInfo> state, Resources.Load load) {
        var averages = List.of(load.average1Min(), load.average5Min(), load.average10Min());
        return load.processes() > 0
                && state.filter(system -> !system.loadAverages().equals(averages)).isPresent();
    }

    private static Resources parse(JsonNode document) {
        try {
            return Json.mapper().treeToValue(document, Resources.class);
        } catch (JacksonException unreadable) {
            return UNKNOWN;
        }
    }
}
