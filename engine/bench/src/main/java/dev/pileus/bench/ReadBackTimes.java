package dev.pileus.bench;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.regex.Pattern;

/// Measures what the read-back adds to an evacuation by `pileus apply`, from the times in its log.
record ReadBackTimes(int rounds, PrintWriter out) {
    private static final Pattern TIMES = Pattern.compile("ran for (\\d+) ms, (\\d+) ms of them");

    void measure(Contender contender) {
        var member = contender.memberToEvacuate();
        var file = contender.cluster().root().resolve("evacuation.yaml").toString();
        for (int round = 1; round <= rounds; round++) {
            contender.pileus("plan", "evacuate", member, "-o", file + round);
            var times = TIMES.matcher(contender.pileus("apply", file + round, "--yes", "--again"));
            if (!times.find()) {
                throw new IllegalStateException("pileus apply has logged no times");
            }
            double readBack = Long.parseLong(times.group(2));
            double evacuation = Long.parseLong(times.group(1)) - readBack;
            out.printf(
                    Locale.ROOT,
                    "%s: evacuation %.0f ms, read-back %.0f ms, ratio %.3f%n",
                    contender.title(),
                    evacuation,
                    readBack,
                    readBack / evacuation);
            contender.finish(contender.client().members().restore(member, ""));
        }
    }
}
