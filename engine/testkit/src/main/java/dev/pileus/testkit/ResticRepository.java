package dev.pileus.testkit;

import dev.pileus.base.DurableFiles;
import dev.pileus.base.Sha256;
import dev.pileus.base.Subprocess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// An empty restic repository in a test's folder, for the restic that is first on the `PATH`. Its
/// key has the lowest cost of scrypt, which saves each command about 0.6 s: measure no times on it.
public final class ResticRepository {
    public static final String PASSWORD = "only-for-tests";

    private static final String KEY =
            """
            {"kdf":"scrypt","N":128,"r":1,"p":1,"salt":"9cNYZRvloW0VafkdTT9TLr0DCkSQlPHdfYqjJ30fbJzWiDjcWhLCgxTJAnwwXjj+4OT6ePBW+/WE60gx4oKTcg==","data":"O/yYwcNG/b9Q5CQcdDgFdcIZcZGX9vBOQH7Vac/2wyXSlR1+J9LFWASO3Dcdk519pBgQ2xOxzTVhCbEuIk1eM2yXil/lssbwb1rdFYPB41Q/f3t+1q2mLHXnixfBSYVJ/EH66CEZ8xXRZnDXqUB583iIb1aHm6cqnbgpO9pkKcQhGvhty9BzGTzi1xOOowVqJsTcXX+wFoHTbE4+TSYltQ=="}\
            """;
    private static final String CONFIG =
            "+nbE0uqZzjCejlOlUdVVW4SxJUIiq+g3BCF1vryAVR2tHhN1KpTwia3cAcrszKhqlKl7uxJ50EKSAyrFnnMlwDTBB1mRivtqeOPGKQELNg/x+lLunCiYpS9bpoFPABFKGn9n0FdPFu6GbbeW1VFS7z77q1m7bXZZg6zwS5vULsJF8M3xP9pdx1fV2cmEiCoVD+MnttuWGx4q28g=";

    private final Path directory;
    private final Map<String, String> variables = new HashMap<>();

    /// Creates the repository, its password file and its cache below a directory.
    public ResticRepository(Path directory) throws IOException {
        this.directory = directory;
        for (var name : List.of("data", "index", "keys", "locks", "snapshots")) {
            Files.createDirectories(folder().resolve(name));
        }
        var key = KEY.getBytes(StandardCharsets.UTF_8);
        Files.write(folder().resolve("keys").resolve(Sha256.hex(key)), key);
        Files.write(folder().resolve("config"), Base64.getDecoder().decode(CONFIG));
        var password = Files.writeString(directory.resolve("password"), PASSWORD);
        variables.put("PATH", System.getenv("PATH"));
        variables.put("RESTIC_PASSWORD_FILE", password.toString());
        // All these repositories have one ID, and must not share a cache.
        variables.put("RESTIC_CACHE_DIR", directory.resolve("cache").toString());
    }

    public Path folder() {
        return directory.resolve("repository");
    }

    /// Returns the text for `--to` and `--from`.
    public String location() {
        return "restic:" + folder();
    }

    /// Returns the variables that open the repository, with `PATH`.
    public Map<String, String> variables() {
        return Map.copyOf(variables);
    }

    /// Puts an `ssh` that logs in to a server first on the `PATH` of [#variables], and returns the
    /// location of this repository through it.
    public String overSftp(LoopbackSsh server) throws IOException {
        var ssh = Files.createDirectories(directory.resolve("bin")).resolve("ssh");
        var options = server.host().replace(" root@127.0.0.1", "");
        DurableFiles.write(
                ssh, "#!/bin/sh\nexec /usr/bin/ssh " + options + " \"$@\"\n", "rwx------");
        variables.put("PATH", ssh.getParent() + ":" + System.getenv("PATH"));
        return "restic:sftp:root@127.0.0.1:" + folder();
    }

    /// Returns a command of restic for this repository.
    public Command restic(String... arguments) {
        var program = Subprocess.find("restic", System.getenv("PATH")).orElseThrow();
        var words = new ArrayList<>(List.of(program.toString(), "-r", folder().toString()));
        words.addAll(List.of(arguments));
        return Command.of(words).in(variables);
    }

    /// Changes a byte in the middle of the largest pack.
    public void corruptLargestPack() throws IOException {
        try (var files = Files.walk(folder().resolve("data"))) {
            corrupt(
                    files.filter(Files::isRegularFile)
                            .max(Comparator.comparingLong(file -> file.toFile().length()))
                            .orElseThrow());
        }
    }

    /// Changes a byte in the middle of a file of a repository.
    public static void corrupt(Path file) throws IOException {
        var bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.delete(file);
        Files.write(file, bytes);
    }
}
