package dev.pileus.model.forecast;

import java.util.List;
import java.util.Map;

/// The additional architectures that servers consider a member's processor able to run.
public final class ProcessorArchitectures {
    private static final Map<String, List<String>> ALSO_RUNS =
            Map.of(
                    "x86_64", List.of("i686"),
                    "armv7l", List.of("armv6l"),
                    "armv8l", List.of("armv6l", "armv7l"),
                    "aarch64", List.of("armv6l", "armv7l", "armv8l"),
                    "ppc64", List.of("ppc"),
                    "mips64", List.of("mips"));

    private ProcessorArchitectures() {}

    public static boolean runs(String member, String instance) {
        return member.isEmpty()
                || instance.isEmpty()
                || member.equals(instance)
                || ALSO_RUNS.getOrDefault(member, List.of()).contains(instance);
    }
}
