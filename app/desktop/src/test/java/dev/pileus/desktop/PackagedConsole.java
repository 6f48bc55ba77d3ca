package dev.pileus.desktop;

import dev.pileus.testkit.Command;
import dev.pileus.testkit.PileusScript;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The console as it is packaged, run as a process of its own by a user who has nothing but a home.
record PackagedConsole(Path home) {
    /// Nothing may take longer, whatever goes wrong, also beside other tests.
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    Command.Result run(String... arguments) {
        var words =
                new ArrayList<String>(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "--enable-native-access=ALL-UNNAMED",
                                "-XX:+UseSerialGC",
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                Path.of(PileusScript.BUILD, "app") + "/*",
                                "dev.pileus.desktop.ConsoleMain"));
        words.addAll(List.of(arguments));
        return Command.of(words).in(environment()).within(TIMEOUT).run();
    }

    /// Where the console keeps its own things.
    Path settings() {
        return home.resolve("settings").resolve("pileus");
    }

    /// The variables of the developer are left out.
    private Map<String, String> environment() {
        var environment = new HashMap<String, String>();
        environment.put("PATH", System.getenv("PATH"));
        environment.put("HOME", home.toString());
        environment.put("XDG_CONFIG_HOME", home.resolve("settings").toString());
        environment.put("LANG", "C.UTF-8");
        return environment;
    }
}
