package dev.pileus.bench;

import dev.pileus.base.DurableFiles;
import dev.pileus.base.Retry;
import dev.pileus.testkit.ClusterOptions;
import dev.pileus.testkit.Command;
import dev.pileus.testkit.IncusCluster;
import dev.pileus.testkit.RealCluster;
import dev.pileus.testkit.RunningCommand;
import dev.pileus.testkit.StockHome;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;

/// Measures `pileus backup run` beside parallel runs of `incus export`, on two members of Incus,
/// through the unix socket and HTTPS. A quarter of the data is random, and the rest is zeros.
///
/// @param instances how many stopped containers share the data
record BackupTimes(int instances, String compression, PrintWriter out) {
    static final int MEGABYTE = 1_000_000;
    static final Duration LIMIT = Duration.ofMinutes(30);

    void run(List<Integer> megabytes) {
        try (var cluster = IncusCluster.start(ClusterOptions.size(2))) {
            var stock =
                    new StockHome(
                            Files.createDirectory(cluster.root().resolve("bench")),
                            cluster.member("m1").stateDir());
            var address = "https://" + cluster.member("m1").hostAndPort();
            stock.incus("remote", "add", "https", cluster.issueTrustToken("stock")).output();
            backUp(
                    stock.folder(),
                    address,
                    "--dry-run",
                    "--token=" + cluster.issueTrustToken("pileus"));
            for (int index = 0; index < instances; index++) {
                cluster.client("init", RealCluster.IMAGE, "c" + index, "--target", member(index));
            }
            for (int size : megabytes) {
                fill(cluster, size / instances);
                compare(size, stock, "local", "unix:" + cluster.socket("m1"));
                compare(size, stock, "https", address);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String member(int index) {
        return "m" + (1 + index % 2);
    }

    private void fill(RealCluster cluster, int megabytes) throws IOException {
        var random = new SplittableRandom(1);
        for (int index = 0; index < instances; index++) {
            var state = cluster.member(member(index)).stateDir();
            fill(state.resolve("containers/c" + index + "/rootfs/data"), megabytes, random);
        }
    }

    /// Replaces a file with data of which a quarter is random.
    static void fill(Path file, long megabytes, SplittableRandom random) throws IOException {
        var noise = new byte[MEGABYTE / 4];
        try (var output = new FileOutputStream(file.toFile())) {
            for (int written = 0; written < megabytes; written++) {
                random.nextBytes(noise);
                output.write(Arrays.copyOf(noise, MEGABYTE));
            }
        }
        DurableFiles.sync(file);
    }

    private void compare(int megabytes, StockHome stock, String remote, String target)
            throws IOException {
        var exports = Files.createDirectory(stock.folder().resolve("exports"));
        long began = System.nanoTime();
        Contender.inParallel(
                instances,
                instances,
                number ->
                        stock.incus(
                                        "export",
                                        remote + ":c" + (number - 1),
                                        exports + "/" + number,
                                        "-q",
                                        "--compression=" + compression)
                                .within(LIMIT)
                                .output());
        double export = (System.nanoTime() - began) / 1e9;
        Command.of("rm", "-r", exports.toString()).output();
        began = System.nanoTime();
        double peak = backUp(stock.folder(), target, "--compression=" + compression);
        double backup = (System.nanoTime() - began) / 1e9;
        out.printf(
                Locale.ROOT,
                "%5d MB, %s, %-5s  incus export %5.1f s  pileus backup %5.1f s  ratio %.2f  peak memory %.0f MB%n",
                megabytes,
                compression,
                target.substring(0, target.indexOf(':')),
                export,
                backup,
                backup / export,
                peak);
    }

    /// Runs the command through its launcher, and returns its peak resident memory in megabytes.
    static double backUp(Path home, String target, String... more) {
        return backUp(home, target, home.resolve("backups").toString(), System.getenv(), more);
    }

    /// Does the same into any store, with exactly these environment variables.
    static double backUp(
            Path home, String target, String store, Map<String, String> variables, String... more) {
        var words =
                new ArrayList<>(
                        List.of(
                                "sh",
                                "-c",
                                "echo $$; exec env \"$@\"",
                                "sh",
                                "XDG_CONFIG_HOME=" + home,
                                System.getProperty("pileus.door"),
                                "backup",
                                "run",
                                "--connect=" + target,
                                "--to=" + store));
        words.addAll(List.of(more));
        try (var command = RunningCommand.start(Command.of(words).in(variables))) {
            long pid = Long.parseLong(command.awaitOutput("\\d+\n").group().strip());
            double peak = 0;
            while (ProcessHandle.of(pid).isPresent() && Retry.pause(Duration.ofMillis(50))) {
                peak = Math.max(peak, ProcessUsage.peakMegabytes(pid));
            }
            if (command.awaitExit() != 0) {
                throw new IllegalStateException(command.output());
            }
            return peak;
        }
    }
}
