package dev.pileus.tooling;

import dev.pileus.base.Subprocess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/// Times one listing of a server's instances by the stock `incus` client, without their states.
final class StockListing {
    private static final int RUNS = 3;

    private StockListing() {}

    /// Returns the median in milliseconds; empty if the client is not installed.
    ///
    /// @param folder becomes the client's configuration directory
    /// @param url of a server that trusts any client
    static OptionalDouble millis(Path folder, String url) throws IOException, InterruptedException {
        if (Subprocess.find("incus", Objects.requireNonNullElse(System.getenv("PATH"), ""))
                .isEmpty()) {
            return OptionalDouble.empty();
        }
        incus(folder, "remote", "add", "large", url, "--accept-certificate");
        var times = new double[RUNS];
        for (int run = 0; run < RUNS; run++) {
            long began = System.nanoTime();
            incus(folder, "list", "large:", "--fast", "--format=csv");
            times[run] = (System.nanoTime() - began) / 1e6;
        }
        Arrays.sort(times);
        return OptionalDouble.of(times[RUNS / 2]);
    }

    private static void incus(Path folder, String... arguments)
            throws IOException, InterruptedException {
        var builder =
                new ProcessBuilder(
                        Stream.concat(Stream.of("incus"), Stream.of(arguments)).toList());
        builder.environment().put("INCUS_CONF", folder.toString());
        builder.redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        if (!Subprocess.start(builder).await().succeeded()) {
            throw new IOException("incus " + arguments[0] + " has failed");
        }
    }
}
